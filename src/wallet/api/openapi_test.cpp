#include <wallet/api/openapi.hpp>

#include <common/jsonrpc/response.hpp>
#include <wallet/api/routes.hpp>

#include <gtest/gtest.h>

namespace otento::api {
namespace {

TEST(OpenApi, names_every_call_and_what_it_takes) {
    const auto document = jsonrpc::parse(openapi_document());
    ASSERT_TRUE(document);
    const auto paths = document->root().find("paths");
    ASSERT_TRUE(paths);
    for (const Route& route : routes()) {
        const auto path = paths->find(route.path);
        ASSERT_TRUE(path) << route.path;
        const auto operation = path->find(route.method == "GET" ? "get" : "post");
        ASSERT_TRUE(operation) << route.path;
        EXPECT_EQ(jsonrpc::text_of(*operation, "summary"), route.description);
        if (route.method == "GET") {
            EXPECT_EQ(operation->find("parameters")->size(), route.fields.size());
        }
    }
}

TEST(Context, answers_whoever_waits_once) {
    Context context({}, {});
    const auto database = *sql::open_database(":memory:");
    int polls = 0;
    context.defer(1'000'000, [&](sql::Database&, bool) { return ++polls == 3; });
    context.poll_waiters(*database, false);
    EXPECT_EQ(polls, 1) << "a new one looks at once";
    context.poll_waiters(*database, false);
    EXPECT_EQ(polls, 1);
    for (int i = 0; i < 4; ++i) {
        context.poll_waiters(*database, true);
    }
    EXPECT_EQ(polls, 3);
    bool last = false;
    context.defer(0, [&](sql::Database&, bool timed_out) {
        last = timed_out;
        return false;
    });
    context.poll_waiters(*database, false);
    EXPECT_TRUE(last);
}

}  // namespace
}  // namespace otento::api
