#include <fleet/cloud/target_group.hpp>

#include <common/aws/testing/fake_http.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

std::string health(const std::string& members) {
    return "<DescribeTargetHealthResponse xmlns=\"http://elasticloadbalancing.amazonaws.com/doc/"
           "2015-12-01/\"><DescribeTargetHealthResult><TargetHealthDescriptions>" +
           members +
           "</TargetHealthDescriptions></DescribeTargetHealthResult></"
           "DescribeTargetHealthResponse>";
}
std::string target(const char* host, const char* state, const char* reason = "") {
    return std::string("<member><Target><Id>") + host + "</Id><Port>8545</Port></Target>" +
           "<TargetHealth><State>" + state + "</State><Reason>" + reason +
           "</Reason></TargetHealth></member>";
}

TEST(TargetGroup, lists_targets_with_their_states) {
    using State = reconcile::Target::State;
    const std::string xml =
        health(target("10.0.0.1", "healthy") + target("10.0.0.2", "initial") +
               target("10.0.0.3", "draining") + target("10.0.0.4", "unhealthy.draining") +
               target("10.0.0.5", "unused", "Target.NotRegistered") +
               target("10.0.0.6", "unused", "Target.NotInUse"));
    const auto targets = read_target_health(bytes_of(xml));
    ASSERT_TRUE(targets.has_value()) << targets.error();
    const std::vector<reconcile::Target> expected{
        {.address = "10.0.0.1:8545", .state = State::serving},
        {.address = "10.0.0.2:8545", .state = State::starting},
        {.address = "10.0.0.3:8545", .state = State::leaving},
        {.address = "10.0.0.4:8545", .state = State::leaving},
        {.address = "10.0.0.6:8545", .state = State::starting}};
    EXPECT_EQ(*targets, expected);
    EXPECT_TRUE(read_target_health(bytes_of(health("")))->empty());
    EXPECT_FALSE(read_target_health(bytes_of("<html>")).has_value());
}

TEST(TargetGroup, is_changed_by_address) {
    aws::testing::FakeClock clock;
    aws::testing::FakeHttp http;
    aws::CredentialSource credentials(
        [](const std::string&) { return std::optional<std::string>("key"); }, clock, http);
    aws::Service balancers(aws::BALANCERS, {}, credentials, http, clock);
    TargetGroup group("arn:g", balancers);
    http.add_response(200, "<RegisterTargetsResponse/>");
    EXPECT_TRUE(group.add("10.0.0.1:8545").has_value());
    http.add_response(
        400,
        "<ErrorResponse><Error><Code>TargetGroupNotFound</Code><Message>One or more target "
        "groups not found</Message></Error></ErrorResponse>");
    EXPECT_NE(group.remove("10.0.0.1:8545").error().text.find("TargetGroupNotFound"),
              std::string::npos);
    http.add_response(200, "<html>");
    EXPECT_FALSE(group.list().has_value());
}

}  // namespace
}  // namespace otento::cloud
