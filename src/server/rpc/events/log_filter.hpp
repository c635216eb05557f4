// Finds the logs that match a client's filter in a range of blocks.
#pragma once

#include <ledger/eth_json/call.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Fails if the filter lists more than `terms_max` addresses, or more than `terms_max` topics at
/// one position.
[[nodiscard]] Result<void, Error> check_terms(const eth_json::LogFilter& filter, size_t terms_max);
/// The fields of a block that appear in the JSON of each of its logs.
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
/// Resolves the filter's block hash or range. A missing bound defaults to the head block.
[[nodiscard]] Result<BlockRange, Error> range_of(const Context& context,
                                                 const eth_json::LogFilter& filter);
/// Writes the logs in `range` that match `filter` as a JSON array, but stops after the block in
/// which the array has reached `bytes_max` bytes. Returns the number of the first block that it has
/// not searched. The limits on the blocks and results of a log query do not apply.
[[nodiscard]] Result<uint64_t, Error> write_logs_page(const Context& context,
                                                      const eth_json::LogFilter& filter,
                                                      BlockRange range, size_t bytes_max,
                                                      Writer& out);
/// Makes the logs in `range` that match `filter` the streamed result of the current call.
[[nodiscard]] Result<void, Error> stream_logs(Context& context, const eth_json::LogFilter& filter,
                                              BlockRange range);

}  // namespace otento::rpc
