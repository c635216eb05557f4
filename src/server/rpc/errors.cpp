#include <server/rpc/errors.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

namespace otento::rpc {

Error server_error(std::string message) {
    return {.code = jsonrpc::SERVER_ERROR, .message = std::move(message)};
}

Error timed_out() {
    return {.code = jsonrpc::TIMED_OUT, .message = "request timed out"};
}

Error header_not_found(bool by_hash) {
    return server_error(by_hash ? "header for hash not found" : "header not found");
}

Error pruned_state(uint64_t number) {
    return server_error(fmt::format("missing trie node: state of block {} is not kept", number));
}

Error not_available(const chain::ReadFault& fault) {
    return {.code = jsonrpc::PRUNED_HISTORY, .message = fault.text};
}

Error execution_reverted(BytesView output) {
    Error out{.code = jsonrpc::EXECUTION_REVERTED, .message = "execution reverted"};
    if (const auto reason = revert_reason(output)) {
        out.message += ": " + *reason;
    }
    out.data = '"' + to_hex0x(output) + '"';
    return out;
}

Error call_refused(execution::TxError error, uint64_t gas) {
    return server_error(fmt::format("err: {} (supplied gas {})", execution::to_string(error), gas));
}

Error estimate_failed(const execution::EstimateFailure& failure) {
    using Kind = execution::EstimateFailure::Kind;
    switch (failure.kind) {
        case Kind::invalid:
            return server_error(std::string(execution::to_string(failure.tx_error)));
        case Kind::reverted:
            return execution_reverted(failure.output);
        case Kind::failed:
            return server_error(std::string(failure_text(failure.status)));
        case Kind::exceeds_allowance:
            break;
    }
    return server_error(fmt::format("gas required exceeds allowance ({})", failure.allowance));
}

}  // namespace otento::rpc
