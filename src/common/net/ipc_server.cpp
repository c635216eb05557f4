#include <common/net/ipc_server.hpp>

#include <common/base/logger.hpp>
#include <common/net/acceptor.hpp>
#include <common/net/json_framer.hpp>
#include <common/net/loop.hpp>
#include <common/net/message_connection.hpp>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <set>
#include <thread>
#include <utility>

namespace otento::net {
namespace {

namespace asio = boost::asio;
using asio::local::stream_protocol;
using boost::system::error_code;

struct Core;

// One client.
class IpcConnection final : public MessageConnection {
  public:
    IpcConnection(Core& core, stream_protocol::socket socket);

    void start();

  private:
    void receive() override;
    void on_readable();
    void transmit(std::string_view part, bool last) override;
    void close_stream() override;
    [[nodiscard]] std::shared_ptr<IpcConnection> self() {
        return std::static_pointer_cast<IpcConnection>(shared_from_this());
    }

    Core& core_;
    stream_protocol::socket socket_;
    JsonFramer framer_;
    bool receiving_ = false;
    bool client_closed_ = false;
};

// What the thread, its connections and answers to come share.
struct Core : std::enable_shared_from_this<Core> {
    Core(IpcOptions given, MessageHandler function)
        : options(std::move(given)), handler(std::move(function)) {}

    const IpcOptions options;
    const MessageHandler handler;
    asio::io_context io{1};
    stream_protocol::acceptor acceptor{io};
    asio::steady_timer retry_timer{io};
    std::set<std::shared_ptr<IpcConnection>> connections;
    std::atomic<size_t> connection_count = 0;
    std::array<char, 64u << 10> read_buffer;  // Shared: idle connections hold no memory.
    bool finishing = false;

    void accept() {
        acceptor.async_accept([this](const error_code& ec, stream_protocol::socket socket) {
            on_accepted(ec, std::move(socket));
        });
    }

    void on_accepted(const error_code& ec, stream_protocol::socket socket) {
        if (ec == asio::error::operation_aborted || finishing) {
            return;
        }
        if (is_shortage(ec)) {
            logger::warn("net",
                         "IPC accept failed for lack of file descriptors or memory; the server "
                         "will retry error={}",
                         ec.message());
            retry_timer.expires_after(ACCEPT_RETRY);
            retry_timer.async_wait([this](const error_code& stopped) {
                if (!stopped) {
                    accept();
                }
            });
            return;
        }
        if (!ec && connections.size() < options.connections_max) {
            const auto connection = std::make_shared<IpcConnection>(*this, std::move(socket));
            connections.insert(connection);
            connection_count.store(connections.size());
            connection->start();
        } else if (!ec) {
            logger::warn("net", "IPC connection refused: limit of {} connections reached",
                         options.connections_max);
        }
        accept();
    }

    void forget(const std::shared_ptr<IpcConnection>& connection) {
        connections.erase(connection);
        connection_count.store(connections.size());
    }
};

IpcConnection::IpcConnection(Core& core, stream_protocol::socket socket)
    : MessageConnection(std::shared_ptr<asio::io_context>(core.shared_from_this(), &core.io),
                        core.options.messages, core.handler),
      core_(core),
      socket_(std::move(socket)),
      framer_(core.options.messages.message_bytes_max) {}

void IpcConnection::start() {
    error_code ec;
    socket_.non_blocking(true, ec);
    receive();
}

void IpcConnection::receive() {
    while (may_take()) {
        auto message = framer_.next();
        if (!message) {
            logger::warn("net", "IPC connection closed: {}", to_string(message.error()));
            close();
            return;
        }
        if (!*message) {
            break;
        }
        take(*std::move(*message));
    }
    if (receiving_ || !may_take()) {
        return;
    }
    if (client_closed_) {
        finish();
        return;
    }
    receiving_ = true;
    socket_.async_wait(stream_protocol::socket::wait_read, [self = self()](const error_code& ec) {
        self->receiving_ = false;
        if (ec) {
            self->close();
        } else {
            self->on_readable();
        }
    });
}

void IpcConnection::on_readable() {
    error_code ec;
    const size_t size = socket_.read_some(asio::buffer(core_.read_buffer), ec);
    if (ec == asio::error::eof) {
        client_closed_ = true;
        framer_.feed("\n");  // Ends what only white space would end.
    } else if (ec && ec != asio::error::would_block && ec != asio::error::interrupted) {
        close();
        return;
    } else {
        framer_.feed({core_.read_buffer.data(), size});
    }
    receive();
}

void IpcConnection::transmit(std::string_view part, bool last) {
    static constexpr char END[] = {'\n'};
    asio::async_write(
        socket_,
        std::array{asio::buffer(part.data(), part.size()), asio::buffer(END, last ? 1 : 0)},
        [self = self()](const error_code& ec, size_t /*size*/) {
            if (ec) {
                self->close();
            } else {
                self->written();
            }
        });
}

void IpcConnection::close_stream() {
    error_code ec;
    socket_.close(ec);
    core_.forget(self());
}

// --- Opening the socket

IpcError ipc_error(int number) noexcept {
    switch (number) {
        case EADDRINUSE:
            return IpcError::in_use;
        case EACCES:
        case EPERM:
        case EROFS:
            return IpcError::permission_denied;
        default:
            return IpcError::other;
    }
}

// Removes what a process that is gone has left.
Result<void, IpcError> remove_stale(const std::string& path) {
    struct stat info{};
    if (lstat(path.c_str(), &info) != 0) {
        return {};
    }
    if (!S_ISSOCK(info.st_mode)) {
        return Err(IpcError::not_a_socket);
    }
    asio::io_context io;
    stream_protocol::socket probe(io);
    error_code ec;
    probe.connect(stream_protocol::endpoint(path), ec);
    if (ec != asio::error::connection_refused) {
        return Err(ec == asio::error::access_denied ? IpcError::permission_denied
                                                    : IpcError::in_use);
    }
    if (unlink(path.c_str()) != 0) {
        return Err(ipc_error(errno));
    }
    return {};
}

Result<void, IpcError> open(stream_protocol::acceptor& acceptor, const std::string& path) {
    if (path.empty() || path.size() >= sizeof(sockaddr_un::sun_path)) {
        return Err(IpcError::path_too_long);
    }
    TRY_VOID(remove_stale(path));
    error_code ec;
    const stream_protocol::endpoint endpoint(path);
    acceptor.open(endpoint.protocol(), ec);
    if (!ec) {
        acceptor.bind(endpoint, ec);
    }
    if (ec) {
        return Err(ipc_error(ec.value()));
    }
    // Nobody can connect before listen(), so there is no moment at which others could.
    if (chmod(path.c_str(), S_IRUSR | S_IWUSR) != 0) {
        return Err(ipc_error(errno));
    }
    acceptor.listen(stream_protocol::acceptor::max_listen_connections, ec);
    if (ec) {
        return Err(ipc_error(ec.value()));
    }
    return {};
}

class IpcServerImpl final : public IpcServer {
  public:
    explicit IpcServerImpl(std::shared_ptr<Core> core) : core_(std::move(core)) {
        core_->accept();
        thread_ = std::thread([this] { run(); });
    }
    IpcServerImpl(const IpcServerImpl&) = delete;
    IpcServerImpl& operator=(const IpcServerImpl&) = delete;
    ~IpcServerImpl() override { stop(0); }

    void stop(uint32_t grace_ms) override {
        if (!thread_.joinable()) {
            return;
        }
        // Once the acceptor is closed, another process may put its own socket at this path.
        unlink(core_->options.path.c_str());
        asio::post(core_->io, [this] {
            core_->finishing = true;
            error_code ec;
            core_->acceptor.close(ec);
            core_->retry_timer.cancel();
            const auto all = core_->connections;
            for (const auto& connection : all) {
                connection->finish();
            }
            finished_.store(true);
        });
        const uint64_t end_ms = monotonic_ms() + grace_ms;
        while ((!finished_.load() || core_->connection_count.load() != 0) &&
               monotonic_ms() < end_ms) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        }
        core_->io.stop();
        thread_.join();
        const auto all = core_->connections;
        for (const auto& connection : all) {
            connection->close();
        }
        error_code ec;
        core_->acceptor.close(ec);
        // Closes a connection that was accepted and not served yet. An answer that is owed keeps
        // the queue alive, and its client would wait for ever.
        core_->finishing = true;
        core_->io.restart();
        try {
            core_->io.poll();
        } catch (const std::exception& error) {
            logger::error("net", "an IPC operation was aborted by an unexpected exception error={}",
                          error.what());
        }
    }

  private:
    void run() {
        const auto work = asio::make_work_guard(core_->io);
        while (!core_->io.stopped()) {
            try {
                core_->io.run();
            } catch (const std::exception& error) {
                // Out of memory, most likely; the connection at hand is lost.
                logger::error("net",
                              "an IPC operation was aborted by an unexpected exception error={}",
                              error.what());
            }
        }
    }

    std::shared_ptr<Core> core_;
    std::atomic<bool> finished_ = false;
    std::thread thread_;
};

}  // namespace

std::string_view to_string(IpcError error) noexcept {
    switch (error) {
        case IpcError::path_too_long:
            return "the IPC socket's path is longer than 107 bytes";
        case IpcError::in_use:
            return "another process is already listening on the IPC socket";
        case IpcError::not_a_socket:
            return "the IPC path exists and is not a socket";
        case IpcError::permission_denied:
            return "permission denied";
        case IpcError::other:
            return "listening failed";
    }
    return "unknown";
}

Result<std::unique_ptr<IpcServer>, IpcError> IpcServer::start(IpcOptions options,
                                                              MessageHandler handler) {
    auto core = std::make_shared<Core>(std::move(options), std::move(handler));
    TRY_VOID(open(core->acceptor, core->options.path));
    return std::unique_ptr<IpcServer>(std::make_unique<IpcServerImpl>(std::move(core)));
}

}  // namespace otento::net
