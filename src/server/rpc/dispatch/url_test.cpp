#include <server/rpc/dispatch/url.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

TEST(Url, json_rpc_is_served_at_the_root_the_unit_paths_and_the_prefix) {
    for (const char* target : {"/", "/?fresh=1", "/seconds", "/nanoseconds/", "/seconds?x=/"}) {
        EXPECT_TRUE(is_rpc_path(target, "")) << target;
        EXPECT_TRUE(is_rpc_path(target, "/node1")) << target;
    }
    for (const char* target : {"/node1", "/node1/", "/node1/seconds", "/node1?a=b"}) {
        EXPECT_FALSE(is_rpc_path(target, "")) << target;
        EXPECT_TRUE(is_rpc_path(target, "/node1")) << target;
    }
    for (const char* target : {"", "*", "/node", "/x/seconds", "/x?/node1"}) {
        EXPECT_FALSE(is_rpc_path(target, "/node1")) << target;
    }
}

TEST(Url, the_query_or_else_the_last_segment_selects_the_time_unit) {
    for (const char* target : {"", "/", "/?", "/?&", "/seconds/x", "/?xtimestamps=seconds"}) {
        EXPECT_EQ(*time_unit_of(target), TimeUnit::node_default) << target;
    }
    for (const char* target : {"/seconds", "/a/seconds/", "/?a=b&timestamps=seconds&c",
                               "/?timestamps=seconds/", "/nanoseconds?timestamps=seconds"}) {
        EXPECT_EQ(*time_unit_of(target), TimeUnit::seconds) << target;
    }
    EXPECT_EQ(*time_unit_of("/nanoseconds?fresh=1"), TimeUnit::nanoseconds);
    for (const char* target : {"/?timestamps", "/?timestamps=", "/seconds?timestamps=ms"}) {
        EXPECT_FALSE(time_unit_of(target)) << target;
    }
}

}  // namespace
}  // namespace otento::rpc
