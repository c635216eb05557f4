// Protocol rules in force for one block, derived from a chain's configuration.
#pragma once

#include <ledger/evm/evm.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::execution {

constexpr uint64_t TX_GAS_MAX_OSAKA = 1 << 24;  ///< EIP-7825

/// All rules of one block. Plain data: tests build their own.
struct Rules {
    evm::Rules evm;
    uint64_t chain_id = 1;
    types::BlobParams blob;          ///< EIP-7840; meaningful from Cancun on.
    bool blob_transactions = false;  ///< Execute type 3; else refused: our chains carry no blobs.
    /// Replay protection where a GoQuorum chain schedules it apart from EIP-158. Absent: with that.
    std::optional<bool> quorum_eip155;
    /// Signatures with the chain's id count before EIP-155, too. GoQuorum took them into its pool
    /// and never mined them, so that no block of its own has any.
    bool early_chain_ids = false;
    bool strict_accounts = true;  ///< EIP-2681 and EIP-3607; GoQuorum knows neither.
    /// GoQuorum v 37/38 (docs/reference/goquorum-blocks.md#private-transactions).
    bool private_transactions = false;
    bool price_must_be_zero = false;   ///< GoQuorum "Gas price not 0".
    bool fee_market = false;           ///< The base fee moves by EIP-1559.
    bool free_gas = false;             ///< Prices are offered and not charged.
    uint64_t tx_gas_max = UINT64_MAX;  ///< Most gas of one transaction: EIP-7825 from Osaka on.
    bool system_calls = false;  ///< EIP-4788, 2935, and the requests of EIP-6110, 7002, 7251.
    std::optional<Address> deposit_contract;  ///< EIP-6110; absent: the main network's.
    uint256 block_reward;                     ///< Wei to the coinbase of every block.

    [[nodiscard]] evm::Fork fork() const noexcept { return evm.fork; }
    [[nodiscard]] bool homestead() const noexcept {
        return at_least(evm::Fork::homestead) && !evm.quorum_no_homestead;
    }
    [[nodiscard]] bool eip155() const noexcept {
        return quorum_eip155.value_or(at_least(evm::Fork::spurious_dragon));
    }
    [[nodiscard]] bool at_least(evm::Fork fork) const noexcept { return evm.fork >= fork; }
};

/// The latest fork active at a block: by number up to Paris, by time in seconds from
/// Shanghai on.
[[nodiscard]] evm::Fork fork_at(const types::ForkSchedule& forks, uint64_t number,
                                uint64_t timestamp) noexcept;

/// Proof-of-work reward by fork: 5, 3, 2 ether, nothing from Paris on (EIP-649, EIP-1234,
/// EIP-3675).
[[nodiscard]] uint256 proof_of_work_reward(evm::Fork fork) noexcept;

/// Blob limits that a fork brings along (EIP-4844, EIP-7691).
[[nodiscard]] types::BlobParams default_blob_params(evm::Fork fork) noexcept;

/// Never fails: an incomplete schedule simply never activates its later forks.
[[nodiscard]] Rules rules_at(const types::ChainConfig& config, uint64_t number,
                             uint64_t timestamp) noexcept;
/// Returns the same for a time in Unix seconds, whatever unit the block's header has.
[[nodiscard]] Rules rules_at_second(const types::ChainConfig& config, uint64_t number,
                                    uint64_t seconds) noexcept;

/// Block numbers and times at which the fork changes after genesis, distinct and ascending.
[[nodiscard]] std::vector<uint64_t> fork_numbers(const types::ForkSchedule& forks);
[[nodiscard]] std::vector<uint64_t> fork_times(const types::ForkSchedule& forks);

}  // namespace otento::execution
