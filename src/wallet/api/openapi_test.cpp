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
        EXPECT_EQ(jsonrpc::text_of(*operation, "summary"), route.about);
        if (route.method == "GET") {
            EXPECT_EQ(operation->find("parameters")->size(), route.fields.size());
        }
    }
}

TEST(Desk, answers_whoever_waits_once) {
    Desk desk({}, {});
    const auto database = *sql::open_database(":memory:");
    int looks = 0;
    desk.wait(1'000'000, [&](sql::Database&, bool) { return ++looks == 3; });
    desk.turn(*database, false);
    EXPECT_EQ(looks, 1) << "a new one looks at once";
    desk.turn(*database, false);
    EXPECT_EQ(looks, 1);
    for (int i = 0; i < 4; ++i) {
        desk.turn(*database, true);
    }
    EXPECT_EQ(looks, 3);
    bool last = false;
    desk.wait(0, [&](sql::Database&, bool over) {
        last = over;
        return false;
    });
    desk.turn(*database, false);
    EXPECT_TRUE(last);
}

}  // namespace
}  // namespace otento::api
