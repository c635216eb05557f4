#include <common/net/acceptor.hpp>
#include <common/net/session_impl.hpp>

#include <common/base/logger.hpp>

#include <deque>
#include <utility>
#include <vector>

namespace otento::net {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

// The part that pending accepts keep alive.
class AcceptLoop : public std::enable_shared_from_this<AcceptLoop> {
  public:
    AcceptLoop(Loop::Impl& loop, std::shared_ptr<const TlsIdentity> identity,
               const SessionOptions& options, SessionEvents& events,
               std::vector<Acceptor> acceptors)
        : loop_(loop),
          identity_(std::move(identity)),
          options_(options),
          events_(events),
          acceptors_(std::move(acceptors)) {}

    void start() {
        for (Acceptor& acceptor : acceptors_) {
            accept(acceptor);
        }
    }

    void close() {
        closed_ = true;
        for (Acceptor& acceptor : acceptors_) {
            error_code ec;
            acceptor.socket.close(ec);
            acceptor.pause.cancel();
        }
    }

  private:
    void accept(Acceptor& acceptor) {
        acceptor.socket.async_accept(
            loop_.io, [self = shared_from_this(), &acceptor](const error_code& ec,
                                                             SessionImpl::Socket socket) {
                self->on_accepted(ec, acceptor, std::move(socket));
            });
    }

    void on_accepted(const error_code& ec, Acceptor& acceptor, SessionImpl::Socket socket) {
        if (closed_ || ec == asio::error::operation_aborted) {
            return;
        }
        if (is_shortage(ec)) {
            // Wait for file descriptors to be closed instead of spinning.
            logger::warn("net", "Accept failed error={}", ec.message());
            acceptor.pause.expires_after(ACCEPT_RETRY);
            acceptor.pause.async_wait(
                [self = shared_from_this(), &acceptor](const error_code& stopped) {
                    if (!stopped && !self->closed_) {
                        self->accept(acceptor);
                    }
                });
            return;
        }
        if (!ec) {
            make_room();
            auto session =
                std::make_shared<SessionImpl>(loop_, identity_, TlsRole::server, options_, events_);
            unconfirmed_.push_back(session);
            session->start_accepted(std::move(socket));
        }
        accept(acceptor);
    }

    // The newest connection goes first: one that hangs must not keep out a member that has just
    // come.
    void make_room() {
        std::erase_if(unconfirmed_, [](const std::weak_ptr<SessionImpl>& weak) {
            const auto session = weak.lock();
            return !session || !session->unconfirmed();
        });
        while (unconfirmed_.size() >= Listener::HANDSHAKES_MAX) {
            if (const auto oldest = unconfirmed_.front().lock()) {
                oldest->close("connection closed: too many incoming handshakes are in progress");
            }
            unconfirmed_.pop_front();
        }
    }

    Loop::Impl& loop_;
    std::shared_ptr<const TlsIdentity> identity_;
    const SessionOptions options_;
    SessionEvents& events_;
    std::vector<Acceptor> acceptors_;
    std::deque<std::weak_ptr<SessionImpl>> unconfirmed_;
    bool closed_ = false;
};

class ListenerImpl final : public Listener {
  public:
    ListenerImpl(std::shared_ptr<AcceptLoop> accepts, uint16_t port)
        : accepts_(std::move(accepts)), port_(port) {}
    ~ListenerImpl() override { accepts_->close(); }

    [[nodiscard]] uint16_t port() const noexcept override { return port_; }
    void close() override { accepts_->close(); }

  private:
    std::shared_ptr<AcceptLoop> accepts_;
    uint16_t port_;
};

}  // namespace

Result<std::unique_ptr<Listener>, ListenError> Listener::start(
    Loop& loop, std::shared_ptr<const TlsIdentity> identity, const std::string& host, uint16_t port,
    const SessionOptions& options, SessionEvents& events) {
    TRY(auto acceptors, open_acceptors(loop.impl()->io, host, port));
    const uint16_t bound = port_of(acceptors);
    auto accepts = std::make_shared<AcceptLoop>(*loop.impl(), std::move(identity), options, events,
                                                std::move(acceptors));
    accepts->start();
    return std::unique_ptr<Listener>(std::make_unique<ListenerImpl>(std::move(accepts), bound));
}

}  // namespace otento::net
