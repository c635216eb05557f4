// Fuzzes a WebSocket connection after its handshake. Messages passed to the handler must be within
// the size limit, and the connection must close when the client disconnects.
#include <common/net/websocket_connection.hpp>

#include <common/base/assert.hpp>

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>

namespace {

using namespace otento::net;

constexpr size_t MESSAGE_BYTES_MAX = 256;

const HttpOptions OPTIONS = [] {
    HttpOptions out;
    out.messages = {.message_bytes_max = MESSAGE_BYTES_MAX, .in_flight_max = 2};
    return out;
}();

const MessageHandler ECHO = [](const std::shared_ptr<MessagePeer>& peer, std::string message,
                               const MessageRespond& respond) {
    ASSERT(message.size() <= MESSAGE_BYTES_MAX);
    peer->push(std::make_shared<const std::string>("news"));
    respond(std::move(message));
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    std::array<int, 2> pair{};
    ASSERT(::socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data()) == 0);
    // Keep the input within the kernel's socket buffer, so that send() does not block.
    size = std::min<size_t>(size, 16 << 10);
    ASSERT(::send(pair[1], data, size, MSG_NOSIGNAL) == static_cast<ssize_t>(size));
    ::shutdown(pair[1], SHUT_WR);

    const auto io = std::make_shared<boost::asio::io_context>(1);
    TcpSocket socket(*io);
    socket.assign(boost::asio::ip::tcp::v4(), pair[0]);
    ParsedRequest handshake;
    handshake.request.target = "/";
    handshake.host = "localhost";
    handshake.websocket = {.key = "dGhlIHNhbXBsZSBub25jZQ==", .version = "13"};
    bool closed = false;
    auto connection = accept_websocket(
        std::move(socket), handshake,
        {.io = io, .options = &OPTIONS, .handler = &ECHO, .on_closed = [&] { closed = true; }});
    connection.reset();  // Pending I/O operations keep the connection alive.
    io->run();
    ASSERT(closed);
    ::close(pair[1]);
    return 0;
}
