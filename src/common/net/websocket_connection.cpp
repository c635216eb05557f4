#include <common/net/websocket_connection.hpp>

#include <common/base/logger.hpp>
#include <common/net/message_connection.hpp>

#include <boost/asio/buffer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <chrono>
#include <string>
#include <utility>

namespace otento::net {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
namespace websocket = boost::beast::websocket;
using boost::system::error_code;
using Handshake = http::request<http::empty_body>;

/// The input buffer is freed after a message that made it grow beyond this size.
constexpr size_t BUFFER_BYTES_KEPT = size_t{64} << 10;
/// Larger messages are sent in frames of this size, so that pings still reach a client that takes
/// minutes to read a response.
constexpr size_t FRAME_BYTES = size_t{64} << 10;

Handshake handshake_of(const ParsedRequest& request) {
    Handshake out{http::verb::get, request.request.target, 11};
    out.set(http::field::host, request.host);
    out.set(http::field::connection, "upgrade");
    out.set(http::field::upgrade, "websocket");
    // Leave an empty header out. Beast distinguishes it from a missing one, but both are invalid.
    if (!request.websocket->key.empty()) {
        out.set(http::field::sec_websocket_key, request.websocket->key);
    }
    if (!request.websocket->version.empty()) {
        out.set(http::field::sec_websocket_version, request.websocket->version);
    }
    return out;
}

class WebSocketConnection final : public MessageConnection {
  public:
    WebSocketConnection(TcpSocket socket, WebSocketContext context, Credentials credentials)
        : MessageConnection(std::move(context.io), context.options->messages, *context.handler,
                            std::move(credentials)),
          stream_(std::move(socket)),
          on_closed_(std::move(context.on_closed)) {
        const std::chrono::milliseconds ping_interval(context.options->ping_ms);
        stream_.set_option(websocket::stream_base::timeout{
            .handshake_timeout = std::chrono::milliseconds(context.options->read_timeout_ms),
            .idle_timeout = 2 * ping_interval,  // Beast sends a ping after half of this time.
            .keep_alive_pings = true});
        stream_.set_option(
            websocket::stream_base::decorator([](websocket::response_type& response) {
                response.set(http::field::server, "Otento");
            }));
        stream_.read_message_max(context.options->messages.message_bytes_max);
        stream_.write_buffer_bytes(FRAME_BYTES);
        stream_.text(true);
    }

    void start(const Handshake& request) {
        stream_.async_accept(request, [self = self()](const error_code& ec) {
            if (ec) {
                self->close();
                return;
            }
            self->open_ = true;
            self->receive();
        });
    }

  private:
    [[nodiscard]] std::shared_ptr<WebSocketConnection> self() {
        return std::static_pointer_cast<WebSocketConnection>(shared_from_this());
    }

    void receive() override {
        if (receiving_ || !may_take()) {
            return;
        }
        receiving_ = true;
        stream_.async_read(input_, [self = self()](const error_code& ec, size_t /*size*/) {
            self->receiving_ = false;
            self->on_received(ec);
        });
    }

    void on_received(const error_code& ec) {
        if (ec) {
            if (ec == websocket::error::message_too_big) {
                logger::warn("net",
                             "WebSocket closed: the client sent a message of more than {} bytes",
                             stream_.read_message_max());
            }
            close();
            return;
        }
        const auto bytes = input_.data();
        std::string message(static_cast<const char*>(bytes.data()), bytes.size());
        input_.clear();
        if (input_.capacity() > BUFFER_BYTES_KEPT) {
            input_.shrink_to_fit();
        }
        take(std::move(message));
        receive();
    }

    void transmit(std::string_view part, bool last) override {
        stream_.async_write_some(last, asio::buffer(part.data(), part.size()),
                                 [self = self()](const error_code& ec, size_t /*size*/) {
                                     if (ec) {
                                         self->close();
                                     } else {
                                         self->written();
                                     }
                                 });
    }

    void leave() override {
        if (!open_) {
            close();
            return;
        }
        stream_.async_close(websocket::close_code::going_away,
                            [self = self()](const error_code&) { self->close(); });
    }

    void close_stream() override {
        error_code ec;
        stream_.next_layer().close(ec);
        on_closed_();
    }

    websocket::stream<TcpSocket, false> stream_;  // `false` disables compression.
    boost::beast::flat_buffer input_;
    const std::function<void()> on_closed_;
    bool open_ = false;
    bool receiving_ = false;
};

}  // namespace

std::shared_ptr<Connection> accept_websocket(TcpSocket socket, const ParsedRequest& request,
                                             WebSocketContext context) {
    Credentials credentials = credentials_of(request.request);
    auto connection = std::make_shared<WebSocketConnection>(std::move(socket), std::move(context),
                                                            std::move(credentials));
    connection->start(handshake_of(request));
    return connection;
}

}  // namespace otento::net
