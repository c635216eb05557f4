// Threads and sockets of the HTTP server. One acceptor hands connections to the worker with the
// fewest; every connection then lives on its worker's io_context alone. One acceptor rather than
// SO_REUSEPORT: the load is even with few clients, and a port that another process holds is an
// error and not silently shared.
#include <common/net/acceptor.hpp>
#include <common/net/http.hpp>
#include <common/net/http_connection.hpp>
#include <common/net/loop.hpp>
#include <common/net/mailbox.hpp>
#include <common/net/tls_relay.hpp>
#include <common/net/websocket_connection.hpp>

#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <atomic>
#include <bit>
#include <chrono>
#include <exception>
#include <optional>
#include <thread>
#include <unordered_map>

namespace otento::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

// With all connections taken, one that was silent for this long makes room for a new one.
constexpr uint64_t EVICT_IDLE_MS = 1'000;
class Worker;
// They live and die together, the first one first: what waits to be accepted in its io_context
// holds sockets of the others'. An answer that is still owed keeps all of them.
using Workers = std::vector<std::unique_ptr<Worker>>;

// A thread with its io_context and its connections.
class Worker {
  public:
    Worker(const HttpOptions& options, HttpHandler handler, MessageHandler messages,
           std::weak_ptr<Workers> all)
        : options_(options),
          handler_(std::move(handler)),
          messages_(std::move(messages)),
          all_(std::move(all)),
          io_(1) {
        // Asio opens an io_context's file descriptors at its first use, and throws if none is left.
        // That must fail the start: inside the accept handler it would end accepting for good.
        const asio::steady_timer first_use(io_);
        context_.options = &options_;
        context_.handler = &handler_;
        context_.on_closed = [this](uint64_t id) { forget(id); };
        context_.make_respond = [this](const std::shared_ptr<HttpConnection>& connection,
                                       uint64_t slot) { return make_respond(connection, slot); };
        context_.make_deliver = [this](const std::shared_ptr<HttpConnection>& connection) {
            return make_deliver(connection);
        };
        if (messages_) {
            context_.has_room_for_websocket = [this] { return has_room_for_websocket(); };
            context_.open_websocket = [this](uint64_t id, TcpSocket socket,
                                             const ParsedRequest& request) {
                open_websocket(id, std::move(socket), request);
            };
        }
    }
    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;
    ~Worker() { ASSERT(!thread_.joinable()); }

    void start() {
        thread_ = std::thread([this] { run(); });
    }

    // Stops the thread, whatever is in flight.
    void stop() {
        io_.stop();
        if (thread_.joinable()) {
            thread_.join();
        }
        for (const auto& connection : snapshot()) {
            connection->close();
        }
        // Refuses connections that were on their way to us. Left in the queue, which an answer that
        // is owed keeps alive, they would stay open and their clients wait for ever.
        finishing_ = true;
        io_.restart();
        try {
            io_.poll();
        } catch (const std::exception& error) {
            logger::error("net",
                          "an HTTP operation was aborted by an unexpected exception error={}",
                          error.what());
        }
        connection_count_ = 0;
    }

    // Any thread: lets the connections finish what is in flight.
    void finish() {
        asio::post(io_, [this] {
            finishing_ = true;
            for (const auto& connection : snapshot()) {
                connection->finish();
            }
        });
    }

    // Any thread. `evict`: the server is full, so an idle connection must go or this one is
    // refused.
    void adopt(TcpSocket socket, bool evict) {
        connection_count_.fetch_add(1, std::memory_order_relaxed);
        asio::post(io_, [this, evict, moved = std::move(socket)]() mutable {
            adopt_here(std::move(moved), evict);
        });
    }

    [[nodiscard]] size_t connection_count() const noexcept {
        return connection_count_.load(std::memory_order_acquire);
    }
    [[nodiscard]] asio::io_context& io() noexcept { return io_; }

    // Any thread.
    void answer(std::weak_ptr<HttpConnection> to, uint64_t slot, HttpResponse response) {
        const auto answer_here = [to = std::move(to), slot](HttpResponse given) {
            if (const auto connection = to.lock()) {
                connection->answer(slot, std::move(given));
            }
        };
        if (std::this_thread::get_id() == thread_id_.load(std::memory_order_acquire)) {
            answer_here(std::move(response));
            moderation_.note(0, monotonic_ms());
            return;
        }
        answers_.post([this, answer_here, response = std::move(response)]() mutable {
            answer_here(std::move(response));
            moderation_.note(1, monotonic_ms());
        });
    }

  private:
    // The duty to answer one request. Whoever drops it unanswered has answered 500.
    struct Exchange {
        std::shared_ptr<Worker> worker;
        std::weak_ptr<HttpConnection> connection;
        uint64_t slot;
        std::atomic<bool> answered = false;

        Exchange(std::shared_ptr<Worker> owner, std::weak_ptr<HttpConnection> to, uint64_t number)
            : worker(std::move(owner)), connection(std::move(to)), slot(number) {}
        Exchange(const Exchange&) = delete;
        Exchange& operator=(const Exchange&) = delete;
        ~Exchange() {
            respond({.status = 500,
                     .content_type = "text/plain; charset=utf-8",
                     .body = "internal error\n"});
        }
        void respond(HttpResponse response) {
            if (!answered.exchange(true)) {
                worker->answer(connection, slot, std::move(response));
            }
        }
    };

    void run() {
        thread_id_.store(std::this_thread::get_id(), std::memory_order_release);
        const auto work = asio::make_work_guard(io_);
        while (!io_.stopped()) {
            try {
                io_.run();
            } catch (const std::exception& error) {
                // Out of memory, most likely; the connection at hand is lost and the server goes
                // on.
                logger::error("net",
                              "an HTTP operation was aborted by an unexpected exception error={}",
                              error.what());
            }
        }
    }

    HttpRespond make_respond(const std::shared_ptr<HttpConnection>& connection, uint64_t slot) {
        auto exchange = std::make_shared<Exchange>(std::shared_ptr<Worker>(all_.lock(), this),
                                                   connection, slot);
        return [exchange](HttpResponse response) { exchange->respond(std::move(response)); };
    }

    /// The chunk always passes through the mailbox, so that a stream that delivers at once does not
    /// keep this thread from its other connections.
    DeliverChunk make_deliver(const std::weak_ptr<HttpConnection>& to) {
        return [worker = std::shared_ptr<Worker>(all_.lock(), this), to](Chunk chunk) {
            worker->answers_.post([to, moved = std::move(chunk)]() mutable {
                if (const auto connection = to.lock()) {
                    connection->on_chunk(std::move(moved));
                }
            });
        };
    }

    void forget(uint64_t id) {
        if (connections_.erase(id) != 0) {
            connection_count_.fetch_sub(1, std::memory_order_release);
        }
    }

    void adopt_here(TcpSocket socket, bool evict) {
        if (finishing_ || (evict && !evict_idle())) {
            connection_count_.fetch_sub(1, std::memory_order_release);
            if (!finishing_ && std::has_single_bit(++refused_)) {
                logger::warn("net", "HTTP connections refused: connection limit reached count={}",
                             refused_);
            }
            return;
        }
        error_code gone;
        const auto client = socket.remote_endpoint(gone);
        auto plain = gone ? std::nullopt : terminate_tls(std::move(socket));
        if (!plain) {
            connection_count_.fetch_sub(1, std::memory_order_relaxed);
            return;
        }
        const uint64_t id = next_id_++;
        const auto connection = std::make_shared<HttpConnection>(
            id, TimedStream(*std::move(plain)), client.address().to_string(), context_);
        connections_.emplace(id, connection);
        connection->start();
    }

    std::optional<TcpSocket> terminate_tls(TcpSocket socket) const {
        return options_.tls_terminator ? relay_tls(*options_.tls_terminator, std::move(socket))
                                       : std::optional(std::move(socket));
    }

    /// Half of the places are left to those who come and go, such as probes: a WebSocket stays.
    bool has_room_for_websocket() const {
        size_t open = 0;
        const auto workers = all_.lock();
        for (const auto& worker : *workers) {
            open += worker->websocket_count_.load(std::memory_order_relaxed);
        }
        return open < (options_.connections_max + 1) / 2;
    }

    void open_websocket(uint64_t id, TcpSocket socket, const ParsedRequest& request) {
        websocket_count_.fetch_add(1, std::memory_order_relaxed);
        connections_[id] =
            accept_websocket(std::move(socket), request,
                             {.io = std::shared_ptr<asio::io_context>(all_.lock(), &io_),
                              .options = &options_,
                              .handler = &messages_,
                              .on_closed = [this, id] {
                                  websocket_count_.fetch_sub(1, std::memory_order_relaxed);
                                  forget(id);
                              }});
    }

    bool evict_idle() {
        const uint64_t now_ms = monotonic_ms();
        std::shared_ptr<Connection> oldest;
        for (const auto& [id, connection] : connections_) {
            if (!oldest || connection->idle_ms(now_ms) > oldest->idle_ms(now_ms)) {
                oldest = connection;
            }
        }
        if (!oldest || oldest->idle_ms(now_ms) < EVICT_IDLE_MS) {
            return false;
        }
        oldest->close();
        return true;
    }

    std::vector<std::shared_ptr<Connection>> snapshot() const {
        std::vector<std::shared_ptr<Connection>> out;
        out.reserve(connections_.size());
        for (const auto& [id, connection] : connections_) {
            out.push_back(connection);
        }
        return out;
    }

    const HttpOptions options_;
    const HttpHandler handler_;
    const MessageHandler messages_;
    const std::weak_ptr<Workers> all_;
    HttpConnectionContext context_;
    asio::io_context io_;
    Mailbox answers_{io_};
    WakeupModeration moderation_;  // By the answers that other threads bring.
    std::unordered_map<uint64_t, std::shared_ptr<Connection>> connections_;
    std::atomic<size_t> connection_count_ = 0;
    std::atomic<size_t> websocket_count_ = 0;
    uint64_t refused_ = 0;
    uint64_t next_id_ = 1;
    bool finishing_ = false;
    std::atomic<std::thread::id> thread_id_{};
    std::thread thread_;
};

class HttpServerImpl final : public HttpServer {
  public:
    HttpServerImpl(HttpOptions options, const HttpHandler& handler, const MessageHandler& messages)
        : options_(std::move(options)) {
        for (unsigned i = 0; i < std::max(1u, options_.threads); ++i) {
            workers_->push_back(std::make_unique<Worker>(options_, handler, messages, workers_));
        }
    }
    HttpServerImpl(const HttpServerImpl&) = delete;
    HttpServerImpl& operator=(const HttpServerImpl&) = delete;
    ~HttpServerImpl() override { stop(0); }

    Result<void, ListenError> listen() {
        TRY(acceptors_, open_acceptors(workers_->front()->io(), options_.host, options_.port));
        port_ = port_of(acceptors_);
        return {};
    }

    void run() {
        for (Acceptor& acceptor : acceptors_) {
            accept(acceptor);
        }
        for (const auto& worker : *workers_) {
            worker->start();
        }
    }

    [[nodiscard]] uint16_t port() const override { return port_; }

    void stop(uint32_t grace_ms) override {
        if (stopped_.exchange(true)) {
            return;
        }
        asio::post(workers_->front()->io(), [this] {
            for (Acceptor& acceptor : acceptors_) {
                error_code ec;
                acceptor.socket.close(ec);
                acceptor.pause.cancel();
            }
        });
        for (const auto& worker : *workers_) {
            worker->finish();
        }
        const uint64_t end_ms = monotonic_ms() + grace_ms;
        while (connection_count() != 0 && monotonic_ms() < end_ms) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
        for (const auto& worker : *workers_) {
            worker->stop();
        }
        acceptors_.clear();
    }

  private:
    // The socket belongs to the chosen worker's io_context from the start.
    void accept(Acceptor& acceptor) {
        Worker* const worker = std::ranges::min_element(*workers_, {}, [](const auto& candidate) {
                                   return candidate->connection_count();
                               })->get();
        acceptor.socket.async_accept(
            worker->io(), [this, &acceptor, worker](const error_code& ec, TcpSocket socket) {
                on_accepted(ec, acceptor, worker, std::move(socket));
            });
    }

    void on_accepted(const error_code& ec, Acceptor& acceptor, Worker* worker, TcpSocket socket) {
        if (ec == asio::error::operation_aborted || stopped_.load()) {
            return;
        }
        if (is_shortage(ec)) {
            // Out of file descriptors: wait for some to be closed instead of spinning.
            logger::warn("net",
                         "HTTP accept failed for lack of file descriptors or memory; the server "
                         "will retry error={}",
                         ec.message());
            acceptor.pause.expires_after(ACCEPT_RETRY);
            acceptor.pause.async_wait([this, &acceptor](const error_code& stopped) {
                if (!stopped) {
                    accept(acceptor);
                }
            });
            return;
        }
        if (!ec) {
            worker->adopt(std::move(socket), connection_count() >= options_.connections_max);
        }
        accept(acceptor);
    }

    [[nodiscard]] size_t connection_count() const {
        size_t sum = 0;
        for (const auto& worker : *workers_) {
            sum += worker->connection_count();
        }
        return sum;
    }

    const HttpOptions options_;
    const std::shared_ptr<Workers> workers_ = std::make_shared<Workers>();
    std::vector<Acceptor> acceptors_;  // All of the first worker's thread.
    uint16_t port_ = 0;
    std::atomic<bool> stopped_ = false;
};

}  // namespace

Result<std::unique_ptr<HttpServer>, ListenError> HttpServer::start(HttpOptions options,
                                                                   HttpHandler handler,
                                                                   MessageHandler messages) {
    auto server = std::make_unique<HttpServerImpl>(std::move(options), handler, messages);
    TRY_VOID(server->listen());
    server->run();
    return std::unique_ptr<HttpServer>(std::move(server));
}

}  // namespace otento::net
