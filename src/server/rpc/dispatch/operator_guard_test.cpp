#include <server/rpc/dispatch/operator_guard.hpp>

#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

OperatorGuard guard_with_token(bool remote_clients) {
    return {.verify =
                [](std::string_view header) {
                    return std::string(header == "Bearer valid" ? "" : "invalid token");
                },
            .remote_clients = remote_clients};
}

TEST(OperatorGuard, requires_nothing_by_default) {
    EXPECT_FALSE(OperatorGuard().check(
        "m", {.remote = "192.0.2.1", .origin = "https://page.example", .token_required = true}));
}

TEST(OperatorGuard, requires_a_token_from_browsers_and_marked_requests) {
    const OperatorGuard guard = guard_with_token(false);
    EXPECT_FALSE(guard.check("m", {.remote = "192.0.2.1"}));
    EXPECT_TRUE(guard.check("m", {.remote = "127.0.0.1", .origin = "null"}));
    EXPECT_TRUE(guard.check("m", {.remote = "127.0.0.1", .token_required = true}));
    EXPECT_TRUE(guard.check("m", {.origin = "http://localhost", .authorization = "Bearer other"}));
    EXPECT_FALSE(guard.check("m", {.origin = "http://localhost", .authorization = "Bearer valid"}));
}

TEST(OperatorGuard, can_require_a_token_from_remote_programs) {
    const OperatorGuard guard = guard_with_token(true);
    for (const char* local : {"127.0.0.1", "::1", "::ffff:127.0.0.1"}) {
        EXPECT_FALSE(guard.check("m", {.remote = local})) << local;
    }
    for (const char* remote : {"192.0.2.1", "::ffff:192.0.2.1", "2001:db8::1", "0.0.0.0", ""}) {
        EXPECT_TRUE(guard.check("m", {.remote = remote})) << remote;
        EXPECT_FALSE(guard.check("m", {.remote = remote, .authorization = "Bearer valid"}));
    }
}

// Every change waits for a commit and is therefore asynchronous. A new asynchronous method in these
// namespaces must be guarded, or be listed here as read-only.
TEST(OperatorGuard, covers_every_method_that_changes_the_cluster) {
    for (const Method& method : all_methods()) {
        const bool of_cluster = method.name.starts_with("raft_") ||
                                method.name.starts_with("otento_") ||
                                method.name.starts_with("quorumPermission_");
        const bool read_only = method.async == nullptr || method.name == "otento_members" ||
                               method.name == "otento_awaitBlock" ||
                               method.name == "otento_whyPending";
        const bool changes_synchronously =
            method.name == "otento_publishCheckpoint" || method.name.ends_with("Fork");
        EXPECT_EQ(method.changes_cluster, changes_synchronously || (of_cluster && !read_only))
            << method.name;
    }
}

}  // namespace
}  // namespace otento::rpc
