// The rules that decide whether a member is ready to serve clients (/readyz).
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <cluster/ordering/orderer.hpp>
#include <server/rpc/backend.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::backend {

/// An orderer thread that has stalled for longer than this may have missed an election.
constexpr uint64_t STALL_MAX_MS = 500;

/// The state of a member at one moment, from which its readiness is derived.
struct ReadinessInputs {
    bool stopping = false;
    std::optional<rpc::Readiness> damage{};  ///< Set if the chain database is damaged.
    const consensus::LedgerStatus& ledger;
    /// The error with which the chain database rejects writes; unset while writes succeed.
    std::optional<std::string> write_failure{};
    /// The result for /readyz if this node's chain may not be the cluster's, or its rules differ
    /// from a peer's; otherwise unset.
    std::optional<rpc::Readiness> identity{};
    const ordering::Status& orderer;
    uint64_t stalled_ms = 0;          ///< How long the orderer's thread has been stalled.
    std::string non_member_reason{};  ///< Why the node is not a member; empty if it may be one.
    uint64_t raft_id = 0;
    uint64_t missing_blocks = 0;    ///< How many historical blocks are still to be fetched.
    std::string history_problem{};  ///< Why the missing history does not arrive; empty if it does.
};

/// Returns whether the member is ready, with the reason and its code from error_codes.hpp. If
/// several reasons apply, the code is that of the most serious one.
[[nodiscard]] rpc::Readiness assess_readiness(const ReadinessInputs& inputs);

/// Returns a message if the node's own log records its removal from the cluster, and otherwise an
/// empty string.
[[nodiscard]] std::string removal_reason(const ordering::Status& status, uint64_t raft_id);

/// Like removal_reason(), but also covers a removal while the node was down.
/// @param peers_notice  Returns why other nodes do not accept this one as a member, or nothing.
[[nodiscard]] std::string exclusion_reason(const ordering::Status& status, uint64_t raft_id,
                                           const std::function<std::string()>& peers_notice);

}  // namespace otento::backend
