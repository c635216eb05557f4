// One HTTP connection: reads and parses requests, keeps their answers in order, writes them in
// batches. Private to net: includes Asio. Everything here runs on the worker thread that owns the
// connection.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/http.hpp>
#include <common/net/http_parser.hpp>

#include <boost/beast/core/basic_stream.hpp>

#include <array>
#include <chrono>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::net {

class HttpConnection;

/// A socket that closes when an operation has run out of its time.
using TimedStream = boost::beast::basic_stream<TcpSocket::protocol_type, TcpSocket::executor_type>;

/// What a connection needs of the thread that owns it.
struct HttpConnectionContext {
    const HttpOptions* options = nullptr;
    const HttpHandler* handler = nullptr;
    /// Builds the answering function for request `slot`; callable from any thread.
    std::function<HttpRespond(const std::shared_ptr<HttpConnection>& connection, uint64_t slot)>
        make_respond;
    /// Builds the function that passes a chunk to the connection. Any thread may call the result.
    std::function<DeliverChunk(const std::shared_ptr<HttpConnection>& connection)> make_deliver;
    /// The connection is over: forget it.
    std::function<void(uint64_t id)> on_closed;
    /// Goes on as a WebSocket, in the place of the connection with that id. Empty: there are none.
    std::function<void(uint64_t id, TcpSocket socket, const ParsedRequest& request)> open_websocket;
    std::function<bool()> has_room_for_websocket;
    /// Receive buffer for large requests, shared by the connections of a thread.
    std::array<char, 64u << 10> read_buffer;
};

/// Either receives or answers: what a client sends ahead of its answers waits in the socket.
class HttpConnection final : public Connection,
                             public std::enable_shared_from_this<HttpConnection> {
  public:
    /// @param remote  Address of the client.
    HttpConnection(uint64_t id, TimedStream stream, std::string remote,
                   HttpConnectionContext& context);

    void start();
    /// The handler's answer to request `slot`; ignored when the connection is gone or the slot is
    /// answered.
    void answer(uint64_t slot, HttpResponse response);
    /// Continues the streamed response with the chunk that the connection has requested.
    void on_chunk(Chunk chunk);

    void finish() override;
    void close() override;
    [[nodiscard]] uint64_t idle_ms(uint64_t now_ms) const noexcept override;

  private:
    // A request in flight. Answers leave in the order of the requests (RFC 9112 9.3.2).
    struct Slot {
        bool ready = false;
        bool keep_alive = false;
        bool http_1_0 = false;
        bool omit_body = false;  // HEAD
        size_t request_bytes = 0;
        std::string cors_headers = {};
        std::string head = {};
        std::string body = {};  // Of a streamed response, the chunk that is next to be written.
        bool streamed = false;
        std::shared_ptr<ResponseStream> rest = {};  // Null once the last chunk has arrived.
        ReservationPtr reservation = {};
    };

    void receive();
    void on_received(const boost::system::error_code& ec, size_t size);
    void consume(std::string_view bytes);
    void dispatch(ParsedRequest parsed);
    // Answers without the handler: refusals and preflights. True if the request was answered.
    bool answer_by_policy(const ParsedRequest& parsed, uint64_t slot);
    void upgrade(const ParsedRequest& parsed, bool more_has_come);
    /// Why it is not served, or nothing.
    [[nodiscard]] std::string refusal_of(const ParsedRequest& parsed) const;
    void reject(HttpResponse refusal);
    void flush();
    void take_ready_slots();
    void append_body(Slot& slot);
    void request_chunk();
    void reset_on_close(bool enabled);
    void append_output(std::string&& piece);
    // Writes what the socket takes. False if the connection is over.
    bool write_some();
    void wait_writable(boost::asio::const_buffer next);
    void drop_written(size_t written);
    void linger();
    [[nodiscard]] bool may_take_requests() const noexcept;

    const uint64_t id_;
    TimedStream stream_;
    const std::shared_ptr<TcpClientEnd> client_;
    HttpConnectionContext& context_;
    HttpParser parser_;
    std::string remote_;
    std::array<char, 4u << 10> input_;
    std::string pending_;  // Received, not yet consumed by the parser.
    std::deque<Slot> slots_;
    uint64_t first_slot_ = 0;  // Number of slots_.front().
    size_t request_bytes_ = 0;
    std::deque<std::string> output_;
    size_t output_offset_ = 0;  // Written part of output_.front().
    size_t output_bytes_ = 0;
    std::vector<ReservationPtr> reservations_;  // Of the responses in `output_`.
    bool awaits_chunk_ = false;
    bool resets_on_close_ = false;
    bool writing_ = false;  // Waits for the client to take its answers.
    bool consuming_ = false;
    bool held_back_ = false;   // Requests in `pending_` wait for room.
    bool input_over_ = false;  // The client sends no more, or we take no more.
    bool client_closed_ = false;
    bool lingering_ = false;
    bool closed_ = false;
    uint64_t active_ms_ = 0;  // When the connection last did something.
    std::chrono::steady_clock::time_point request_deadline_;  // Of the request being received.
    std::optional<std::chrono::steady_clock::time_point> write_deadline_;  // While output waits.
};

}  // namespace otento::net
