#include <server/rpc/events/log_filter.hpp>

#include <server/rpc/dispatch/result_stream.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::rpc {
namespace {

using eth_json::LogFilter;
using jsonrpc::BlockParam;

Error invalid_params(std::string message) {
    return {.code = jsonrpc::INVALID_PARAMS, .message = std::move(message)};
}

Result<uint64_t, Error> bound(const Context& context, const std::optional<BlockParam>& param) {
    const BlockParam which = param.value_or(BlockParam{});
    if (which.tag == BlockParam::Tag::pending) {
        return Err(invalid_params("pending logs are not supported"));
    }
    TRY(const auto number, block_number(*context.view, which));
    if (!number && which.tag == BlockParam::Tag::number &&
        context.view->config().serves_as_goquorum()) {
        return which.number;
    }
    if (!number) {
        return Err(invalid_params("block range extends beyond current head block"));
    }
    return *number;
}

}  // namespace

Result<void, Error> check_terms(const LogFilter& filter, size_t terms_max) {
    const bool too_many =
        filter.addresses.size() > terms_max ||
        std::any_of(filter.topics.begin(), filter.topics.end(),
                    [&](const auto& position) { return position.size() > terms_max; });
    if (too_many) {
        return Err(server_error("exceed max addresses or topics per search position"));
    }
    return {};
}

void write_log_at(Writer& out, const LogBlock& block, const chain::LogAt& at) {
    eth_json::write_log(out, at.log,
                        {.block_hash = block.hash,
                         .block_number = block.number,
                         .block_timestamp = block.timestamp,
                         .tx_hash = at.tx_hash,
                         .tx_index = at.tx_index,
                         .log_index = at.log_index});
}

Result<BlockRange, Error> range_of(const Context& context, const LogFilter& filter) {
    if (filter.block_hash) {
        TRY(const auto number, available(context.view->number_of(*filter.block_hash)));
        if (!number) {
            return Err(server_error("unknown block"));
        }
        return BlockRange{*number, *number};
    }
    BlockRange out;
    TRY(out.from, bound(context, filter.from));
    TRY(out.to, bound(context, filter.to));
    if (context.view->config().serves_as_goquorum()) {
        out.to = std::min(out.to, context.view->head_number());  // The range may become empty.
    } else if (out.from > out.to) {
        return Err(invalid_params("invalid block range params"));
    }
    return out;
}

namespace {

/// A search through a range of blocks that can pause, also within a block.
class LogSearch final : public ResultStream {
  public:
    /// @param results_max  Maximum number of matches, or 0 for no limit.
    LogSearch(const LogFilter& filter, BlockRange range, uint64_t results_max)
        : query_(filter.addresses, filter.topics),
          last_block_(range.to),
          results_max_(results_max),
          position_{.block = range.from} {}

    Result<bool, Error> write(const Context& context, ChunkSize size, Writer& out) override {
        const bool is_first = !std::exchange(started_, true);
        if (is_first) {
            out.begin_array();
        }
        TRY_VOID(search(context, size, position_, &out));
        if (position_.block > last_block_) {
            out.end_array();
            return true;
        }
        if (is_first && results_max_ != 0) {
            // Counts the remaining matches now, while an error can still reach the client.
            Position rest = position_;
            TRY_VOID(search(context, size, rest, nullptr));
        }
        return false;
    }

    /// Returns the first block that is not yet searched completely.
    [[nodiscard]] uint64_t next_block() const noexcept { return position_.block; }

  private:
    struct Position {
        uint64_t block = 0;
        uint64_t log_index = 0;  ///< The logs of `block` below this index are already written.
        uint64_t found = 0;      ///< Number of matches before this position.
    };

    /// Advances `at` until `out` has the given size or the range ends. If `out` is null, only
    /// counts the matches up to the end of the range.
    Result<void, Error> search(const Context& context, ChunkSize size, Position& at,
                               Writer* out) const {
        if (at.block <= last_block_ && last_block_ > context.view->head_number()) {
            return Err(not_available(chain::not_here_yet(last_block_)));
        }
        while (at.block <= last_block_) {
            if (context.expired()) {
                return Err(timed_out());
            }
            const chain::LogCandidates step =
                context.view->log_candidates(at.block, last_block_, query_);
            for (const uint64_t number : step.blocks) {
                if (std::exchange(at.block, number) != number) {
                    at.log_index = 0;
                }
                TRY_VOID(search_block(context, size.max, at, out));
                if (at.block == number || (out != nullptr && out->size() >= size.target)) {
                    return {};
                }
            }
            at.block = std::min(step.end, last_block_ + 1);
            at.log_index = 0;
        }
        return {};
    }

    /// Writes the matches in block `at.block`, and moves `at` to the next block. If `out` reaches
    /// `bytes_max` before that, moves `at` to the first match that is not written.
    Result<void, Error> search_block(const Context& context, size_t bytes_max, Position& at,
                                     Writer* out) const {
        if (context.expired()) {
            return Err(timed_out());
        }
        const uint64_t number = at.block;
        TRY(const auto header, available(context.view->header(number)));
        std::optional<uint64_t> paused_at;
        if (query_.may_match(header->logs_bloom)) {
            TRY(const auto hash, available(context.view->hash_of(number)));
            const LogBlock block{
                .hash = *hash, .number = number, .timestamp = context.time_of(*header).timestamp};
            TRY_VOID(checked(
                context.view->visit_logs(number, query_,
                                         [&](const chain::LogAt& log) {
                                             if (paused_at || log.log_index < at.log_index) {
                                                 return;
                                             }
                                             if (out != nullptr && out->size() >= bytes_max) {
                                                 paused_at = log.log_index;
                                                 return;
                                             }
                                             ++at.found;
                                             if (out != nullptr) {
                                                 write_log_at(*out, block, log);
                                             }
                                         }),
                at));
        }
        at.block = paused_at ? number : number + 1;
        at.log_index = paused_at.value_or(0);
        return {};
    }

    /// Fails if a block could not be read, or if there are too many matches before `at`.
    [[nodiscard]] Result<void, Error> checked(const Result<void, chain::ReadFault>& visited,
                                              const Position& at) const {
        if (!visited) {
            return Err(not_available(visited.error()));
        }
        if (results_max_ != 0 && at.found > results_max_) {
            return Err(coded_error(error_codes::TOO_MANY_LOGS,
                                   fmt::format("query returns more than {} logs", results_max_),
                                   jsonrpc::LIMIT_EXCEEDED));
        }
        return {};
    }

    const chain::LogQuery query_;
    const uint64_t last_block_;
    const uint64_t results_max_;
    Position position_;
    bool started_ = false;
};

Result<void, Error> check_block_count(BlockRange range, uint64_t blocks_max) {
    if (blocks_max != 0 && range.to >= range.from && range.to - range.from >= blocks_max) {
        return Err(
            coded_error(error_codes::LOG_RANGE_TOO_LARGE,
                        fmt::format("block range exceeds the limit of {} blocks", blocks_max),
                        jsonrpc::LIMIT_EXCEEDED));
    }
    return {};
}

}  // namespace

Result<uint64_t, Error> write_logs_page(const Context& context, const LogFilter& filter,
                                        BlockRange range, size_t bytes_max, Writer& out) {
    LogSearch search(filter, range, 0);
    const size_t target = out.size() + std::min(bytes_max, SIZE_MAX - out.size());
    TRY(const bool complete, search.write(context, {.target = target, .max = SIZE_MAX}, out));
    if (!complete) {
        out.end_array();
    }
    return search.next_block();
}

Result<void, Error> stream_logs(Context& context, const LogFilter& filter, BlockRange range) {
    TRY_VOID(check_block_count(range, context.options.log_blocks_max));
    context.stream = std::make_shared<LogSearch>(filter, range, context.options.log_results_max);
    return {};
}

}  // namespace otento::rpc
