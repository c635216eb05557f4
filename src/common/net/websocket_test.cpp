// Tests WebSockets over loopback sockets against Beast's client. The tests depend only on generous
// upper bounds, not on exact timing.
#include <common/net/http.hpp>
#include <common/net/testing/loopback.hpp>
#include <common/net/testing/tcp_client.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/field.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

namespace otento::net {
namespace {

namespace asio = boost::asio;
namespace websocket = boost::beast::websocket;
using boost::system::error_code;
using testing::echo;
using testing::loopback;
using testing::TcpClient;

constexpr std::string_view HANDSHAKE =
    "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n";

class Client {
  public:
    explicit Client(uint16_t port, const std::string& origin = {},
                    const std::string& host = "localhost") {
        stream_.next_layer().connect({asio::ip::address_v4::loopback(), port});
        stream_.set_option(websocket::stream_base::decorator([origin](auto& request) {
            if (!origin.empty()) {
                request.set(boost::beast::http::field::origin, origin);
            }
        }));
        stream_.read_message_max(0);
        stream_.handshake(answer_, host, "/", failure_);
    }

    [[nodiscard]] bool open() const { return !failure_; }
    [[nodiscard]] unsigned status() const { return answer_.result_int(); }
    [[nodiscard]] websocket::stream<asio::ip::tcp::socket>& stream() { return stream_; }

    void send(std::string_view message) {
        stream_.write(asio::buffer(message.data(), message.size()), failure_);
    }
    /// Returns the next message, or an empty string if the connection has closed.
    std::string receive() {
        boost::beast::flat_buffer buffer;
        stream_.read(buffer, failure_);
        return failure_ ? std::string() : boost::beast::buffers_to_string(buffer.data());
    }
    /// Returns the status code with which the server closed the connection.
    std::optional<uint16_t> close_code() {
        while (!failure_) {
            (void)receive();
        }
        return failure_ == websocket::error::closed ? std::optional(stream_.reason().code)
                                                    : std::nullopt;
    }

  private:
    asio::io_context io_;
    websocket::stream<asio::ip::tcp::socket> stream_{io_};
    websocket::response_type answer_;
    error_code failure_;
};

void hello(const HttpRequest&, const HttpRespond& respond) {
    respond({.body = "by HTTP"});
}

std::unique_ptr<HttpServer> serve_messages(HttpOptions options, MessageHandler messages) {
    auto server = HttpServer::start(std::move(options), hello, std::move(messages));
    EXPECT_TRUE(server.has_value());
    return *std::move(server);
}

TEST(WebSocket, messages_are_answered_on_the_port_of_http) {
    const auto server = serve_messages(loopback(), echo);
    Client client(server->port());
    ASSERT_TRUE(client.open());
    for (const std::string message : {"one", "two"}) {
        client.send(message);
        EXPECT_EQ(client.receive(), message);
        EXPECT_TRUE(client.stream().got_text());
    }
    client.stream().binary(true);
    client.send("bytes");
    EXPECT_EQ(client.receive(), "bytes");
    TcpClient other(server->port());
    other.send("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    EXPECT_TRUE(other.receive_until("by HTTP").starts_with("HTTP/1.1 200 "));
}

TEST(WebSocket, a_connection_may_upgrade_after_http_requests) {
    const auto server = serve_messages(loopback(), echo);
    TcpClient client(server->port());
    client.send("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    EXPECT_NE(client.receive_until("by HTTP"), "");
    client.send(HANDSHAKE);
    const std::string answer = client.receive_until("\r\n\r\n");
    EXPECT_TRUE(answer.starts_with("HTTP/1.1 101 Switching Protocols\r\n")) << answer;
    // The key and the expected value are from RFC 6455 1.3.
    EXPECT_NE(answer.find("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"),
              std::string::npos);
    const std::string masked("\x81\x82\0\0\0\0hi", 8);
    client.send(masked);
    EXPECT_EQ(client.receive_until("hi"), "\x81\x02hi");
}

TEST(WebSocket, is_unavailable_without_a_message_handler) {
    const auto server = HttpServer::start(loopback(), hello);
    ASSERT_TRUE(server.has_value());
    const Client client((*server)->port());
    EXPECT_FALSE(client.open());
    EXPECT_EQ(client.status(), 200u);
}

// A browser lets any page open a WebSocket, and reports the page's origin.
TEST(WebSocket, checks_the_origin_but_not_the_host_name) {
    HttpOptions options = loopback();
    options.websocket_origins = {"https://app.example", "localhost"};
    const auto server = serve_messages(options, echo);
    for (const char* origin : {"", "https://app.example", "http://localhost:3000"}) {
        EXPECT_TRUE(Client(server->port(), origin, "ledger.example").open()) << origin;
    }
    for (const char* origin : {"http://app.example", "https://evil.example", "null"}) {
        const Client client(server->port(), origin, "localhost");
        EXPECT_FALSE(client.open()) << origin;
        EXPECT_EQ(client.status(), 403u) << origin;
    }
}

TEST(WebSocket, bad_handshakes_are_refused) {
    const auto server = serve_messages(loopback(), echo);
    const auto status = [&](std::string_view part, std::string_view instead) {
        std::string text(HANDSHAKE);
        text.replace(text.find(part), part.size(), instead);
        TcpClient client(server->port());
        client.send(text);
        return client.receive_all().substr(9, 3);
    };
    EXPECT_EQ(status("Version: 13", "Version: 8"), "426");
    EXPECT_EQ(status("Sec-WebSocket-Version: 13\r\n", ""), "400");
    EXPECT_EQ(status("Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n", ""), "400");
    // RFC 6455 4.1: a client must wait for the handshake response before it sends data.
    EXPECT_EQ(status("13\r\n\r\n", "13\r\n\r\nearly"), "400");
}

TEST(WebSocket, responses_from_any_thread_are_sent_in_completion_order) {
    std::mutex mutex;
    std::vector<MessageRespond> held;
    const auto server = serve_messages(loopback(), [&](const std::shared_ptr<MessagePeer>&,
                                                       const std::string&, MessageRespond respond) {
        const std::lock_guard lock(mutex);
        held.push_back(std::move(respond));
        if (held.size() == 3) {
            std::thread([responds = std::move(held)] {
                responds[2]("third");
                responds[1]("");  // An empty response sends nothing.
                responds[0]("first");
                responds[0]("twice");  // A second response is ignored.
            }).detach();
        }
    });
    Client client(server->port());
    for (int i = 0; i < 3; ++i) {
        client.send("x");
    }
    EXPECT_EQ(client.receive(), "third");
    EXPECT_EQ(client.receive(), "first");
}

TEST(WebSocket, large_messages_pass_both_ways) {
    const auto server = serve_messages(loopback(), echo);
    Client client(server->port());
    std::string body(20u << 20, 'a');
    body.back() = 'z';
    client.send(body);
    EXPECT_EQ(client.receive(), body);
    client.send("small");
    EXPECT_EQ(client.receive(), "small");
}

TEST(WebSocket, bad_messages_close_only_their_connection) {
    HttpOptions options = loopback();
    options.messages.message_bytes_max = 100;
    const auto server = serve_messages(options, echo);
    Client good(server->port());
    Client greedy(server->port());
    greedy.send(std::string(101, 'x'));
    EXPECT_EQ(greedy.close_code(), websocket::close_code::too_big);
    Client garbled(server->port());
    garbled.send("\xff");
    EXPECT_EQ(garbled.close_code(), websocket::close_code::bad_payload);
    good.send(std::string(100, 'x'));
    EXPECT_EQ(good.receive().size(), 100u);
}

TEST(WebSocket, pushed_messages_follow_earlier_responses) {
    std::promise<std::shared_ptr<MessagePeer>> asked;
    const auto server =
        serve_messages(loopback(), [&](const std::shared_ptr<MessagePeer>& peer,
                                       std::string message, const MessageRespond& respond) {
            respond(std::move(message));
            EXPECT_TRUE(peer->push(std::make_shared<const std::string>("news")));
            asked.set_value(peer);
        });
    auto client = std::make_unique<Client>(server->port());
    client->send("answer");
    EXPECT_EQ(client->receive(), "answer");
    EXPECT_EQ(client->receive(), "news");
    client.reset();
    const auto peer = asked.get_future().get();
    const auto more = std::make_shared<const std::string>("more");
    while (peer->push(more)) {  // Push until the server notices that the client has disconnected.
        std::this_thread::yield();
    }
}

TEST(WebSocket, a_client_that_leaves_too_much_unread_is_cut_off) {
    HttpOptions options = loopback();
    options.messages.pushed_bytes_max = size_t{16} << 20;
    std::promise<std::shared_ptr<MessagePeer>> asked;
    const auto server =
        serve_messages(options, [&](const std::shared_ptr<MessagePeer>& peer, const std::string&,
                                    const MessageRespond&) { asked.set_value(peer); });
    Client client(server->port());
    client.send("subscribe");
    const auto peer = asked.get_future().get();
    const auto news = std::make_shared<const std::string>(size_t{1} << 20, 'x');
    size_t pushed = 0;
    while (peer->push(news)) {
        ++pushed;
    }
    EXPECT_GE(pushed, 16u);
    EXPECT_LT(pushed, 100u);  // The kernel's buffers hold a few messages.
    EXPECT_EQ(client.close_code(), std::nullopt);
}

TEST(WebSocket, messages_in_flight_and_unread_output_are_bounded) {
    HttpOptions options = loopback();
    options.messages.in_flight_max = 4;
    options.messages.output_bytes_soft_max = 200'000;
    std::atomic<size_t> taken = 0;
    const std::string big(1'000'000, 'x');
    const auto server =
        serve_messages(options, [&](const std::shared_ptr<MessagePeer>&, const std::string&,
                                    const MessageRespond& respond) {
            ++taken;
            respond(big);
        });
    Client client(server->port());
    for (int i = 0; i < 100; ++i) {
        client.send("x");
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    // The client does not read, so both the kernel's and the server's buffers fill up.
    EXPECT_LT(taken.load(), 30u);
    for (int i = 0; i < 100; ++i) {
        ASSERT_EQ(client.receive().size(), big.size());
    }
    EXPECT_EQ(taken.load(), 100u);
}

TEST(WebSocket, a_client_that_answers_no_ping_is_closed) {
    HttpOptions options = loopback();
    options.ping_ms = 20;
    const auto server = serve_messages(options, echo);
    TcpClient client(server->port());
    client.send(HANDSHAKE);
    EXPECT_TRUE(client.closed_by_server());
}

TEST(WebSocket, a_silent_client_that_answers_pings_stays) {
    HttpOptions options = loopback();
    options.ping_ms = 1'000;
    options.idle_timeout_ms = 20;
    std::promise<std::shared_ptr<MessagePeer>> asked;
    const auto server =
        serve_messages(options, [&](const std::shared_ptr<MessagePeer>& peer, const std::string&,
                                    const MessageRespond&) { asked.set_value(peer); });
    Client client(server->port());
    std::promise<void> asked_twice;
    client.stream().control_callback([&, pings = 0](websocket::frame_type kind, auto) mutable {
        if (kind == websocket::frame_type::ping && ++pings == 2) {
            asked_twice.set_value();
        }
    });
    client.send("subscribe");
    const auto peer = asked.get_future().get();
    auto received = std::async(std::launch::async, [&] { return client.receive(); });
    asked_twice.get_future().wait();
    EXPECT_TRUE(peer->push(std::make_shared<const std::string>("still there")));
    EXPECT_EQ(received.get(), "still there");
}

TEST(WebSocket, half_of_the_connections_are_reserved_for_http) {
    HttpOptions options = loopback();
    options.connections_max = 4;
    const auto server = serve_messages(options, echo);
    auto first = std::make_unique<Client>(server->port());
    Client second(server->port());
    EXPECT_TRUE(first->open() && second.open());
    EXPECT_EQ(Client(server->port()).status(), 503u);
    TcpClient probe(server->port());
    probe.send("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    EXPECT_TRUE(probe.receive_until("by HTTP").starts_with("HTTP/1.1 200 "));
    first.reset();
    while (!Client(server->port()).open()) {
        std::this_thread::yield();
    }
}

TEST(WebSocket, stop_finishes_responses_and_closes_with_going_away) {
    std::promise<MessageRespond> asked;
    const auto server = serve_messages(
        loopback(), [&](const std::shared_ptr<MessagePeer>&, const std::string&,
                        MessageRespond respond) { asked.set_value(std::move(respond)); });
    Client idle(server->port());
    Client busy(server->port());
    busy.send("x");
    const MessageRespond respond = asked.get_future().get();
    std::thread stopper([&] { server->stop(120'000); });
    EXPECT_EQ(idle.close_code(), websocket::close_code::going_away);
    respond("bye");
    EXPECT_EQ(busy.receive(), "bye");
    EXPECT_EQ(busy.close_code(), websocket::close_code::going_away);
    stopper.join();
}

TEST(WebSocket, peers_and_responses_may_outlive_the_server) {
    std::promise<std::pair<std::shared_ptr<MessagePeer>, MessageRespond>> asked;
    auto server = serve_messages(
        loopback(), [&](const std::shared_ptr<MessagePeer>& peer, const std::string&,
                        MessageRespond respond) { asked.set_value({peer, std::move(respond)}); });
    Client client(server->port());
    client.send("x");
    const auto [peer, respond] = asked.get_future().get();
    server->stop(0);
    server.reset();
    respond("late");
    EXPECT_FALSE(peer->push(std::make_shared<const std::string>("late")));
}

}  // namespace
}  // namespace otento::net
