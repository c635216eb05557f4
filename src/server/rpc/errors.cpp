#include <server/rpc/errors.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {
namespace {

/// Fragments that identify GoQuorum's membership errors. Their wording is fixed for compatibility.
constexpr std::string_view GOQUORUM_MEMBERSHIP_ERRORS[] = {
    "node not part of raft cluster",
    "no leader is currently elected",
    "node with this enode has already been added",
    "existing node ",
    "enode is this enode (self)",
    "only learner can be promoted to peer",
    "learner node can't add peer or learner",
    "learner node can't promote to peer",
    "learner node can't remove other peer",
};

const ErrorCode& code_of_fault(chain::ReadFault::Kind kind) noexcept {
    switch (kind) {
        case chain::ReadFault::not_here:
            return error_codes::HISTORY_NOT_DOWNLOADED;
        case chain::ReadFault::too_old:
            return error_codes::HISTORY_TOO_OLD;
        case chain::ReadFault::unreadable:
            break;
    }
    return error_codes::HISTORY_UNREADABLE;
}

}  // namespace

Error server_error(std::string message) {
    return {.code = jsonrpc::SERVER_ERROR, .message = std::move(message)};
}

Error coded_error(const ErrorCode& code, std::string message, int number) {
    return {.code = number,
            .message = std::move(message),
            .data = fmt::format(R"({{"code":"{}"}})", code.name)};
}

Error membership_error(std::string message) {
    const bool from_goquorum = std::ranges::any_of(
        GOQUORUM_MEMBERSHIP_ERRORS,
        [&](std::string_view fragment) { return message.find(fragment) != std::string::npos; });
    return from_goquorum ? server_error(std::move(message))
                         : coded_error(error_codes::MEMBERSHIP_CHANGE_FAILED, std::move(message));
}

const ErrorCode* rejection_code(const txpool::Rejection& rejection) noexcept {
    // A node outside the cluster can respond with GoQuorum's message.
    const auto* closed = std::get_if<txpool::Closed>(&rejection);
    return closed != nullptr && closed->why != txpool::Closed::Why::not_member
               ? &error_codes::TRANSACTIONS_NOT_ACCEPTED
               : nullptr;
}

Error submit_error(std::string message, const ErrorCode* code) {
    return code != nullptr ? coded_error(*code, std::move(message))
                           : server_error(std::move(message));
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
    return coded_error(code_of_fault(fault.kind), fault.text, jsonrpc::PRUNED_HISTORY);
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
