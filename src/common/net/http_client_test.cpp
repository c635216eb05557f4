// Tests the HTTP client against this module's HTTP server on loopback.
#include <common/net/http_client.hpp>

#include <common/net/testing/certificates.hpp>
#include <common/net/testing/loopback.hpp>
#include <common/net/tls_terminator.hpp>

#include <gtest/gtest.h>

#include <unistd.h>

#include <filesystem>
#include <mutex>

namespace otento::net {
namespace {

class HttpClientTest : public ::testing::Test {
  protected:
    using BodyMode = HttpClientRequest::BodyMode;
    using Kind = HttpClientError::Kind;

    void SetUp() override { start(testing::loopback()); }
    void TearDown() override { server_->stop(0); }

    /// Starts a server that describes each request in its response, except at three special paths.
    void start(const HttpOptions& options) {
        server_ = *HttpServer::start(options, [this](HttpRequest request, HttpRespond respond) {
            const std::lock_guard lock(mutex_);
            connections_.push_back(request.client);
            if (request.target == "/silent") {
                unanswered_.push_back(std::move(respond));
            } else if (request.target == "/moved") {
                respond({.status = 302, .headers = {{"Location", "/"}}});
            } else if (request.target == "/large") {
                respond({.body = std::string(100'000, 'x')});
            } else {
                respond({.body = request.method + "|" + request.target + "|" +
                                 request.content_type + "|" + request.authorization + "|" +
                                 request.body});
            }
        });
    }

    [[nodiscard]] std::string url(const std::string& path) const {
        return "http://127.0.0.1:" + std::to_string(server_->port()) + path;
    }

    std::mutex mutex_;
    std::vector<std::shared_ptr<const Client>> connections_;
    std::vector<HttpRespond> unanswered_;
    std::unique_ptr<HttpServer> server_;
    HttpClient client_;
};

TEST_F(HttpClientTest, sends_the_method_headers_and_body) {
    EXPECT_EQ(client_.send({.url = url("/a")}).value().body, "GET|/a|||");
    EXPECT_EQ(client_.send({.url = url("/a"), .body_mode = BodyMode::post, .body = "x=1"})->body,
              "POST|/a|application/x-www-form-urlencoded||x=1");
    const HttpClientRequest empty_post{
        .url = url("/a"), .headers = {"Content-Type: text/plain"}, .body_mode = BodyMode::post};
    EXPECT_EQ(client_.send(empty_post).value().body, "POST|/a|text/plain||");
    const std::string large(200'000, 'y');
    const HttpClientRequest upload{
        .url = url("/a"), .method = "POST", .body_mode = BodyMode::upload, .body = large};
    EXPECT_EQ(client_.send(upload).value().body, "POST|/a|||" + large);
    EXPECT_EQ(client_.send({.url = url("/a"), .method = "HEAD"}).value().body, "");
}

TEST_F(HttpClientTest, reuses_the_connection_but_not_the_settings) {
    const HttpClientRequest first{.url = url("/a/../b"), .bearer = "secret", .path_as_is = true};
    EXPECT_EQ(client_.send(first).value().body, "GET|/a/../b||Bearer secret|");
    EXPECT_EQ(client_.send({.url = url("/a/../b")}).value().body, "GET|/b|||");
    const std::lock_guard lock(mutex_);
    ASSERT_EQ(connections_.size(), 2U);
    EXPECT_NE(connections_[0], nullptr);
    EXPECT_EQ(connections_[0], connections_[1]);
}

TEST_F(HttpClientTest, returns_a_redirect_without_following_it) {
    const auto response = client_.send({.url = url("/moved"), .keep_headers = true}).value();
    EXPECT_EQ(response.status, 302);
    const std::pair<std::string, std::string> location{"location", "/"};
    EXPECT_EQ(std::ranges::count(response.headers, location), 1);
    EXPECT_TRUE(client_.send({.url = url("/moved")}).value().headers.empty());
}

TEST_F(HttpClientTest, limits_the_response_size) {
    EXPECT_TRUE(client_.send({.url = url("/large"), .response_bytes_max = 100'000}));
    EXPECT_EQ(client_.send({.url = url("/large"), .response_bytes_max = 99'999}).error().kind,
              Kind::too_large);
}

TEST_F(HttpClientTest, streams_the_body_until_the_callback_returns_false) {
    size_t received = 0;
    bool keep_reading = true;
    const HttpClientRequest request{.url = url("/large"), .on_data = [&](std::string_view chunk) {
                                        received += chunk.size();
                                        return keep_reading;
                                    }};
    EXPECT_EQ(client_.send(request).value().body, "");
    EXPECT_EQ(received, 100'000U);
    received = 0;
    keep_reading = false;
    EXPECT_EQ(client_.send(request).error().kind, Kind::other);
    EXPECT_LT(received, 100'000U);
}

TEST_F(HttpClientTest, ends_a_request_on_timeout_stall_or_interruption) {
    EXPECT_EQ(client_.send({.url = url("/silent"), .timeout_ms = 50}).error().kind,
              Kind::timed_out);
    EXPECT_EQ(client_.send({.url = url("/silent"), .stall_timeout_s = 1}).error().kind,
              Kind::timed_out);
    const HttpClientRequest request{.url = url("/silent"), .interrupted = [] { return true; }};
    EXPECT_EQ(client_.send(request).error().kind, Kind::interrupted);
    EXPECT_TRUE(client_.send({.url = url("/")}));
}

TEST_F(HttpClientTest, reports_a_disallowed_scheme_and_a_closed_port) {
    const std::string address = url("/");
    EXPECT_EQ(client_.send({.url = "ftp" + address.substr(4)}).error().kind, Kind::bad_url);
    server_->stop(0);
    EXPECT_EQ(client_.send({.url = address}).error().kind, Kind::connect_failed);
}

TEST_F(HttpClientTest, verifies_the_server_and_presents_a_client_certificate) {
    const std::string dir = ::testing::TempDir() + "http_client_" + std::to_string(::getpid());
    std::filesystem::create_directories(dir);
    const testing::Certificate authority("authority");
    authority.write(dir + "/ca.crt", dir + "/ca.key");
    testing::Certificate("localhost", &authority).write(dir + "/server.crt", dir + "/server.key");
    testing::Certificate("client", &authority).write(dir + "/client.crt", dir + "/client.key");
    HttpOptions options = testing::loopback();
    options.tls_terminator = *TlsTerminator::open({.certificate = dir + "/server.crt",
                                                   .key = dir + "/server.key",
                                                   .client_ca = dir + "/ca.crt"});
    server_->stop(0);
    start(options);

    HttpClientRequest request{.url = "https://localhost:" + std::to_string(server_->port())};
    EXPECT_EQ(client_.send(request).error().kind, Kind::untrusted_certificate);
    request.ca_file = dir + "/ca.crt";
    EXPECT_FALSE(client_.send(request));
    request.certificate_file = dir + "/client.crt";
    request.key_file = dir + "/client.key";
    EXPECT_EQ(client_.send(request).value().status, 200);
    std::filesystem::remove_all(dir);
}

}  // namespace
}  // namespace otento::net
