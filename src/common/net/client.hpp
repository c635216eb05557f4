// Lets a slow request handler check whether its client is still waiting for the response.
#pragma once

#include <atomic>

namespace otento::net {

/// The remote end of a server connection. Any thread may query it at any time.
class Client {
  public:
    Client() = default;
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    virtual ~Client() = default;

    /// Returns true if the client has disconnected. Each call may cost a system call.
    [[nodiscard]] virtual bool gone() const noexcept = 0;
};

/// A client that is connected over TCP.
class TcpClientEnd final : public Client {
  public:
    explicit TcpClientEnd(int socket) noexcept : socket_(socket) {}

    /// Marks the client as disconnected. Call it before closing the socket, because the descriptor
    /// may be reused at once.
    void close() noexcept { closed_ = true; }
    [[nodiscard]] bool gone() const noexcept override;

  private:
    const int socket_;
    std::atomic<bool> closed_ = false;
};

}  // namespace otento::net
