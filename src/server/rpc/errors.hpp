// The one road from the ledger's errors to JSON-RPC errors
// (docs/reference/json-rpc-protocol.md#errors).
#pragma once

#include <common/jsonrpc/error.hpp>
#include <ledger/chain/chain_view.hpp>
#include <ledger/execution/call.hpp>
#include <ledger/execution/failure.hpp>
#include <ledger/txpool/rejection.hpp>
#include <server/rpc/error_codes.hpp>

namespace otento::rpc {

using jsonrpc::Error;

/// Code -32000.
[[nodiscard]] Error server_error(std::string message);
/// Returns one of Otento's own errors, with the name of `code` in `error.data.code`. `number` is
/// the JSON-RPC error code.
[[nodiscard]] Error coded_error(const ErrorCode& code, std::string message,
                                int number = jsonrpc::SERVER_ERROR);
/// Returns the error for a failed change of members, leader or autopilot settings. It has the code
/// MEMBERSHIP_CHANGE_FAILED unless `message` is one of GoQuorum's.
[[nodiscard]] Error membership_error(std::string message);
/// Returns the code for a rejected transaction, or null if the rejection can use a message of geth
/// or GoQuorum, as Closed::Why::not_member can.
[[nodiscard]] const ErrorCode* rejection_code(const txpool::Rejection& rejection) noexcept;
/// Returns the error for a rejected transaction. `code` is the result of rejection_code().
[[nodiscard]] Error submit_error(std::string message, const ErrorCode* code);
/// Longer than a request may take.
[[nodiscard]] Error timed_out();
/// State of a block that this node does not have. `by_hash`: it was asked for by hash.
[[nodiscard]] Error header_not_found(bool by_hash);
/// State that was discarded.
[[nodiscard]] Error pruned_state(uint64_t number);
/// Something that exists, or may, and that this node cannot show: code 4444. An answer of `null`
/// would say that there is no such thing.
[[nodiscard]] Error not_available(const chain::ReadFault& fault);
/// What was read, for TRY in a method.
template <typename T>
[[nodiscard]] Result<T, Error> available(Result<T, chain::ReadFault> read) {
    if (!read) {
        return Err(not_available(read.error()));
    }
    return *std::move(read);
}

/// Code 3 with the whole return data; the reason is appended where it can be read.
[[nodiscard]] Error execution_reverted(BytesView output);
using execution::failure_text;
using execution::revert_reason;

/// The message could not start.
[[nodiscard]] Error call_refused(execution::TxError error, uint64_t gas);
[[nodiscard]] Error estimate_failed(const execution::EstimateFailure& failure);

}  // namespace otento::rpc
