#include <fleet/cloud/aws_fleet.hpp>
#include <fleet/cloud/lambda.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

#include <map>

namespace otento::cloud {
namespace {

aws::Environment environment_of(std::map<std::string, std::string> variables) {
    return [variables](const std::string& name) {
        const auto found = variables.find(name);
        return found == variables.end() ? std::nullopt : std::optional(found->second);
    };
}
const std::map<std::string, std::string> COMPLETE{
    {"OTENTO_CLUSTER", "c"},    {"OTENTO_SERVICE", "s"},       {"OTENTO_REGISTRY", "r"},
    {"OTENTO_JOIN_TOKEN", "t"}, {"OTENTO_TARGET_GROUP", "g"},  {"OTENTO_ENVIRONMENT", "e"},
    {"AWS_ACCESS_KEY_ID", "k"}, {"AWS_SECRET_ACCESS_KEY", "k"}};

TEST(AwsFleet, names_every_setting_that_is_missing) {
    EXPECT_EQ(
        read_settings(environment_of({{"OTENTO_CLUSTER", "c"}, {"OTENTO_SERVICE", "s"}})).error(),
        "required environment variables are not set: OTENTO_ENVIRONMENT, OTENTO_REGISTRY, "
        "OTENTO_JOIN_TOKEN, "
        "OTENTO_TARGET_GROUP");
    auto variables = COMPLETE;
    variables["OTENTO_HTTP_PORT"] = "85x";
    EXPECT_EQ(read_settings(environment_of(variables)).error(),
              "OTENTO_HTTP_PORT must be a number from 1 to 65535, not 85x");
    EXPECT_TRUE(read_settings(environment_of(COMPLETE)).has_value());
}

class AwsFleetStep : public ::testing::Test {
  protected:
    Outcome step() {
        const auto environment = environment_of(COMPLETE);
        aws::CredentialSource credentials(environment, clock, http);
        return AwsFleet(*read_settings(environment), environment, {}, credentials, http, clock)
            .step();
    }
    void no_tasks() {
        http.add_response(200, R"({"taskArns":[]})");
        http.add_response(200, R"({"taskArns":[]})");
    }

    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
};

TEST_F(AwsFleetStep, does_nothing_while_a_service_is_unavailable) {
    http.add_response(503, "");
    const Outcome blind = step();
    EXPECT_FALSE(blind.done);
    EXPECT_GT(blind.wait_s, 0u);
    EXPECT_NE(blind.message.find("ListTasks"), std::string::npos);
}

TEST_F(AwsFleetStep, removes_a_target_without_a_task) {
    no_tasks();
    http.add_response(200, R"({"Instances":[]})");
    http.add_response(200,
                      "<DescribeTargetHealthResponse><DescribeTargetHealthResult>"
                      "<TargetHealthDescriptions><member><Target><Id>10.0.0.1</Id><Port>8545</Port>"
                      "</Target><TargetHealth><State>healthy</State></TargetHealth></member>"
                      "</TargetHealthDescriptions></DescribeTargetHealthResult>"
                      "</DescribeTargetHealthResponse>");
    http.add_response(200, "<DeregisterTargetsResponse/>");
    const Outcome outcome = step();
    EXPECT_EQ(outcome.message, "removing 10.0.0.1:8545 from the load balancer: no node runs there");
    EXPECT_EQ(outcome.wait_s, 0u);
    EXPECT_EQ(
        to_json(outcome),
        R"({"done":false,"waitSeconds":0,"told":"removing 10.0.0.1:8545 from the load balancer: no node runs there"})");
}

TEST_F(AwsFleetStep, reports_a_failed_read_with_a_code) {
    http.add_response(503, "");
    EXPECT_TRUE(to_json(step()).ends_with(R"(,"code":"FLEET_AWS_READ_FAILED"})"));
}

TEST_F(AwsFleetStep, reports_a_failed_change_with_a_code) {
    no_tasks();
    http.add_response(200, R"({"Instances":[{"Id":"t1","Attributes":{"IP":"10.0.0.1"}}]})");
    http.add_response(200,
                      "<DescribeTargetHealthResponse><DescribeTargetHealthResult>"
                      "<TargetHealthDescriptions/></DescribeTargetHealthResult>"
                      "</DescribeTargetHealthResponse>");
    http.add_response(403, "");
    EXPECT_TRUE(to_json(step()).ends_with(R"(,"code":"FLEET_STEP_FAILED"})"));
}

TEST(Lambda, handles_events_until_the_runtime_api_fails) {
    aws::testing::FakeHttp http;
    http.add_response(200, "{}", {{"lambda-runtime-aws-request-id", "1"}});
    http.add_response(202, "");
    http.add_response(200, "{}", {{"lambda-runtime-aws-request-id", "2"}});
    http.add_response(202, "");
    http.add_response(200, "{}");
    int events = 0;
    const std::string end = serve_lambda(
        "127.0.0.1:9001", http, [&](std::string_view) -> Result<std::string, std::string> {
            return ++events == 1 ? Result<std::string, std::string>(std::string("{}"))
                                 : Err(std::string("no"));
        });
    EXPECT_EQ(end, "the Lambda runtime API at 127.0.0.1:9001 returned no event: status 200");
    const std::vector<std::string> expected{
        "GET http://127.0.0.1:9001/2018-06-01/runtime/invocation/next",
        "POST http://127.0.0.1:9001/2018-06-01/runtime/invocation/1/response",
        "GET http://127.0.0.1:9001/2018-06-01/runtime/invocation/next",
        "POST http://127.0.0.1:9001/2018-06-01/runtime/invocation/2/error",
        "GET http://127.0.0.1:9001/2018-06-01/runtime/invocation/next"};
    EXPECT_EQ(http.sent, expected);
}

}  // namespace
}  // namespace otento::cloud
