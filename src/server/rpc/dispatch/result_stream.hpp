// Results that can be too large for memory, and are therefore written in chunks.
#pragma once

#include <common/net/response_stream.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Responses up to this size are always sent, and do not count against the response budget.
inline constexpr size_t SMALL_RESPONSE_BYTES = size_t{64} << 10;
/// Maximum size of a result that is built in memory. It is above Options::trace_bytes_max, so that
/// traces fail with their own error.
inline constexpr size_t RESULT_BYTES_MAX = size_t{160} << 20;

/// Sizes of the text in a Writer at which a ResultStream pauses.
struct ChunkSize {
    size_t target = 0;  ///< From this size on, the stream pauses where resuming is cheap.
    size_t max = 0;     ///< From this size on, the stream pauses after the current item.
};

/// Writes one JSON value over several calls. A method returns one in Context::stream. The calls can
/// come from different threads, but never at the same time.
class ResultStream {
  public:
    ResultStream() = default;
    ResultStream(const ResultStream&) = delete;
    ResultStream& operator=(const ResultStream&) = delete;
    virtual ~ResultStream() = default;

    /// Continues the value in `out`, and returns true if it is complete. Only an error of the first
    /// call reaches the client as a JSON-RPC error; a later one closes the connection. Later calls
    /// get a new deadline and a newer view, so that a slow client does not keep an old view alive.
    [[nodiscard]] virtual Result<bool, Error> write(const Context& context, ChunkSize size,
                                                    Writer& out) = 0;
    /// Returns roughly how much memory the stream keeps alive between calls.
    [[nodiscard]] virtual size_t retained_bytes() const { return 0; }
};

/// Returns the size of the first chunk. A result that fits into it is sent as a complete response.
[[nodiscard]] ChunkSize first_chunk_size(const net::MemoryBudget& budget);

/// Returns the remainder of a response whose result is in `context.stream`.
/// @param out  The writer that holds the position after the first chunk.
[[nodiscard]] std::shared_ptr<net::ResponseStream> continue_response(std::string_view method,
                                                                     Context context, Writer out,
                                                                     net::MemoryBudget budget);

}  // namespace otento::rpc
