// Tests the Http implementation over loopback sockets against net's HTTP server.
#include <common/aws/http.hpp>
#include <common/net/http.hpp>

#include <gtest/gtest.h>

namespace otento::aws {
namespace {

const ExchangeOptions USUAL = {};

TEST(Http, carries_bodies_and_headers_and_limits_responses) {
    net::HttpOptions options;
    options.port = 0;
    const auto server = *net::HttpServer::start(options, [](net::HttpRequest request,
                                                            const net::HttpRespond& respond) {
        std::string text =
            request.method + " " + request.target + " " + request.content_type + " " + request.body;
        respond({.status = 201, .body = std::move(text), .headers = {{"X-Own", " two words "}}});
    });
    const auto http = make_http();
    const Bytes body(100'000, 'x');
    Request request{.method = "POST",
                    .endpoint = "http://127.0.0.1:" + std::to_string(server->port()),
                    .path = "/a b/../c",
                    .query = {{"q", "ü"}},
                    .headers = {{"content-type", "text/x"}},
                    .body = body};
    const auto response = http->send(request, USUAL);
    ASSERT_TRUE(response.has_value()) << response.error().text;
    EXPECT_EQ(response->status, 201);
    EXPECT_EQ(response->header("x-own"), "two words");
    EXPECT_EQ(as_text(response->body),
              "POST /a%20b/../c?q=%C3%BC text/x " + std::string(as_text(body)));
    const auto large = http->send(request, {.response_bytes_max = 1000});
    ASSERT_FALSE(large.has_value());
    EXPECT_FALSE(large.error().temporary);
}

TEST(Http, distinguishes_connection_failure_from_interruption) {
    net::HttpOptions options;
    options.port = 0;
    auto server = *net::HttpServer::start(
        options, [](net::HttpRequest, const net::HttpRespond& respond) { respond({}); });
    const Request request{.endpoint = "http://127.0.0.1:" + std::to_string(server->port())};
    const auto stopped = make_http({.interrupted = [] { return true; }})->send(request, USUAL);
    ASSERT_FALSE(stopped.has_value());
    EXPECT_TRUE(stopped.error().interrupted);
    server.reset();
    const auto nobody = make_http()->send(request, USUAL);
    ASSERT_FALSE(nobody.has_value());
    EXPECT_TRUE(nobody.error().temporary);
    EXPECT_FALSE(nobody.error().interrupted);
}

}  // namespace
}  // namespace otento::aws
