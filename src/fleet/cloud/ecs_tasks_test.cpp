#include <fleet/cloud/ecs_tasks.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

class EcsTasks : public ::testing::Test {
  protected:
    Result<std::vector<reconcile::Task>, aws::Failure> list() {
        aws::Service ecs(aws::ECS, {}, credentials, http, clock);
        return list_tasks(ecs, {.fleet = {}, .cluster = "ledger", .service = "nodes"});
    }

    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
    aws::CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
};

TEST_F(EcsTasks, are_listed_with_their_addresses_across_pages) {
    http.add_response(200, R"({"taskArns":["arn:aws:ecs:r:1:task/ledger/a"],"nextToken":"more"})");
    http.add_response(200, R"({"taskArns":["arn:aws:ecs:r:1:task/ledger/b"]})");
    http.add_response(200, R"({"taskArns":["arn:aws:ecs:r:1:task/ledger/c"]})");
    const auto task = [](const char* name, const char* status, const char* host,
                         const char* desired = "RUNNING") {
        return std::string(R"({"taskArn":"arn:aws:ecs:r:1:task/ledger/)") + name +
               R"(","desiredStatus":")" + desired + R"(","lastStatus":")" + status +
               R"(","createdAt":1.7E9,"attachments":[{"details":[{"name":"privateIPv4Address","value":")" +
               host + R"("}]}]})";
    };
    http.add_response(200,
                      R"({"tasks":[)" + task("a", "RUNNING", "10.0.0.1") + "," +
                          task("c", "STOPPED", "10.0.0.3", "STOPPED") + "," +
                          task("d", "DEACTIVATING", "10.0.0.4", "STOPPED") +
                          R"(,{"taskArn":"x/b","lastStatus":"PROVISIONING","attachments":[]}],)"
                          R"("failures":[{"reason":"MISSING"}]})");
    const auto tasks = list();
    ASSERT_TRUE(tasks.has_value()) << tasks.error().text;
    const std::vector<reconcile::Task> expected{{.id = "a",
                                                 .p2p_address = {.host = "10.0.0.1", .port = 30303},
                                                 .address = "10.0.0.1:8545",
                                                 .started_ms = 1'700'000'000'000},
                                                {.id = "c",
                                                 .p2p_address = {.host = "10.0.0.3", .port = 30303},
                                                 .address = "10.0.0.3:8545",
                                                 .started_ms = 1'700'000'000'000,
                                                 .leaving = true,
                                                 .ended = true},
                                                {.id = "d",
                                                 .p2p_address = {.host = "10.0.0.4", .port = 30303},
                                                 .address = "10.0.0.4:8545",
                                                 .started_ms = 1'700'000'000'000,
                                                 .leaving = true}};
    EXPECT_EQ(*tasks, expected);
}

TEST_F(EcsTasks, are_unknown_rather_than_empty_if_ecs_fails) {
    http.add_response(400,
                      R"({"__type":"ClusterNotFoundException","message":"Cluster not found."})");
    EXPECT_FALSE(list().has_value());
    http.add_response(200, R"({"taskArns":["a/b"]})");
    http.add_response(200, R"({"taskArns":[]})");
    http.add_response(200, "{}");
    EXPECT_TRUE(list().error().temporary);
}

}  // namespace
}  // namespace otento::cloud
