#include <fleet/cloud/node_task.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

namespace otento::cloud {
namespace {

using Words = std::map<std::string, std::string>;

Result<TaskSettings, std::string> settings_of(const Words& variables) {
    return read_task_settings([&](const std::string& name) {
        const auto found = variables.find(name);
        return found == variables.end() ? std::nullopt : std::optional(found->second);
    });
}
const Words TASK_VARIABLES{{"OTENTO_ENVIRONMENT", "prod"},
                           {"OTENTO_REGISTRY", "srv-1"},
                           {"OTENTO_JOIN_TOKEN", "secret"},
                           {"OTENTO_GENESIS", "s3://files/genesis.json"},
                           {"ECS_CONTAINER_METADATA_URI_V4", "http://127.0.0.1:1"}};

TEST(NodeTask, reports_missing_settings) {
    EXPECT_TRUE(settings_of(TASK_VARIABLES).has_value());
    Words variables = TASK_VARIABLES;
    variables.erase("OTENTO_GENESIS");
    variables.erase("OTENTO_REGISTRY");
    EXPECT_EQ(settings_of(variables).error(),
              "required environment variables are not set: OTENTO_REGISTRY, OTENTO_GENESIS");
    variables = TASK_VARIABLES;
    variables["OTENTO_NODES"] = "30";
    EXPECT_EQ(settings_of(variables).error(), "OTENTO_NODES must be a number from 1 to 9, not 30");
    variables = TASK_VARIABLES;
    variables["OTENTO_RESTORE"] = "7";
    EXPECT_EQ(settings_of(variables).error(), "OTENTO_RESTORE needs OTENTO_ARCHIVE");
}

TEST(NodeTask, reads_its_identity_from_ecs_metadata) {
    // The input follows the example for Fargate in the AWS documentation.
    const auto identity = read_identity(
        R"({"Cluster":"arn:aws:ecs:us-west-2:1:cluster/default","TaskARN":)"
        R"("arn:aws:ecs:us-west-2:1:task/default/e9028f8d5d8e4f258373e7b93ce9a3c3","Containers":)"
        R"([{"DockerId":"x","Networks":[{"NetworkMode":"awsvpc","IPv4Addresses":["10.0.0.108"],)"
        R"("IPv4SubnetCIDRBlock":"10.0.0.0/24"}]}],"LaunchType":"FARGATE"})");
    ASSERT_TRUE(identity.has_value()) << identity.error();
    EXPECT_EQ(identity->id(), "e9028f8d5d8e4f258373e7b93ce9a3c3");
    EXPECT_EQ(identity->host, "10.0.0.108");
    for (const char* useless : {"", "[]", "{}", R"({"TaskARN":"a/b","Containers":[]})"}) {
        EXPECT_FALSE(read_identity(useless).has_value()) << useless;
    }
}

TEST(NodeTask, always_uses_the_same_node_command_line) {
    const TaskSettings settings = *settings_of(TASK_VARIABLES);
    const auto line =
        node_command_line(settings, {.arn = "a/b", .host = "10.0.0.1"}, {"--cache", "64"});
    const auto has = [&](const std::string& flag, const std::string& value) {
        const auto found = std::ranges::find(line, flag);
        return found != line.end() && found + 1 != line.end() && *(found + 1) == value;
    };
    EXPECT_TRUE(has("--bootstrap-expect", "3"));
    EXPECT_TRUE(has("--join", "file:/var/lib/otento/nodes.txt"));
    EXPECT_TRUE(has("--advertise", "10.0.0.1"));
    EXPECT_EQ(std::ranges::count(line, "--rpc.consistent"), 1);
    EXPECT_EQ(line.back(), "64");
    EXPECT_EQ(std::ranges::count(line, "--archive"), 0);
}

TEST(NodeTask, serves_proofs_only_together_with_the_operator_guard) {
    Words variables = TASK_VARIABLES;
    for (const int expected : {0, 1}) {
        const auto line = node_command_line(*settings_of(variables), {}, {});
        for (const char* const word : {"eth,net,web3,otento", "remote", "ledger.example"}) {
            EXPECT_EQ(std::ranges::count(line, word), expected) << word;
        }
        variables["OTENTO_ATTEST_DOMAIN"] = "ledger.example";
    }
}

class Announcement : public ::testing::Test {
  protected:
    Result<void, aws::Failure> tell() {
        return announce(events, *settings_of(TASK_VARIABLES), {.arn = "a/b"}, {.task = "b"},
                        "in sync");
    }

    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
    aws::CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
    aws::Service events{aws::EVENTS, {}, credentials, http, clock};
};

TEST_F(Announcement, fails_if_the_bus_rejects_it_with_status_200) {
    http.add_response(200, R"({"FailedEntryCount":0,"Entries":[{"EventId":"1"}]})");
    EXPECT_TRUE(tell().has_value());
    http.add_response(200, R"({"FailedEntryCount":1,"Entries":[{"ErrorCode":"ThrottlingException",)"
                           R"("ErrorMessage":"slow down"}]})");
    const auto rejected = tell();
    ASSERT_FALSE(rejected.has_value());
    EXPECT_TRUE(rejected.error().temporary);
    EXPECT_EQ(rejected.error().text,
              "EventBridge rejected the node's state event: ThrottlingException slow down");
}

}  // namespace
}  // namespace otento::cloud
