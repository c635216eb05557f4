#include <common/net/tls_terminator.hpp>

#include <common/base/inbox.hpp>
#include <common/base/logger.hpp>
#include <common/net/loop.hpp>
#include <common/net/tls_relay.hpp>

#include <boost/asio/buffer.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>

namespace otento::net {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using SslContext = std::shared_ptr<asio::ssl::context>;
using LocalSocket =
    asio::basic_stream_socket<asio::local::stream_protocol, asio::io_context::executor_type>;

constexpr std::chrono::seconds HANDSHAKE_TIME{10};
/// A TLS client that accepts no data for this long is disconnected. The HTTP server, which handles
/// the decrypted traffic, has shorter timeouts of its own.
constexpr std::chrono::seconds WRITE_TIME{60};
/// Time for which a closing TLS connection keeps reading after it has sent the close_notify alert.
/// Closing the socket with unread input could make the client lose the response.
constexpr std::chrono::seconds SHUTDOWN_TIME{2};
constexpr uint64_t RELOAD_CHECK_INTERVAL_MS = 1'000;

Result<SslContext, std::string> load(const TlsFiles& files) {
    auto out = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_server);
    error_code ec;
    const auto failed = [&ec](const std::string& file, std::string_view what) {
        return Err(file + ": " + std::string(what) + ": " + ec.message());
    };
    SSL_CTX_set_min_proto_version(out->native_handle(), TLS1_2_VERSION);
    // Disable session resumption, because a resumed session would bypass a changed client CA.
    SSL_CTX_set_session_cache_mode(out->native_handle(), SSL_SESS_CACHE_OFF);
    SSL_CTX_set_options(out->native_handle(), SSL_OP_NO_TICKET);
    SSL_CTX_set_num_tickets(out->native_handle(), 0);
    // Without this callback, OpenSSL would ask the terminal for the password of an encrypted key.
    SSL_CTX_set_default_passwd_cb(out->native_handle(), [](char*, int, int, void*) { return -1; });
    for (const std::string* file : {&files.certificate, &files.key}) {
        if (::access(file->c_str(), R_OK) != 0) {
            ec.assign(errno, boost::system::generic_category());
            return failed(*file, "cannot read this file");
        }
    }
    if (out->use_certificate_chain_file(files.certificate, ec)) {
        return failed(files.certificate, "cannot load a PEM certificate from this file");
    }
    if (out->use_private_key_file(files.key, asio::ssl::context::pem, ec)) {
        return failed(files.key, "cannot load a PEM private key that matches the certificate " +
                                     files.certificate);
    }
    // OpenSSL has compared the key only with a certificate of the same algorithm.
    if (SSL_CTX_check_private_key(out->native_handle()) != 1) {
        return Err(files.key + ": this private key does not match the certificate " +
                   files.certificate);
    }
    if (files.client_ca.empty()) {
        return out;
    }
    if (out->load_verify_file(files.client_ca, ec)) {
        return failed(files.client_ca, "cannot load PEM CA certificates from this file");
    }
    SSL_CTX_set_client_CA_list(out->native_handle(),
                               SSL_load_client_CA_file(files.client_ca.c_str()));
    out->set_verify_mode(asio::ssl::verify_peer | asio::ssl::verify_fail_if_no_peer_cert, ec);
    return out;
}

/// Returns the file's inode, size and modification time, which change when it is written or
/// replaced.
std::array<int64_t, 4> version_of(const std::string& file) {
    struct stat info{};
    if (file.empty() || ::stat(file.c_str(), &info) != 0) {
        return {};
    }
    return {static_cast<int64_t>(info.st_ino), info.st_size, info.st_mtim.tv_sec,
            info.st_mtim.tv_nsec};
}

class ReloadingTerminator final : public TlsTerminator {
  public:
    ReloadingTerminator(TlsFiles files, SslContext context) : files_(std::move(files)) {
        state_.with([&](State& state) {
            state = {.context = std::move(context), .versions = versions(), .checked_ms = 0};
        });
    }

    /// Returns the TLS context for a new connection. Checks at most once a second whether the
    /// certificate files have changed, and reloads them if so.
    SslContext context() {
        return state_.with([this](State& state) {
            const uint64_t now_ms = monotonic_ms();
            if (now_ms - state.checked_ms >= RELOAD_CHECK_INTERVAL_MS) {
                state.checked_ms = now_ms;
                renew(state);
            }
            return state.context;
        });
    }

  private:
    using Versions = std::array<std::array<int64_t, 4>, 3>;
    struct State {
        SslContext context;
        Versions versions;
        uint64_t checked_ms = 0;
    };

    [[nodiscard]] Versions versions() const {
        return {version_of(files_.certificate), version_of(files_.key),
                version_of(files_.client_ca)};
    }

    void renew(State& state) const {
        const Versions now = versions();
        if (now == state.versions) {
            return;
        }
        state.versions = now;
        auto loaded = load(files_);
        if (loaded) {
            state.context = *std::move(loaded);
            logger::info("net", "TLS certificate reloaded file={}", files_.certificate);
        } else {  // The files are probably half written and will change again.
            logger::warn(
                "net", "cannot reload the TLS files; the previous ones remain in use reason=\"{}\"",
                loaded.error());
        }
    }

    const TlsFiles files_;
    Guarded<State> state_;
};

/// Copies data between a TLS client and the plaintext server socket until both directions have
/// ended.
class TlsRelay : public std::enable_shared_from_this<TlsRelay> {
  public:
    TlsRelay(TcpSocket client, LocalSocket server, SslContext context)
        : context_(std::move(context)),
          client_(std::move(client), *context_),
          server_(std::move(server)),
          timer_(server_.get_executor()) {}

    void start() {
        limit(HANDSHAKE_TIME);
        client_.async_handshake(asio::ssl::stream_base::server,
                                [self = shared_from_this()](const error_code& ec) {
                                    if (ec) {
                                        self->close();
                                        return;
                                    }
                                    self->timer_.cancel();
                                    self->relay_from_client();
                                    self->relay_to_client();
                                });
    }

  private:
    void limit(std::chrono::seconds time) {
        timer_.expires_after(time);
        timer_.async_wait([self = shared_from_this()](const error_code& ec) {
            if (!ec) {
                self->close();
            }
        });
    }

    void relay_from_client() {
        client_.async_read_some(
            asio::buffer(in_), [self = shared_from_this()](const error_code& ec, size_t size) {
                if (ec && self->leaving_) {
                    self->drain();
                    return;
                }
                if (ec) {
                    // Shut down only this direction, because the server may still respond.
                    error_code ignored;
                    self->server_.shutdown(LocalSocket::shutdown_send, ignored);
                    return;
                }
                // If the server has stopped reading, discard the data. See leave().
                asio::async_write(self->server_, asio::buffer(self->in_.data(), size),
                                  [self](const error_code&, size_t) { self->relay_from_client(); });
            });
    }

    void relay_to_client() {
        server_.async_read_some(
            asio::buffer(out_), [self = shared_from_this()](const error_code& ec, size_t size) {
                if (ec) {
                    self->leave();
                    return;
                }
                self->limit(WRITE_TIME);
                asio::async_write(self->client_, asio::buffer(self->out_.data(), size),
                                  [self](const error_code& failed, size_t) {
                                      self->timer_.cancel();
                                      if (failed) {
                                          self->close();
                                      } else {
                                          self->relay_to_client();
                                      }
                                  });
            });
    }

    /// Sends the close_notify alert, which lets the client tell a normal end from truncation (RFC
    /// 8446 6.1). The socket stays open briefly, because closing it while the client is still
    /// sending could discard the response.
    void leave() {
        leaving_ = true;
        limit(SHUTDOWN_TIME);
        client_.async_shutdown([self = shared_from_this()](const error_code& ec) {
            if (!ec) {
                self->close();
            }
        });
    }

    /// Reads and discards the client's data after the server has sent the TLS close_notify alert,
    /// until the client closes the socket.
    void drain() {
        client_.next_layer().async_read_some(
            asio::buffer(in_), [self = shared_from_this()](const error_code& ec, size_t) {
                if (ec) {
                    self->close();
                } else {
                    self->drain();
                }
            });
    }

    void close() {
        error_code ignored;
        timer_.cancel();
        client_.lowest_layer().close(ignored);
        server_.close(ignored);
    }

    const SslContext context_;
    asio::ssl::stream<TcpSocket> client_;
    LocalSocket server_;
    asio::steady_timer timer_;
    std::array<char, size_t{16} << 10> in_{};
    std::array<char, size_t{16} << 10> out_{};
    bool leaving_ = false;
};

}  // namespace

Result<std::shared_ptr<TlsTerminator>, std::string> TlsTerminator::open(TlsFiles files) {
    TRY(SslContext context, load(files));
    return std::shared_ptr<TlsTerminator>(
        std::make_shared<ReloadingTerminator>(std::move(files), std::move(context)));
}

std::optional<TcpSocket> relay_tls(TlsTerminator& tls_terminator, TcpSocket client) {
    std::array<int, 2> pair{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, pair.data()) != 0) {
        return std::nullopt;
    }
    // A response of several TLS records would otherwise wait for the client's delayed ACK.
    error_code ignored;
    client.set_option(asio::ip::tcp::no_delay(true), ignored);
    const auto executor = client.get_executor();
    LocalSocket server(executor, asio::local::stream_protocol(), pair[0]);
    // The descriptor is a Unix socket, but Asio only requires it to be a stream.
    TcpSocket plain(executor, asio::ip::tcp::v4(), pair[1]);
    std::make_shared<TlsRelay>(std::move(client), std::move(server),
                               static_cast<ReloadingTerminator&>(tls_terminator).context())
        ->start();
    return plain;
}

}  // namespace otento::net
