#include <common/net/http_policy.hpp>

#include <gtest/gtest.h>

namespace otento::net {
namespace {

TEST(HttpPolicy, host_must_be_listed) {
    const std::vector<std::string> allowed{"localhost", "node.example"};
    EXPECT_TRUE(host_allowed("localhost", allowed));
    EXPECT_TRUE(host_allowed("localhost:8545", allowed));
    EXPECT_TRUE(host_allowed("Node.Example:1", allowed));
    EXPECT_FALSE(host_allowed("evil.example", allowed));
    EXPECT_FALSE(host_allowed("localhost.evil.example", allowed));
    EXPECT_FALSE(host_allowed("localhost", {}));
    EXPECT_TRUE(host_allowed("evil.example", {"*"}));
}

TEST(HttpPolicy, ip_literals_and_absent_hosts_pass) {
    for (const auto* host : {"127.0.0.1", "10.1.2.3:8545", "[::1]", "[::1]:8545", "::1", ""}) {
        EXPECT_TRUE(host_allowed(host, {"localhost"})) << host;
    }
    for (const auto* host : {"127.0.0.1.evil.example", "[evil", "1.2.3", "[evil]:1"}) {
        EXPECT_FALSE(host_allowed(host, {"localhost"})) << host;
    }
}

TEST(HttpPolicy, origins_match_exactly_or_by_one_star) {
    EXPECT_TRUE(origin_allowed("http://a.example", {"http://a.example"}));
    EXPECT_TRUE(origin_allowed("HTTP://A.example", {"http://a.example"}));
    EXPECT_FALSE(origin_allowed("http://a.example:81", {"http://a.example"}));
    EXPECT_TRUE(origin_allowed("http://anything", {"*"}));
    EXPECT_TRUE(origin_allowed("https://x.example.com", {"https://*.example.com"}));
    EXPECT_FALSE(origin_allowed("https://example.com", {"https://*.example.com"}));
    EXPECT_FALSE(origin_allowed("http://a.example", {}));
}

TEST(HttpPolicy, websockets_are_for_programs_and_listed_pages) {
    const std::vector<std::string> allowed{"https://a.example", "b.example", "http://c.example:81"};
    for (const auto* origin : {"", "https://a.example", "https://A.example:444", "http://b.example",
                               "https://b.example:1", "http://c.example:81"}) {
        EXPECT_TRUE(websocket_allowed(origin, allowed)) << origin;
    }
    for (const auto* origin : {"http://a.example", "https://sub.a.example", "http://c.example",
                               "https://a.example.evil", "null", "https://"}) {
        EXPECT_FALSE(websocket_allowed(origin, allowed)) << origin;
    }
    EXPECT_TRUE(websocket_allowed("http://[::1]:3000", {"[::1]"}));
    EXPECT_TRUE(websocket_allowed("http://[::1]:3000", {"::1"}));
    EXPECT_FALSE(websocket_allowed("http://[::1]:3000", {"[::1]:81"}));
    EXPECT_TRUE(websocket_allowed("https://x.example", {"https://*.example"}));
    EXPECT_TRUE(websocket_allowed("null", {"*"}));
    EXPECT_FALSE(websocket_allowed("http://a.example", {}));
}

std::string cors(const std::string& origin, const std::vector<std::string>& allowed) {
    ParsedRequest request;
    request.origin = origin;
    return cors_headers(request, allowed);
}

TEST(HttpPolicy, pages_of_this_server_are_known_by_the_host_they_were_asked_from) {
    const auto own = [](std::string origin, std::string host) {
        ParsedRequest request;
        request.origin = std::move(origin);
        request.host = std::move(host);
        return is_own_page(request, {"localhost", "ledger.example"});
    };
    EXPECT_TRUE(own("http://10.0.0.5:8545", "10.0.0.5:8545"));
    EXPECT_TRUE(own("https://Ledger.example", "ledger.example"));
    EXPECT_FALSE(own("http://10.0.0.5:3000", "10.0.0.5:8545"));
    EXPECT_FALSE(own("http://evil.example:8545", "evil.example:8545")) << "a rebound name";
    EXPECT_FALSE(own("null", "null"));
    EXPECT_FALSE(own("", "ledger.example"));
}

TEST(HttpPolicy, listed_origins_are_named_and_others_are_not) {
    const std::vector<std::string> allowed{"http://a.example"};
    EXPECT_EQ(cors("http://a.example", allowed),
              "Vary: Origin\r\nAccess-Control-Allow-Origin: http://a.example\r\n");
    EXPECT_EQ(cors("http://b.example", allowed), "Vary: Origin\r\n");
    EXPECT_EQ(cors("http://b.example", {"*"}),
              "Vary: Origin\r\nAccess-Control-Allow-Origin: *\r\n");
    EXPECT_EQ(cors("http://a.example", {}), "");
}

TEST(HttpPolicy, answers_vary_by_origin_even_if_none_was_told) {
    EXPECT_EQ(cors("", {"http://a.example"}), "Vary: Origin\r\n");
    EXPECT_EQ(cors("", {"*"}), "Vary: Origin\r\n");
}

TEST(HttpPolicy, preflights_of_listed_origins_learn_what_they_may_send) {
    ParsedRequest preflight;
    preflight.request.method = "OPTIONS";
    preflight.origin = "http://a.example";
    preflight.preflight_method = "POST";
    preflight.preflight_headers = "content-type, x-id";
    EXPECT_EQ(cors_headers(preflight, {"*"}),
              "Vary: Origin\r\n"
              "Access-Control-Allow-Origin: *\r\n"
              "Access-Control-Allow-Methods: GET, POST\r\n"
              "Access-Control-Max-Age: 600\r\n"
              "Access-Control-Allow-Headers: content-type, x-id\r\n");
    EXPECT_EQ(cors_headers(preflight, {"http://b.example"}), "Vary: Origin\r\n");
    preflight.request.method = "POST";
    EXPECT_EQ(cors_headers(preflight, {"*"}), "Vary: Origin\r\nAccess-Control-Allow-Origin: *\r\n");
}

}  // namespace
}  // namespace otento::net
