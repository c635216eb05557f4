// Tests both transports against the servers of the net module.
#include <common/client/transport.hpp>
#include <common/net/http.hpp>
#include <common/net/ipc_server.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::client {
namespace {

using Peer = std::shared_ptr<net::MessagePeer>;

std::unique_ptr<net::HttpServer> serve_http(net::HttpHandler handler) {
    net::HttpOptions options;
    options.port = 0;
    return *net::HttpServer::start(options, std::move(handler));
}

std::unique_ptr<Transport> open(const std::string& endpoint, const TransportOptions& options = {}) {
    auto out = open_transport(endpoint, options);
    EXPECT_TRUE(out.has_value());
    return *std::move(out);
}

std::string url_of(const net::HttpServer& server) {
    return "http://127.0.0.1:" + std::to_string(server.port());
}

TEST(Transport, http_carries_the_text_as_json) {
    const auto server = serve_http([](net::HttpRequest request, const net::HttpRespond& respond) {
        respond({.body = request.method + request.content_type + request.body});
    });
    const auto transport = open(url_of(*server));
    EXPECT_EQ(*transport->exchange("{1}"), "POSTapplication/json{1}");
    EXPECT_EQ(*transport->exchange(""), "POSTapplication/json");
}

TEST(Transport, http_status_other_than_200_is_an_error) {
    const auto server = serve_http([](net::HttpRequest, const net::HttpRespond& respond) {
        respond({.status = 403, .body = "invalid host specified"});
    });
    const auto response = open(url_of(*server))->exchange("{}");
    ASSERT_FALSE(response.has_value());
    EXPECT_EQ(response.error().error, TransportError::refused);
    EXPECT_NE(response.error().detail.find("403: invalid host"), std::string::npos);
}

TEST(Transport, a_closed_port_is_unreachable_and_the_next_exchange_reconnects) {
    auto server = serve_http(
        [](net::HttpRequest, const net::HttpRespond& respond) { respond({.body = "there"}); });
    const uint16_t port = server->port();
    const auto transport = open(url_of(*server));
    server.reset();
    EXPECT_EQ(transport->exchange("{}").error().error, TransportError::unreachable);
    net::HttpOptions options;
    options.port = port;
    const auto again = net::HttpServer::start(
        options,
        [](net::HttpRequest, const net::HttpRespond& respond) { respond({.body = "there"}); });
    ASSERT_TRUE(again.has_value());
    EXPECT_EQ(*transport->exchange("{}"), "there");
}

TEST(Transport, responses_are_limited_in_size_and_time) {
    net::HttpRespond held;
    const auto server = serve_http([&](net::HttpRequest request, net::HttpRespond respond) {
        if (request.body == "long") {
            respond({.body = std::string(1000, 'x')});
        } else {
            held = std::move(respond);
        }
    });
    EXPECT_EQ(open(url_of(*server), {.response_bytes_max = 999})->exchange("long").error().error,
              TransportError::too_large);
    EXPECT_EQ(open(url_of(*server), {.timeout_ms = 50})->exchange("never").error().error,
              TransportError::timed_out);
}

class IpcTransportTest : public ::testing::Test {
  protected:
    void SetUp() override {
        char name[] = "/tmp/otento-client-XXXXXX";
        ASSERT_NE(mkdtemp(name), nullptr);
        folder_ = name;
        options_.path = folder_ + "/node.ipc";
    }
    void TearDown() override { std::filesystem::remove_all(folder_); }
    std::unique_ptr<net::IpcServer> serve(net::MessageHandler handler) {
        return *net::IpcServer::start(options_, std::move(handler));
    }
    std::string folder_;
    net::IpcOptions options_;
};

TEST_F(IpcTransportTest, carries_requests_and_responses) {
    const auto server =
        serve([](const Peer&, const std::string& text, const net::MessageRespond& respond) {
            respond("[" + text + "]");
        });
    for (const std::string prefix : {"", "ipc:"}) {
        const auto transport = open(prefix + options_.path);
        EXPECT_EQ(*transport->exchange("{}"), "[{}]");
        EXPECT_EQ(*transport->exchange("{\"a\":1}"), "[{\"a\":1}]");
    }
}

TEST_F(IpcTransportTest, reconnects_after_the_node_restarts) {
    const net::MessageHandler echo = [](const Peer&, std::string text,
                                        const net::MessageRespond& respond) {
        respond(std::move(text));
    };
    auto server = serve(echo);
    const auto transport = open(options_.path);
    EXPECT_TRUE(transport->exchange("{}"));
    server.reset();
    EXPECT_EQ(transport->exchange("{}").error().error, TransportError::broken);
    EXPECT_EQ(transport->exchange("{}").error().error, TransportError::unreachable);
    server = serve(echo);
    EXPECT_TRUE(transport->exchange("{}"));
}

TEST_F(IpcTransportTest, notifications_are_skipped) {
    const auto server =
        serve([](const Peer&, const std::string&, const net::MessageRespond& respond) {
            respond(R"({"method":"eth_subscription","params":{}}{"id":1,"result":2})");
        });
    EXPECT_EQ(*open(options_.path)->exchange("{}"), R"({"id":1,"result":2})");
}

TEST_F(IpcTransportTest, a_missing_response_times_out) {
    net::MessageRespond held;
    const auto server = serve([&](const Peer&, const std::string&, net::MessageRespond respond) {
        held = std::move(respond);
    });
    EXPECT_EQ(open(options_.path, {.timeout_ms = 30})->exchange("{}").error().error,
              TransportError::timed_out);
}

TEST_F(IpcTransportTest, waiting_can_be_interrupted) {
    net::MessageRespond held;
    net::HttpRespond held_http;
    const auto server = serve([&](const Peer&, const std::string&, net::MessageRespond respond) {
        held = std::move(respond);
    });
    const auto http = serve_http(
        [&](net::HttpRequest, net::HttpRespond respond) { held_http = std::move(respond); });
    int requested = 0;
    const TransportOptions options{.interrupted = [&] { return ++requested > 1; }};
    EXPECT_EQ(open(options_.path, options)->exchange("{}").error().error,
              TransportError::interrupted);
    EXPECT_EQ(open(url_of(*http), options)->exchange("{}").error().error,
              TransportError::interrupted);
}

TEST(Transport, an_address_without_scheme_is_http) {
    const auto server = serve_http(
        [](net::HttpRequest, const net::HttpRespond& respond) { respond({.body = "there"}); });
    const std::string port = std::to_string(server->port());
    for (const std::string& endpoint :
         {"127.0.0.1:" + port, "rpc:127.0.0.1:" + port, "HTTP://127.0.0.1:" + port}) {
        EXPECT_EQ(*open(endpoint)->exchange("{}"), "there") << endpoint;
    }
    EXPECT_EQ(open("127.0.0.1:" + port)->endpoint(), "http://127.0.0.1:" + port);
    EXPECT_EQ(open(":" + port)->endpoint(), "http://localhost:" + port);
    EXPECT_EQ(open("[::1]:" + port)->endpoint(), "http://[::1]:" + port);
    for (const char* path : {"nothing.ipc", "./a:1", "a:b", "a:123456"}) {
        EXPECT_EQ(open(path)->endpoint(), path);
    }
}

TEST_F(IpcTransportTest, a_data_directory_stands_for_its_socket) {
    options_.path = folder_ + "/geth.ipc";
    const auto missing = open_transport(folder_);
    ASSERT_FALSE(missing);
    EXPECT_NE(missing.error().detail.find("contains no geth.ipc"), std::string::npos);
    const auto server =
        serve([](const Peer&, const std::string& text, const net::MessageRespond& respond) {
            respond("[" + text + "]");
        });
    for (const std::string& endpoint : {folder_, folder_ + "/"}) {
        EXPECT_EQ(*open(endpoint)->exchange("{}"), "[{}]");
    }
}

TEST(Transport, other_schemes_are_refused) {
    EXPECT_EQ(open_transport("ftp://x").error().error, TransportError::bad_endpoint);
    EXPECT_EQ(open_transport("").error().error, TransportError::bad_endpoint);
    EXPECT_NE(open_transport("ws://x:8546").error().detail.find("HTTP endpoint"),
              std::string::npos);
}

}  // namespace
}  // namespace otento::client
