#include <common/aws/service.hpp>
#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

namespace otento::aws {
namespace {

class ServiceTest : public ::testing::Test {
  protected:
    ServiceTest() {
        options.pause = [this](uint32_t) {
            ++pauses;
            return true;
        };
    }
    Service open(const ServiceName& name) { return {name, options, credentials, http, clock}; }
    std::string header(std::string_view name) const {
        for (const auto& [key, value] : http.requests.back().headers) {
            if (key == name) {
                return value;
            }
        }
        return {};
    }

    testing::FakeClock clock;
    testing::FakeHttp http;
    CredentialSource credentials{
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http};
    ServiceOptions options;
    int pauses = 0;
};

TEST_F(ServiceTest, encodes_json_and_query_requests) {
    http.add_response(200, R"({"taskArns":["a"]})");
    const auto tasks = open(ECS).call("ListTasks", "{}");
    ASSERT_TRUE(tasks.has_value());
    EXPECT_EQ(tasks->root().find("taskArns")->size(), 1u);
    EXPECT_EQ(http.sent.back(), "POST https://ecs.us-east-1.amazonaws.com/");
    EXPECT_EQ(header("x-amz-target"), "AmazonEC2ContainerServiceV20141113.ListTasks");
    http.add_response(200, "<R/>");
    EXPECT_EQ(
        as_text(*open(BALANCERS).call_form("DescribeTargetHealth", {{"TargetGroupArn", "a"}})),
        "<R/>");
    EXPECT_NE(header("authorization").find("/elasticloadbalancing/aws4_request"),
              std::string::npos);
}

TEST_F(ServiceTest, retries_after_throttling) {
    Service map = open(CLOUD_MAP);
    http.add_response(
        400, R"({"__type":"com.amazonaws#ThrottlingException","message":"Rate exceeded"})");
    http.add_response(400, R"({"__type":"RequestLimitExceeded"})");
    http.add_response(503, "");
    http.add_response(400, "", {{"x-amzn-errortype", "ExpiredTokenException:http://x/"}});
    http.add_response(200, "{}");
    EXPECT_TRUE(map.call("ListInstances", "{}").has_value());
    EXPECT_EQ(pauses, 4);
    const std::string busy =
        "<ErrorResponse><Error><Code>Throttling</Code></Error></ErrorResponse>";
    http.add_response(400, busy);
    http.add_response(200, "<R/>");
    EXPECT_TRUE(open(BALANCERS).call_form("RegisterTargets", {}).has_value());
    EXPECT_EQ(pauses, 5);
    http.add_response(400, R"({"__type":"InvalidInput","Message":"no such thing"})");
    const auto refused = map.call("RegisterInstance", "{}");
    ASSERT_FALSE(refused.has_value());
    EXPECT_EQ(refused.error().code, "InvalidInput");
    EXPECT_FALSE(refused.error().temporary);
    EXPECT_EQ(
        refused.error().text,
        "servicediscovery.us-east-1.amazonaws.com rejected RegisterInstance: InvalidInput, no "
        "such thing");
}

TEST_F(ServiceTest, errors_name_a_remedy) {
    Service ecs = open(ECS);
    http.add_response(400, R"({"__type":"AccessDeniedException","message":"no"})");
    EXPECT_NE(ecs.call("ListTasks", "{}").error().text.find("need ecs:ListTasks"),
              std::string::npos);
    http.add_response(
        400, R"({"__type":"InvalidSignatureException","message":"Signature expired: now is"})",
        {{"date", "Fri, 24 May 2013 01:00:00 GMT"}});
    EXPECT_NE(ecs.call("ListTasks", "{}").error().text.find("server time: Fri, 24 May"),
              std::string::npos);
    http.add_response(200, "<html>");
    EXPECT_FALSE(ecs.call("ListTasks", "{}").has_value());
}

TEST(ServiceEndpoint, comes_from_the_environment) {
    const auto with = [](std::string known) {
        return Environment([known](const std::string& name) {
            return name == known ? std::optional<std::string>("http://" + name) : std::nullopt;
        });
    };
    EXPECT_EQ(find_endpoint(with("AWS_ENDPOINT_URL_ECS"), ECS), "http://AWS_ENDPOINT_URL_ECS");
    EXPECT_EQ(find_endpoint(with("AWS_ENDPOINT_URL"), ECS), "http://AWS_ENDPOINT_URL");
    EXPECT_EQ(find_endpoint(with("AWS_ENDPOINT_URL_S3"), ECS), "");
}

}  // namespace
}  // namespace otento::aws
