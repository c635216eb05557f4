#include <common/net/message_connection.hpp>

#include <common/base/logger.hpp>

#include <boost/asio/post.hpp>

#include <atomic>
#include <exception>
#include <utility>

namespace otento::net {

namespace asio = boost::asio;

/// A thread-safe handle through which other threads send messages to a WebSocket or IPC client.
/// They must not hold the connection itself, because its socket is destroyed with the io_context,
/// which a subscriber or a late response may outlive.
class MessageConnection::Peer final : public MessagePeer {
  public:
    Peer(std::weak_ptr<asio::io_context> io, std::weak_ptr<MessageConnection> connection,
         const MessageLimits& limits, Credentials credentials)
        : io_(std::move(io)),
          connection_(std::move(connection)),
          limits_(limits),
          credentials_(std::move(credentials)) {}

    bool push(std::shared_ptr<const std::string> message) override {
        if (closed_) {
            return false;
        }
        const size_t size = message->size();
        const size_t count = count_.fetch_add(1) + 1;
        const size_t bytes = bytes_.fetch_add(size) + size;
        if (count > limits_.pushed_max || bytes > limits_.pushed_bytes_max) {
            if (!closed_.exchange(true)) {
                logger::warn("net",
                             "connection closed: the client has left {} notifications unread",
                             count - 1);
                post([](MessageConnection& connection) { connection.close(); });
            }
            return false;
        }
        post([text = std::move(message)](MessageConnection& connection) mutable {
            connection.enqueue({.text = std::move(text), .pushed = true});
        });
        return true;
    }

    [[nodiscard]] bool gone() const noexcept override { return closed_; }
    [[nodiscard]] Credentials credentials() const override { return credentials_; }

    /// Runs `task` on the connection's thread, unless the connection has closed by then.
    template <typename Task>
    void post(Task task) const {
        if (const auto io = io_.lock()) {
            asio::post(*io, [weak = connection_, moved = std::move(task)]() mutable {
                if (const auto connection = weak.lock(); connection && !connection->closed_) {
                    moved(*connection);
                }
            });
        }
    }

    void arrived(size_t size) noexcept {
        count_.fetch_sub(1);
        bytes_.fetch_sub(size);
    }
    void close() noexcept { closed_ = true; }

  private:
    const std::weak_ptr<asio::io_context> io_;
    const std::weak_ptr<MessageConnection> connection_;
    const MessageLimits limits_;
    const Credentials credentials_;
    /// Number of notifications that are queued for the client but not yet written to the socket.
    std::atomic<size_t> count_ = 0;
    std::atomic<size_t> bytes_ = 0;
    std::atomic<bool> closed_ = false;
};

/// Tracks one client request until its handler responds. Destroying the tracker without a response
/// sends nothing, but the request stops counting toward the limit of concurrent requests.
struct MessageConnection::Exchange {
    Exchange(std::shared_ptr<Peer> to, size_t bytes) : peer(std::move(to)), request_bytes(bytes) {}
    Exchange(const Exchange&) = delete;
    Exchange& operator=(const Exchange&) = delete;
    ~Exchange() { respond({}); }

    void respond(std::string text) {
        if (!responded.exchange(true)) {
            peer->post([bytes = request_bytes,
                        moved = std::move(text)](MessageConnection& connection) mutable {
                connection.on_response(bytes, std::move(moved));
            });
        }
    }

    const std::shared_ptr<Peer> peer;
    const size_t request_bytes;
    std::atomic<bool> responded = false;
};

MessageConnection::MessageConnection(std::weak_ptr<asio::io_context> io,
                                     const MessageLimits& limits, const MessageHandler& handler,
                                     Credentials credentials)
    : io_(std::move(io)),
      limits_(limits),
      handler_(handler),
      credentials_(std::move(credentials)) {}

MessageConnection::~MessageConnection() = default;

bool MessageConnection::may_take() const noexcept {
    return !closed_ && !input_over_ && in_flight_ < limits_.in_flight_max &&
           in_flight_bytes_ <= limits_.message_bytes_max &&
           output_bytes_ < limits_.output_bytes_soft_max;
}

void MessageConnection::take(std::string message) {
    if (!peer_) {
        peer_ = std::make_shared<Peer>(io_, weak_from_this(), limits_, credentials_);
    }
    ++in_flight_;
    in_flight_bytes_ += message.size();
    const auto exchange = std::make_shared<Exchange>(peer_, message.size());
    try {
        handler_(peer_, std::move(message),
                 [exchange](std::string text) { exchange->respond(std::move(text)); });
    } catch (const std::exception& error) {
        logger::error("net",
                      "cannot process a WebSocket or IPC client's message: the handler threw an "
                      "exception error={}",
                      error.what());
    }
}

void MessageConnection::on_response(size_t request_bytes, std::string text) {
    --in_flight_;
    in_flight_bytes_ -= request_bytes;
    if (!text.empty()) {
        enqueue({.text = std::make_shared<const std::string>(std::move(text))});
    }
    receive();
    leave_if_done();
}

void MessageConnection::enqueue(Output output) {
    output_bytes_ += output.text->size();
    output_.push_back(std::move(output));
    if (output_.size() == 1) {
        transmit(*output_.front().text);
    }
}

void MessageConnection::written() {
    const Output done = std::move(output_.front());
    output_.pop_front();
    output_bytes_ -= done.text->size();
    if (done.pushed) {
        peer_->arrived(done.text->size());
    }
    if (!output_.empty()) {
        transmit(*output_.front().text);
    }
    receive();
    leave_if_done();
}

void MessageConnection::finish() {
    input_over_ = true;
    leave_if_done();
}

void MessageConnection::leave_if_done() {
    if (input_over_ && in_flight_ == 0 && output_.empty() && !closed_ &&
        !std::exchange(leaving_, true)) {
        leave();
    }
}

void MessageConnection::close() {
    if (std::exchange(closed_, true)) {
        return;
    }
    if (peer_) {
        peer_->close();
    }
    close_stream();
}

}  // namespace otento::net
