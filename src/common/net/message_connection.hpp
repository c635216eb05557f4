// The logic shared by WebSocket and IPC connections: it tracks requests in flight, writes responses
// in completion order, and enforces the limits. It includes Asio, so it is private to net.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/message_peer.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace otento::net {

class MessageConnection : public Connection,
                          public std::enable_shared_from_this<MessageConnection> {
  public:
    /// Creates a connection that runs on the thread of `io`. The owner of `io` must also own
    /// `limits` and `handler`, so that they live equally long.
    MessageConnection(std::weak_ptr<boost::asio::io_context> io, const MessageLimits& limits,
                      const MessageHandler& handler, Credentials credentials = {});
    ~MessageConnection() override;

    void finish() final;
    void close() final;
    /// Returns 0. The connection never counts as idle, because its client may be waiting for
    /// notifications.
    [[nodiscard]] uint64_t idle_ms(uint64_t /*now_ms*/) const noexcept final { return 0; }

  protected:
    /// Passes a received message to the handler.
    void take(std::string message);
    [[nodiscard]] bool may_take() const noexcept;
    /// Continues with the queued output. A subclass calls this when the write begun by
    /// transmit() is complete.
    void written();

    /// Starts reading the next message if may_take() is true and no read is in progress.
    virtual void receive() = 0;
    /// Starts writing a part of a message to the client; `last` is true for its final part. The
    /// implementation must call written() when the write is complete, but never from within this
    /// call.
    virtual void transmit(std::string_view part, bool last) = 0;
    /// Closes the underlying stream, which makes pending operations fail. It is called once.
    virtual void close_stream() = 0;
    /// Performs the protocol's closing handshake, if any, and then calls close(). This runs during
    /// a graceful shutdown of the connection, once all responses are written.
    virtual void leave() { close(); }

  private:
    class Peer;
    struct Exchange;
    struct Output {
        std::shared_ptr<const std::string> text;
        bool pushed = false;
        /// True if the message began with a stream or a reservation. It is written in parts, so
        /// that the connection can tell a slow client from a stalled one.
        bool large = false;
        size_t transmitted = 0;  ///< Number of bytes of `text` that were passed to transmit().
        std::shared_ptr<ResponseStream> rest = {};
        ReservationPtr reservation = {};
    };

    void on_response(size_t request_bytes, MessageResponse response);
    void enqueue(Output output);
    void transmit_next();
    void request_chunk();
    void on_chunk(Chunk chunk);
    void watch_for_stall();
    void leave_if_done();

    const std::weak_ptr<boost::asio::io_context> io_;
    const MessageLimits& limits_;
    const MessageHandler& handler_;
    const Credentials credentials_;
    /// The thread-safe handle through which other threads send messages to this client. Null until
    /// the client's first message arrives.
    std::shared_ptr<Peer> peer_;
    std::deque<Output> output_;  ///< Messages waiting to be sent. The first one is being written.
    size_t output_bytes_ = 0;
    size_t large_outputs_ = 0;
    uint64_t progress_ = 0;  ///< Counts completed writes and received chunks.
    std::optional<boost::asio::steady_timer> stall_timer_;
    bool watches_for_stall_ = false;
    bool awaits_chunk_ = false;
    size_t in_flight_ = 0;
    size_t in_flight_bytes_ = 0;
    bool input_over_ = false;
    bool leaving_ = false;
    bool closed_ = false;
};

}  // namespace otento::net
