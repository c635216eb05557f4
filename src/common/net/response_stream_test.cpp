// Tests streamed responses over HTTP, WebSocket and IPC by the bytes that a client receives.
#include <common/net/http.hpp>
#include <common/net/ipc_server.hpp>
#include <common/net/testing/loopback.hpp>
#include <common/net/testing/tcp_client.hpp>

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <deque>
#include <filesystem>
#include <future>
#include <thread>

namespace otento::net {
namespace {

using testing::TcpClient;
using ChunkStatus = Chunk::Status;

/// Delivers a fixed list of chunks.
class ScriptedStream final : public ResponseStream {
  public:
    explicit ScriptedStream(std::deque<Chunk> chunks) : chunks_(std::move(chunks)) {}
    void next(DeliverChunk deliver) override {
        Chunk chunk = std::move(chunks_.front());
        chunks_.pop_front();
        deliver(std::move(chunk));
    }

  private:
    std::deque<Chunk> chunks_;
};

/// Continues "[1" with ",2", an empty chunk, and then "]" or a failure.
std::shared_ptr<ResponseStream> rest_of_list(bool fails) {
    return std::make_shared<ScriptedStream>(
        std::deque<Chunk>{{.text = ",2"},
                          {},
                          fails ? Chunk{.status = ChunkStatus::failed}
                                : Chunk{.status = ChunkStatus::last, .text = "]"}});
}

/// Delivers chunks of 1 MiB without end. It and its chunks count against `budget`.
class EndlessStream final : public ResponseStream {
  public:
    EndlessStream(const MemoryBudget& budget, std::atomic<size_t>& chunks)
        : budget_(budget), alive_(budget, 1), chunks_(chunks) {}
    void next(DeliverChunk deliver) override {
        constexpr size_t SIZE = size_t{1} << 20;
        ++chunks_;
        deliver({.text = std::string(SIZE, 'x'),
                 .reservation = std::make_shared<Reservation>(budget_, SIZE)});
    }

  private:
    const MemoryBudget budget_;
    const Reservation alive_;
    std::atomic<size_t>& chunks_;
};

/// Returns true if `condition` becomes true within two minutes.
bool becomes_true(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
    while (!condition() && std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    return condition();
}

class StreamedResponses : public ::testing::Test {
  protected:
    /// Far more than the socket buffers of a client that does not read can take.
    static constexpr size_t UNREAD_CHUNKS_MAX = 100;

    /// Starts both servers. A request names its response: list, fail, endless, or anything else.
    void serve(const MessageLimits& limits = {}, uint32_t write_timeout_ms = 120'000) {
        HttpOptions options = testing::loopback();
        options.messages = limits;
        options.write_timeout_ms = write_timeout_ms;
        const MessageHandler messages = [this](const std::shared_ptr<MessagePeer>& peer,
                                               const std::string& text,
                                               const MessageRespond& respond) {
            respond(response_to(text));
            if (text.contains("push")) {
                EXPECT_TRUE(peer->push(std::make_shared<const std::string>("pushed")));
            }
        };
        const HttpHandler requests = [this](const HttpRequest& request,
                                            const HttpRespond& respond) {
            MessageResponse out = response_to(request.target);
            respond({.body = std::move(out.text), .rest = std::move(out.rest)});
        };
        http = HttpServer::start(options, requests, messages).value();
        ipc = IpcServer::start({.path = ipc_path, .messages = limits}, messages).value();
    }

    MessageResponse response_to(std::string_view request) {
        MessageResponse out("[1");
        if (request.contains("endless")) {
            out.rest = std::make_shared<EndlessStream>(budget, chunks);
        } else if (request.contains("list") || request.contains("fail")) {
            out.rest = rest_of_list(request.contains("fail"));
        } else {
            out.text = "small";
        }
        return out;
    }

    static std::string get(std::string_view path, std::string_view version = "1.1") {
        return "GET /" + std::string(path) + " HTTP/" + std::string(version) +
               "\r\nHost: localhost\r\nConnection: keep-alive\r\n\r\n";
    }

    /// Opens a WebSocket and sends `text` in one frame, with a mask of zeros.
    [[nodiscard]] TcpClient websocket_with(const std::string& text) const {
        TcpClient client(http->port());
        client.send(
            "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n");
        EXPECT_TRUE(client.receive_until("\r\n\r\n").starts_with("HTTP/1.1 101 "));
        client.send(std::string{'\x81', static_cast<char>(0x80 | text.size()), 0, 0, 0, 0} + text);
        return client;
    }

    /// Expects the server to abandon the endless response of a client that does not read.
    void expect_abandoned() {
        ASSERT_TRUE(becomes_true([&] { return chunks > 0; }));
        EXPECT_TRUE(becomes_true([&] { return budget.used() == 0; }));
        EXPECT_LT(chunks.exchange(0), UNREAD_CHUNKS_MAX);
    }

    const std::string ipc_path = std::filesystem::temp_directory_path() /
                                 ("otento-stream-" + std::to_string(::getpid()) + ".ipc");
    MemoryBudget budget{SIZE_MAX};
    std::atomic<size_t> chunks = 0;
    std::unique_ptr<HttpServer> http;
    std::unique_ptr<IpcServer> ipc;
};

TEST_F(StreamedResponses, http_is_chunked_and_the_next_response_follows) {
    serve();
    TcpClient client(http->port());
    client.send(get("list") + get("other"));
    EXPECT_EQ(
        client.receive_until("small"),
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n"
        "\r\n2\r\n[1\r\n2\r\n,2\r\n1\r\n]\r\n0\r\n\r\n"
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 5\r\n\r\nsmall");
}

TEST_F(StreamedResponses, http_1_0_ends_by_closing_and_gets_no_further_response) {
    serve();
    TcpClient client(http->port());
    client.send(get("list", "1.0") + get("other", "1.0"));
    EXPECT_EQ(
        client.receive_all(),
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n\r\n[1,2]");
}

TEST_F(StreamedResponses, a_failed_http_response_has_no_last_chunk) {
    serve();
    TcpClient client(http->port());
    client.send(get("fail") + get("other"));
    EXPECT_TRUE(client.receive_all().ends_with("\r\n\r\n2\r\n[1\r\n2\r\n,2\r\n"));
}

TEST_F(StreamedResponses, a_failed_http_1_0_response_resets_the_connection) {
    serve();
    TcpClient client(http->port());
    client.send(get("fail", "1.0"));
    errno = 0;
    EXPECT_FALSE(client.receive_all().ends_with("]"));
    EXPECT_EQ(errno, ECONNRESET);
}

TEST_F(StreamedResponses, a_websocket_gets_fragments_and_then_the_notification) {
    using namespace std::string_view_literals;
    serve();
    EXPECT_EQ(websocket_with("list, push").receive_until("pushed"),
              "\x01\x02[1\x00\x02,2\x00\x00\x80\x01]\x81\x06pushed"sv);
    EXPECT_EQ(websocket_with("fail, push").receive_all(), "\x01\x02[1\x00\x02,2\x00\x00"sv);
}

TEST_F(StreamedResponses, ipc_gets_one_line_and_then_the_notification) {
    serve();
    TcpClient client(ipc_path);
    client.send(R"(["list", "push"])");
    EXPECT_EQ(client.receive_until("pushed\n"), "[1,2]\npushed\n");
    client.send(R"(["fail"])");
    EXPECT_EQ(client.receive_all(), "[1,2");
}

TEST_F(StreamedResponses, a_client_that_stops_reading_is_disconnected) {
    serve({.stall_timeout_ms = 50}, 50);
    TcpClient over_http(http->port());
    over_http.send(get("endless"));
    expect_abandoned();
    const TcpClient over_websocket = websocket_with("endless");
    expect_abandoned();
    TcpClient over_ipc(ipc_path);
    over_ipc.send(R"(["endless"])");
    expect_abandoned();
}

TEST_F(StreamedResponses, a_client_that_disconnects_frees_the_stream) {
    serve({.stall_timeout_ms = 600'000}, 600'000);
    const auto read_a_little_and_close = [&](TcpClient client) {
        EXPECT_TRUE(client.receive_until("xxx").contains("xxx"));
    };
    TcpClient over_http(http->port());
    over_http.send(get("endless"));
    read_a_little_and_close(std::move(over_http));
    expect_abandoned();
    read_a_little_and_close(websocket_with("endless"));
    expect_abandoned();
    TcpClient over_ipc(ipc_path);
    over_ipc.send(R"(["endless"])");
    read_a_little_and_close(std::move(over_ipc));
    expect_abandoned();
}

TEST_F(StreamedResponses, unread_notifications_of_all_connections_share_a_limit) {
    const MessageLimits limits{.pushed_total = MemoryBudget(size_t{8} << 20)};
    std::promise<std::shared_ptr<MessagePeer>> asked;
    ipc = IpcServer::start({.path = ipc_path, .messages = limits},
                           [&](const std::shared_ptr<MessagePeer>& peer, const std::string&,
                               const MessageRespond&) { asked.set_value(peer); })
              .value();
    TcpClient client(ipc_path);
    client.send("[]");
    auto peer = asked.get_future().get();
    const auto message = std::make_shared<const std::string>(size_t{1} << 20, 'x');
    size_t accepted = 0;
    while (peer->push(message)) {
        ++accepted;
    }
    EXPECT_GE(accepted, 8U);
    EXPECT_LT(accepted, 32U) << "the limit of one connection is 64 MiB";
    EXPECT_TRUE(client.closed_by_server());
}

}  // namespace
}  // namespace otento::net
