#include <server/rpc/events/watched_range.hpp>

namespace otento::rpc {

BlockRange watched_range(const eth_json::LogFilter& filter) noexcept {
    using Name = jsonrpc::BlockParam::Tag;
    const jsonrpc::BlockParam from = filter.from.value_or(jsonrpc::BlockParam{});
    const jsonrpc::BlockParam to = filter.to.value_or(jsonrpc::BlockParam{});
    BlockRange out{.from = from.tag == Name::number ? from.number : 0, .to = UINT64_MAX};
    if (to.tag == Name::number || to.tag == Name::earliest) {
        out.to = to.tag == Name::number ? to.number : 0;
    }
    return out;
}

Result<void, Error> check_watched_range(const eth_json::LogFilter& filter) {
    const BlockRange range = watched_range(filter);
    if (range.from > range.to) {
        return Err(Error{.code = jsonrpc::INVALID_PARAMS, .message = "invalid block range params"});
    }
    return {};
}

}  // namespace otento::rpc
