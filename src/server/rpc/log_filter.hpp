// Which logs a client wants, in a block and over a range of them.
#pragma once

#include <common/jsonrpc/call.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Refuses a filter with more alternatives than are served.
[[nodiscard]] Result<void, Error> check_terms(const jsonrpc::LogFilter& filter, size_t terms_max);
/// The block of a log, as answers show it.
struct LogBlock {
    Hash hash;
    uint64_t number = 0;
    uint64_t timestamp = 0;
};
void write_log_at(Writer& out, const LogBlock& block, const chain::LogAt& at);

struct BlockRange {
    uint64_t from = 0;
    uint64_t to = 0;
};
/// The blocks that a filter names; without bounds the head.
[[nodiscard]] Result<BlockRange, Error> range_of(const Context& context,
                                                 const jsonrpc::LogFilter& filter);
/// Writes an array of the matching logs.
[[nodiscard]] Result<void, Error> write_logs(const Context& context,
                                             const jsonrpc::LogFilter& filter, BlockRange range,
                                             Writer& out);

}  // namespace otento::rpc
