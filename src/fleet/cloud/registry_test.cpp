#include <fleet/cloud/registry.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

class RegistryTest : public ::testing::Test {
  protected:
    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
    aws::CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
    aws::Service cloud_map{aws::CLOUD_MAP, {}, credentials, http, clock};
    std::vector<uint32_t> pauses;
    Registry registry{{.fleet = {.environment = "prod", .registry = "srv-1"},
                       .pause =
                           [this](uint32_t ms) {
                               pauses.push_back(ms);
                               return true;
                           }},
                      cloud_map};
};

TEST_F(RegistryTest, reads_what_it_writes) {
    http.add_response(
        200,
        R"({"Instances":[{"Id":"a","Attributes":{"IP":"10.0.0.1","env":"prod","order":"7",)"
        R"("p2pPort":"30303","publicKey":"ff","raftId":"7","raftPort":"50400","role":"voter"}}],)"
        R"("NextToken":"t"})");
    http.add_response(200, R"({"Instances":[{"Id":"b","Attributes":{"IP":"10.0.0.2"}}]})");
    const auto entries = registry.list();
    ASSERT_TRUE(entries.has_value()) << entries.error().text;
    const std::vector<reconcile::Entry> expected{
        {.task = "a",
         .p2p_address = {.host = "10.0.0.1", .port = 30303},
         .raft_id = 7,
         .key = "ff",
         .voter = true},
        {.task = "b", .p2p_address = {.host = "10.0.0.2"}}};
    EXPECT_EQ(*entries, expected);
}

TEST_F(RegistryTest, put_waits_for_the_operation) {
    http.add_response(200, R"({"OperationId":"o"})");
    http.add_response(200, R"({"Operation":{"Status":"SUBMITTED"}})");
    http.add_response(200, R"({"Operation":{"Status":"PENDING"}})");
    http.add_response(200, R"({"Operation":{"Status":"SUCCESS"}})");
    EXPECT_TRUE(registry.put({.task = "a"}).has_value());
    EXPECT_EQ(pauses, (std::vector<uint32_t>{1'000, 2'000}));
    http.add_response(200, R"({"OperationId":"o"})");
    http.add_response(200, R"({"Operation":{"Status":"FAIL","ErrorCode":"INTERNAL_FAILURE"}})");
    const auto failed = registry.put({.task = "a"});
    ASSERT_FALSE(failed.has_value());
    EXPECT_TRUE(failed.error().temporary);
}

TEST_F(RegistryTest, removing_a_missing_entry_succeeds) {
    http.add_response(400, R"({"__type":"InstanceNotFound","Message":"no"})");
    EXPECT_TRUE(registry.remove("a").has_value());
    http.add_response(400, R"({"__type":"ServiceNotFound","Message":"no"})");
    EXPECT_FALSE(registry.remove("a").has_value());
}

}  // namespace
}  // namespace otento::cloud
