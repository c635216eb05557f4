#include <common/net/message_connection.hpp>

#include <common/base/logger.hpp>

#include <boost/asio/post.hpp>

#include <atomic>
#include <chrono>
#include <exception>
#include <utility>

namespace otento::net {

namespace asio = boost::asio;

namespace {

/// Maximum size of one write of a large response.
constexpr size_t MESSAGE_PART_BYTES = size_t{256} << 10;

}  // namespace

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
    Peer(const Peer&) = delete;
    Peer& operator=(const Peer&) = delete;
    ~Peer() override { limits_.pushed_total.release(bytes_); }

    bool push(std::shared_ptr<const std::string> message) override {
        if (closed_) {
            return false;
        }
        const size_t size = message->size();
        const size_t count = count_.fetch_add(1) + 1;
        const size_t bytes = bytes_.fetch_add(size) + size;
        const size_t bytes_max = limits_.pushed_total.exhausted() && count > 1
                                     ? limits_.pushed_bytes_under_pressure_max
                                     : limits_.pushed_bytes_max;
        limits_.pushed_total.add(size);
        if (count > limits_.pushed_max || bytes > bytes_max) {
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
        limits_.pushed_total.release(size);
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

    void respond(MessageResponse response) {
        if (!responded.exchange(true)) {
            peer->post([bytes = request_bytes,
                        moved = std::move(response)](MessageConnection& connection) mutable {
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
                 [exchange](MessageResponse response) { exchange->respond(std::move(response)); });
    } catch (const std::exception& error) {
        logger::error("net",
                      "cannot process a WebSocket or IPC client's message: the handler threw an "
                      "exception error={}",
                      error.what());
    }
}

void MessageConnection::on_response(size_t request_bytes, MessageResponse response) {
    --in_flight_;
    in_flight_bytes_ -= request_bytes;
    if (!response.text.empty() || response.rest) {
        const bool large = response.rest || response.reservation;
        enqueue({.text = std::make_shared<const std::string>(std::move(response.text)),
                 .large = large,
                 .rest = std::move(response.rest),
                 .reservation = std::move(response.reservation)});
    }
    receive();
    leave_if_done();
}

void MessageConnection::enqueue(Output output) {
    output_bytes_ += output.text->size();
    if (output.large) {
        ++large_outputs_;
        watch_for_stall();
    }
    output_.push_back(std::move(output));
    if (output_.size() == 1) {
        transmit_next();
    }
}

void MessageConnection::transmit_next() {
    Output& output = output_.front();
    const std::string_view part =
        std::string_view(*output.text)
            .substr(output.transmitted, output.large ? MESSAGE_PART_BYTES : std::string_view::npos);
    output.transmitted += part.size();
    transmit(part, output.transmitted == output.text->size() && !output.rest);
}

void MessageConnection::written() {
    if (closed_) {
        return;
    }
    ++progress_;
    Output& output = output_.front();
    const size_t size = output.text->size();
    if (output.transmitted < size) {
        transmit_next();
        return;
    }
    output_bytes_ -= size;
    if (output.rest) {
        request_chunk();
    } else {
        if (output.pushed) {
            peer_->arrived(size);
        }
        large_outputs_ -= output.large ? 1 : 0;
        output_.pop_front();
        if (!output_.empty()) {
            transmit_next();
        }
    }
    receive();
    leave_if_done();
}

/// The streamed message stays first in the queue, so no other message can come between its chunks.
void MessageConnection::request_chunk() {
    Output& output = output_.front();
    output.text.reset();
    output.reservation.reset();
    awaits_chunk_ = true;
    output.rest->next([peer = peer_](Chunk chunk) {
        peer->post([moved = std::move(chunk)](MessageConnection& connection) mutable {
            connection.on_chunk(std::move(moved));
        });
    });
}

void MessageConnection::on_chunk(Chunk chunk) {
    if (!std::exchange(awaits_chunk_, false)) {
        return;
    }
    if (chunk.status == Chunk::Status::failed) {
        close();
        return;
    }
    ++progress_;
    Output& output = output_.front();
    output_bytes_ += chunk.text.size();
    output.text = std::make_shared<const std::string>(std::move(chunk.text));
    output.transmitted = 0;
    output.reservation = std::move(chunk.reservation);
    if (chunk.status == Chunk::Status::last) {
        output.rest.reset();
    }
    transmit_next();
}

/// Closes the connection if a large response waits and nothing is written for a full interval.
void MessageConnection::watch_for_stall() {
    const auto io = io_.lock();
    if (!io || std::exchange(watches_for_stall_, true)) {
        return;
    }
    stall_timer_.emplace(*io, std::chrono::milliseconds(limits_.stall_timeout_ms));
    stall_timer_->async_wait([weak = weak_from_this(),
                              before = progress_](const boost::system::error_code& ec) {
        const auto self = weak.lock();
        if (ec || !self || self->closed_) {
            return;
        }
        self->watches_for_stall_ = false;
        if (self->large_outputs_ == 0) {
            return;
        }
        if (self->progress_ != before || self->awaits_chunk_) {
            self->watch_for_stall();
            return;
        }
        logger::warn("net", "connection closed: the client has stopped reading a large response");
        self->close();
    });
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
    stall_timer_.reset();
    close_stream();
}

}  // namespace otento::net
