// HTTPS over real loopback sockets, with certificates made for the test.
#include <common/net/http.hpp>
#include <common/net/testing/certificates.hpp>
#include <common/net/tls_terminator.hpp>

#include <gtest/gtest.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

namespace otento::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using testing::Certificate;

struct TlsTerminatorTest : ::testing::Test {
    TlsTerminatorTest() {
        authority.write(path("ca.pem"), path("ca.key"));
        Certificate("localhost", &authority).write(path("server.pem"), path("server.key"));
        Certificate("operator", &authority).write(path("client.pem"), path("client.key"));
        Certificate("stranger").write(path("stranger.pem"), path("stranger.key"));
    }
    TlsTerminatorTest(const TlsTerminatorTest&) = delete;
    TlsTerminatorTest& operator=(const TlsTerminatorTest&) = delete;
    ~TlsTerminatorTest() override { std::filesystem::remove_all(folder); }

    [[nodiscard]] std::string path(const std::string& name) const { return folder + "/" + name; }

    void serve(const std::string& client_ca = {}) {
        HttpOptions options;
        options.port = 0;
        options.tls_terminator = TlsTerminator::open({.certificate = path("server.pem"),
                                                      .key = path("server.key"),
                                                      .client_ca = client_ca})
                                     .value();
        server = HttpServer::start(std::move(options), [this](HttpRequest request,
                                                              const HttpRespond& respond) {
                     remote = request.remote;
                     respond({.body = std::move(request.body)});
                 }).value();
    }

    /// Sends `request` and returns everything that the server responds, or an empty string if
    /// nothing.
    std::string ask(const std::string& request, const std::string& identity = {}) const {
        asio::io_context io;
        asio::ssl::context context(asio::ssl::context::tls_client);
        context.load_verify_file(path("ca.pem"));
        context.set_verify_mode(asio::ssl::verify_peer);
        if (!identity.empty()) {
            context.use_certificate_chain_file(path(identity + ".pem"));
            context.use_private_key_file(path(identity + ".key"), asio::ssl::context::pem);
        }
        asio::ssl::stream<asio::ip::tcp::socket> stream(io, context);
        stream.lowest_layer().connect({asio::ip::make_address("127.0.0.1"), server->port()});
        error_code ec;
        stream.handshake(asio::ssl::stream_base::client, ec);
        if (ec) {
            return {};
        }
        asio::write(stream, asio::buffer(request), ec);
        std::string answer;
        asio::read(stream, asio::dynamic_buffer(answer), ec);
        EXPECT_TRUE(answer.empty() || ec == asio::error::eof) << "cut off: " << ec.message();
        return answer;
    }
    static std::string post(const std::string& body) {
        return "POST / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: " +
               std::to_string(body.size()) + "\r\n\r\n" + body;
    }

    static std::string make_folder() {
        std::string name = ::testing::TempDir() + "otento-tls-door-XXXXXX";
        EXPECT_NE(::mkdtemp(name.data()), nullptr);
        return name;
    }

    const std::string folder = make_folder();
    const Certificate authority{"authority"};
    std::unique_ptr<HttpServer> server;
    std::string remote;
};

TEST_F(TlsTerminatorTest, serves_http_over_tls) {
    serve();
    const std::string body(3u << 20, 'x');
    const std::string answer = ask(post(body));
    EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 OK\r\n")) << answer.substr(0, 100);
    EXPECT_TRUE(answer.ends_with("\r\n\r\n" + body));
    EXPECT_EQ(remote, "127.0.0.1");
}

TEST_F(TlsTerminatorTest, a_client_rejected_while_sending_receives_the_response) {
    serve();
    const std::string answer = ask(post(std::string(8u << 20, 'x')));
    EXPECT_TRUE(answer.starts_with("HTTP/1.1 413 ")) << answer.substr(0, 100);
}

TEST_F(TlsTerminatorTest, requires_a_client_certificate_from_the_configured_ca) {
    serve(path("ca.pem"));
    EXPECT_TRUE(ask(post("x"), "client").ends_with("x"));
    EXPECT_EQ(ask(post("x"), "stranger"), "");
    EXPECT_EQ(ask(post("x")), "");
}

TEST_F(TlsTerminatorTest, rejects_plain_http_and_keeps_serving) {
    serve();
    asio::io_context io;
    asio::ip::tcp::socket socket(io);
    socket.connect({asio::ip::make_address("127.0.0.1"), server->port()});
    asio::write(socket, asio::buffer(post("x")));
    std::string answer;
    error_code ec;
    asio::read(socket, asio::dynamic_buffer(answer), ec);
    EXPECT_EQ(answer.find("HTTP/1.1"), std::string::npos);
    EXPECT_TRUE(ask(post("x")).ends_with("x"));
}

TEST_F(TlsTerminatorTest, takes_a_renewed_certificate_without_a_restart) {
    serve();
    const Certificate other("other authority");
    Certificate("localhost", &other).write(path("server.pem"), path("server.key"));
    other.write(path("ca.pem"), path("ca.key"));
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (ask(post("x")).empty() && std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    EXPECT_TRUE(ask(post("x")).ends_with("x"));
    std::ofstream(path("server.pem")) << "half writ";
    std::this_thread::sleep_for(std::chrono::milliseconds(1'100));
    EXPECT_TRUE(ask(post("x")).ends_with("x")) << "the one before counts";
}

TEST_F(TlsTerminatorTest, names_the_invalid_file) {
    const auto error = [](TlsFiles files) {
        const auto tls_terminator = TlsTerminator::open(std::move(files));
        return tls_terminator ? std::string("opened") : tls_terminator.error();
    };
    EXPECT_TRUE(error({.certificate = path("none.pem"), .key = path("server.key")})
                    .starts_with(path("none.pem") + ": "));
    EXPECT_TRUE(error({.certificate = path("server.pem"), .key = path("client.key")})
                    .starts_with(path("client.key") + ": "))
        << "a key of another certificate";
    EXPECT_TRUE(error({.certificate = path("server.pem"),
                       .key = path("server.key"),
                       .client_ca = path("ca.key")})
                    .starts_with(path("ca.key") + ": "));
}

}  // namespace
}  // namespace otento::net
