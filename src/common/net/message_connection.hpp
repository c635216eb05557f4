// What a WebSocket and a connection of the local socket have in common: messages in flight, answers
// in the order in which they are given, bounds on all of it. Private to net: includes Asio.
#pragma once

#include <common/net/connection.hpp>
#include <common/net/message_peer.hpp>

#include <boost/asio/io_context.hpp>

#include <deque>
#include <memory>
#include <string>

namespace otento::net {

class MessageConnection : public Connection,
                          public std::enable_shared_from_this<MessageConnection> {
  public:
    /// @param io  Of the connection's thread; what owns it owns limits and handler, too.
    MessageConnection(std::weak_ptr<boost::asio::io_context> io, const MessageLimits& limits,
                      const MessageHandler& handler, Credentials credentials = {});
    ~MessageConnection() override;

    void finish() final;
    void close() final;
    /// It waits for what the server has to tell.
    [[nodiscard]] uint64_t idle_ms(uint64_t /*now_ms*/) const noexcept final { return 0; }

  protected:
    /// Hands a message over for its answer.
    void take(std::string message);
    [[nodiscard]] bool may_take() const noexcept;
    /// The last message has been written.
    void written();

    /// Receives more while may_take(), unless that is under way.
    virtual void receive() = 0;
    /// Sends one message; calls written() later, never from inside.
    virtual void transmit(const std::string& message) = 0;
    /// Once. Operations under way end with an error.
    virtual void close_stream() = 0;
    /// All is answered after finish(): says goodbye and ends in close().
    virtual void leave() { close(); }

  private:
    class Peer;
    struct Exchange;
    struct Output {
        std::shared_ptr<const std::string> text;
        bool pushed = false;
    };

    void on_response(size_t request_bytes, std::string text);
    void enqueue(Output output);
    void leave_if_done();

    const std::weak_ptr<boost::asio::io_context> io_;
    const MessageLimits& limits_;
    const MessageHandler& handler_;
    const Credentials credentials_;
    std::shared_ptr<Peer> peer_;  ///< From the first message on.
    std::deque<Output> output_;   ///< The first one is being written.
    size_t output_bytes_ = 0;
    size_t in_flight_ = 0;
    size_t in_flight_bytes_ = 0;
    bool input_over_ = false;
    bool leaving_ = false;
    bool closed_ = false;
};

}  // namespace otento::net
