// Whether somebody still waits for an answer: for those whose work on one takes long.
#pragma once

#include <atomic>

namespace otento::net {

/// The far end of a connection. Any thread may ask, at any time.
class Client {
  public:
    Client() = default;
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    virtual ~Client() = default;

    /// It has hung up. Costs a system call.
    [[nodiscard]] virtual bool gone() const noexcept = 0;
};

/// One that is reached over TCP.
class TcpClientEnd final : public Client {
  public:
    explicit TcpClientEnd(int socket) noexcept : socket_(socket) {}

    /// To call before the socket is closed: its number may soon be another's.
    void close() noexcept { closed_ = true; }
    [[nodiscard]] bool gone() const noexcept override;

  private:
    const int socket_;
    std::atomic<bool> closed_ = false;
};

}  // namespace otento::net
