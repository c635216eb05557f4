#include <server/backend/readiness.hpp>

#include <cluster/health/log_trust.hpp>
#include <server/backend/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::backend {

namespace {

/// How many committed entries a ready node may have left to apply.
constexpr uint64_t READY_LAG_MAX = 16;

rpc::Readiness not_ready(const ErrorCode& code, std::string reason) {
    return {.ready = false, .reason = std::move(reason), .code = code.name};
}

/// Returns why the node's own chain makes it unready, or nothing.
std::optional<rpc::Readiness> find_chain_problem(const ReadinessInputs& inputs) {
    if (inputs.damage && !inputs.damage->ready) {
        return inputs.damage;
    }
    switch (inputs.ledger.state) {
        case consensus::LedgerState::running:
            break;
        case consensus::LedgerState::waiting:
            return not_ready(WRITE_FAILED,
                             "cannot write to the chain database: " + inputs.ledger.reason);
        case consensus::LedgerState::halted:
            return not_ready(HALTED,
                             "this node has halted and applies no blocks: " + inputs.ledger.reason);
    }
    if (inputs.write_failure) {
        return not_ready(WRITE_FAILED,
                         "cannot write to the chain database: " + *inputs.write_failure);
    }
    if (inputs.identity && !inputs.identity->ready) {
        return inputs.identity;
    }
    return std::nullopt;
}

/// Returns why the node does not follow the cluster's log at present, or nothing.
std::optional<rpc::Readiness> find_ordering_problem(const ReadinessInputs& inputs) {
    const ordering::Status& status = inputs.orderer;
    if (!status.failed.empty()) {
        return not_ready(ORDERER_STOPPED, status.failed);
    }
    if (inputs.stalled_ms > STALL_MAX_MS) {
        return not_ready(
            ORDERER_STALLED,
            "consensus thread stalled (slow disk or suspended process); no peer contact since");
    }
    if (status.log_full && !status.trouble.empty()) {
        return not_ready(ETCD_UNAVAILABLE, status.trouble);
    }
    if (status.log_full) {
        return not_ready(WRITE_FAILED, "cannot write the raft log: the disk is full");
    }
    if (!inputs.non_member_reason.empty()) {
        return not_ready(NOT_A_MEMBER, inputs.non_member_reason);
    }
    if (std::string reason = health::describe_log_trust(status); !reason.empty()) {
        return not_ready(RAFT_LOG_UNVERIFIED, std::move(reason));
    }
    if (status.configuration.find(inputs.raft_id) == nullptr) {
        return not_ready(JOINING,
                         "joining: waiting for the leader to add this node to the cluster");
    }
    if (status.leadership.leader == 0 && !status.trouble.empty()) {
        return not_ready(ETCD_UNAVAILABLE, status.trouble);
    }
    if (status.leadership.leader == 0) {
        return not_ready(NO_LEADER,
                         "no leader is known; a majority of the members must be up. If they have "
                         "moved or were replaced, restart this node with --join HOST:PORT of a "
                         "current member. If a majority is permanently lost, stop this node and "
                         "run otento recover, with --archive if the cluster has an archive");
    }
    const uint64_t applied = inputs.ledger.applied_index;
    // After a start, even a small gap counts: the leader may not have those entries any more, and
    // the node then restarts to fetch the state.
    if (status.leader_commit_index == 0 || applied < status.catch_up_index ||
        applied + READY_LAG_MAX < status.leader_commit_index) {
        return not_ready(CATCHING_UP, fmt::format("catching up: applied log entry {} of {}",
                                                  applied, status.leader_commit_index));
    }
    return std::nullopt;
}

}  // namespace

std::string removal_reason(const ordering::Status& status, uint64_t raft_id) {
    if (!std::ranges::binary_search(status.configuration.removed, raft_id)) {
        return {};
    }
    return fmt::format(
        "this node (raft ID {}) was removed from the cluster; it rejoins under a new ID once "
        "raft_addPeer has been called on a member",
        raft_id);
}

std::string exclusion_reason(const ordering::Status& status, uint64_t raft_id,
                             const std::function<std::string()>& peers_notice) {
    std::string removed = removal_reason(status, raft_id);
    // A single member may not know yet that this node has joined, so a leader counts more.
    return removed.empty() && status.leadership.leader == 0 ? peers_notice() : removed;
}

rpc::Readiness assess_readiness(const ReadinessInputs& inputs) {
    if (inputs.stopping) {
        return not_ready(SHUTTING_DOWN, "shutting down");
    }
    if (auto problem = find_chain_problem(inputs)) {
        return *std::move(problem);
    }
    if (auto problem = find_ordering_problem(inputs)) {
        return *std::move(problem);
    }
    if (inputs.damage) {
        return *inputs.damage;
    }
    rpc::Readiness out{.ready = true, .reason = "in sync", .code = IN_SYNC.name};
    if (inputs.missing_blocks != 0) {
        out.reason += fmt::format(", still fetching {} old blocks from before this node joined",
                                  inputs.missing_blocks);
        out.code = FETCHING_OLD_BLOCKS.name;
    }
    if (!inputs.history_problem.empty()) {
        out.reason += "; " + inputs.history_problem;
        out.code = FETCHING_OLD_BLOCKS.name;
    }
    if (inputs.identity) {
        out.reason += "; " + inputs.identity->reason;
        out.code = inputs.identity->code;
    }
    if (!inputs.orderer.unfit_text.empty()) {
        out.reason += "; not eligible for leadership: " + inputs.orderer.unfit_text;
        out.code = LEADER_INELIGIBLE.name;
    }
    return out;
}

}  // namespace otento::backend
