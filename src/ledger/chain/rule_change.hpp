// Rule changes that the ledger itself records
// (docs/internals/adr/0025-rule-changes-in-the-ledger.md).
//
// An empty block carries one record in its mixHash, and appends it to the storage of the account
// RULES_ACCOUNT. The rules of a chain are those of its genesis file with these records applied.
#pragma once

#include <ledger/evm/fork.hpp>
#include <ledger/state/state_view.hpp>
#include <ledger/types/block.hpp>
#include <ledger/types/genesis.hpp>

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace otento::chain {

/// The last 20 bytes of keccak256("otento.rules"). Slot 0 counts the records, which follow it.
[[nodiscard]] const Address& rules_account();

/// One record. docs/reference/seal-format.md gives its encoding.
struct RuleChange {
    enum class Action : uint8_t {
        fork = 1,          ///< Activates the forks after `from`, up to `to`.
        switch_rules = 2,  ///< Replaces GoQuorum's rules with Otento's, at the fork `to`.
        cancel = 3,        ///< Withdraws the previous record.
    };
    /// The number of earlier records. A request that arrives twice is therefore recorded once.
    uint32_t sequence = 0;
    Action action = Action::fork;
    evm::Fork from = evm::Fork::frontier;
    evm::Fork to = evm::Fork::frontier;
    bool by_time = false;
    /// The first block number, or Unix time in seconds, under the new rules. In a request to the
    /// leader, 0 means as soon as possible.
    uint64_t at = 0;
    bool seconds = false;   ///< After a switch, timestamps count seconds instead of nanoseconds.
    bool caps_gas = false;  ///< EIP-7825's limit for one transaction applies with Osaka.
    bool free_gas = false;  ///< After a switch, gas is not charged.
    friend bool operator==(const RuleChange&, const RuleChange&) = default;
};

[[nodiscard]] Hash encode_rule_change(const RuleChange& change);
/// Returns nothing unless `word` is the exact encoding of a record that this release knows.
[[nodiscard]] std::optional<RuleChange> decode_rule_change(const Hash& word);

/// The number of a block, and its time in Unix seconds.
struct BlockMoment {
    uint64_t number = 0;
    uint64_t seconds = 0;
};
[[nodiscard]] BlockMoment moment_of(const types::ChainConfig& config, const types::Header& header);

/// Returns the recorded changes that have not been cancelled, oldest first.
[[nodiscard]] std::vector<RuleChange> scheduled_changes(const types::ChainConfig& config);
/// Returns true if the block at `moment` is under the rules of `change`.
[[nodiscard]] bool is_in_force(const RuleChange& change, const BlockMoment& moment) noexcept;

/// Returns the change that moves a chain to the fork `to` after the block at `moment`, with the
/// defaults for everything that an operator may choose.
[[nodiscard]] RuleChange plan_rule_change(const types::ChainConfig& config,
                                          const BlockMoment& moment, evm::Fork to);
/// Returns `request` with the earliest possible activation after `moment`, if it names none.
[[nodiscard]] RuleChange with_activation(RuleChange request, const BlockMoment& moment) noexcept;
/// Returns why the block at `moment` cannot record `change`, or an empty string if it can.
[[nodiscard]] std::string rule_change_obstacle(const types::ChainConfig& config,
                                               const BlockMoment& moment, const RuleChange& change);

/// Returns why a ledger with `records` cannot have the rules of this genesis file, or an empty
/// string if it can. A record would hide such a difference until it is cancelled or replayed.
[[nodiscard]] std::string conflict_with_records(const types::ChainConfig& genesis,
                                                std::span<const Hash> records);
/// Returns the newest fork that the rules ever reach.
[[nodiscard]] evm::Fork last_fork(const types::ChainConfig& config);

/// Returns the rules of a genesis file with valid `records` applied.
[[nodiscard]] types::ChainConfig with_rule_changes(types::ChainConfig genesis,
                                                   std::vector<Hash> records);

/// Returns the records in a state. Fails if this release does not understand one.
[[nodiscard]] Result<std::vector<Hash>, std::string> read_rule_changes(
    const state::StateView& state);
/// Adds the state change that appends `change` to the records in `before`.
void write_rule_change(const RuleChange& change, const state::StateView& before,
                       state::StateDiff& diff);

/// Returns the fork of a block under Otento's rules, or nothing under any other rules. Rules under
/// which a committed block has a lower result than it had before have dropped a fork.
[[nodiscard]] std::optional<evm::Fork> fork_of_block(const types::ChainConfig& config,
                                                     const types::Header& header) noexcept;

}  // namespace otento::chain
