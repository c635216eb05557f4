#include <server/rpc/log_filter.hpp>

#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {
namespace {

using jsonrpc::BlockParam;
using jsonrpc::LogFilter;

Error invalid_params(std::string message) {
    return {.code = jsonrpc::INVALID_PARAMS, .message = std::move(message)};
}

Result<uint64_t, Error> bound(const Context& context, const std::optional<BlockParam>& param) {
    const BlockParam which = param.value_or(BlockParam{});
    if (which.tag == BlockParam::Tag::pending) {
        return Err(invalid_params("pending logs are not supported"));
    }
    TRY(const auto number, block_number(*context.view, which));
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
    jsonrpc::write_log(out, at.log,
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
    if (out.from > out.to) {
        return Err(invalid_params("invalid block range params"));
    }
    return out;
}

namespace {

/// Writes the logs of block `number` that match `query` as JSON. `found` is the number of logs
/// already written for earlier blocks. Returns the new total.
Result<uint64_t, Error> write_logs_of(const Context& context, const chain::LogQuery& query,
                                      uint64_t number, uint64_t found, Writer& out) {
    if (context.expired()) {
        return Err(timed_out());
    }
    TRY(const auto header, available(context.view->header(number)));
    if (!query.may_match(header->logs_bloom)) {
        return found;
    }
    TRY(const auto hash, available(context.view->hash_of(number)));
    const LogBlock block{
        .hash = *hash, .number = number, .timestamp = context.time_of(*header).timestamp};
    const auto visited = context.view->visit_logs(number, query, [&](const chain::LogAt& at) {
        write_log_at(out, block, at);
        ++found;
    });
    if (!visited) {
        return Err(not_available(visited.error()));
    }
    const uint64_t results_max = context.options.log_results_max;
    if (results_max != 0 && found > results_max) {
        return Err(coded_error(error_codes::TOO_MANY_LOGS,
                               fmt::format("query returns more than {} logs", results_max),
                               jsonrpc::LIMIT_EXCEEDED));
    }
    return found;
}

}  // namespace

Result<void, Error> write_logs(const Context& context, const LogFilter& filter, BlockRange range,
                               Writer& out) {
    const uint64_t blocks_max = context.options.log_blocks_max;
    if (blocks_max != 0 && range.to >= range.from && range.to - range.from >= blocks_max) {
        return Err(
            coded_error(error_codes::LOG_RANGE_TOO_LARGE,
                        fmt::format("block range exceeds the limit of {} blocks", blocks_max),
                        jsonrpc::LIMIT_EXCEEDED));
    }
    uint64_t found = 0;
    const chain::LogQuery query(filter.addresses, filter.topics);
    out.begin_array();
    for (uint64_t first = range.from; first <= range.to;) {
        if (context.expired()) {
            return Err(timed_out());
        }
        const chain::LogCandidates step = context.view->log_candidates(first, range.to, query);
        for (const uint64_t number : step.blocks) {
            TRY(found, write_logs_of(context, query, number, found, out));
        }
        first = step.end;
    }
    out.end_array();
    return {};
}

}  // namespace otento::rpc
