// Responses that are produced in chunks, at the speed at which the client reads them.
#pragma once

#include <common/net/memory_budget.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace otento::net {

/// One part of a streamed response.
struct Chunk {
    enum class Status : uint8_t {
        more,  ///< Further chunks follow.
        last,
        /// The response cannot be completed. The server closes the connection without marking the
        /// end of the response, so that the client cannot take it for a complete one.
        failed,
    };
    Status status = Status::more;
    std::string text = {};            ///< May be empty.
    ReservationPtr reservation = {};  ///< The server holds it until `text` is written.
};

/// Passes a chunk to the server. Call it once, from any thread, now or later.
using DeliverChunk = std::function<void(Chunk)>;

/// Produces the remainder of a response. The server requests a chunk only after it has written the
/// previous one, and releases the stream when the response ends or the connection closes.
class ResponseStream {
  public:
    ResponseStream() = default;
    ResponseStream(const ResponseStream&) = delete;
    ResponseStream& operator=(const ResponseStream&) = delete;
    virtual ~ResponseStream() = default;

    /// Starts producing the next chunk. The server calls it on the connection's thread, so it
    /// should move long work to another thread.
    virtual void next(DeliverChunk deliver) = 0;
};

}  // namespace otento::net
