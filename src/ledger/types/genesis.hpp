// Genesis document as plain data: geth's JSON form, plus `config.otento`. config/ parses it, chain/
// builds block 0 from it.
#pragma once

#include <ledger/types/account.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace otento::types {

/// Activation by block number up to Paris, by timestamp from Shanghai on; absent: never.
struct ForkSchedule {
    std::optional<uint64_t> homestead_block;
    std::optional<uint64_t> eip150_block;
    std::optional<uint64_t> eip155_block;
    std::optional<uint64_t> eip158_block;
    std::optional<uint64_t> byzantium_block;
    std::optional<uint64_t> constantinople_block;
    std::optional<uint64_t> petersburg_block;
    std::optional<uint64_t> istanbul_block;
    std::optional<uint64_t> berlin_block;
    std::optional<uint64_t> london_block;
    std::optional<uint64_t>
        paris_block;  ///< mergeNetsplitBlock, or 0 with terminalTotalDifficulty 0.
    std::optional<uint64_t> shanghai_time;
    std::optional<uint64_t> cancun_time;
    std::optional<uint64_t> prague_time;
    std::optional<uint64_t> osaka_time;
    friend bool operator==(const ForkSchedule&, const ForkSchedule&) = default;
};

/// Blob limits from a time on (EIP-7840, EIP-7892). Counts are blobs per block.
struct BlobParams {
    uint64_t time = 0;  ///< Activation, seconds.
    uint64_t target = 0;
    uint64_t max = 0;
    uint64_t update_fraction = 0;
    friend bool operator==(const BlobParams&, const BlobParams&) = default;
};

/// `ethereum`: chains of standard Ethereum clients, imported for tests and tools: rewards, base
/// fee, blobs and system calls by fork; header rules of the Yellow Paper and of the merge, proofs
/// of work unchecked.
enum class RuleSet : uint8_t { classic, otento, ethereum };

/// Largest contract from a block on, in bytes.
struct CodeSizeStep {
    uint64_t block = 0;
    uint64_t bytes_max = 0;
    friend bool operator==(const CodeSizeStep&, const CodeSizeStep&) = default;
};

/// The size limit for new transactions from a block on, in bytes.
struct TxSizeStep {
    uint64_t block = 0;
    uint64_t bytes_max = 0;
    friend bool operator==(const TxSizeStep&, const TxSizeStep&) = default;
};

/// Contracts on the chain that say who may do what, and where they are
/// (docs/reference/permission-contracts.md#configuration).
struct PermissionRules {
    enum class Model : uint8_t { v1, v2 };
    Model model = Model::v2;
    uint64_t from_block = 0;  ///< Everybody may do everything in those before it.
    Address upgradable;
    Address facade;  ///< What everybody calls.
    Address implementation;
    Address organisations;
    Address nodes;
    Address roles;
    Address accounts;
    Address voters;
    std::string admin_organisation;  ///< Of the network's administrators.
    std::string admin_role;          ///< Theirs.
    std::string organisation_role;   ///< Of an organisation's administrator.
    uint64_t breadth = 4;            ///< Parts that one part of an organisation can have.
    uint64_t depth = 4;              ///< Levels of them, the organisation included.
    std::vector<Address> first_administrators;  ///< Of the network.
    struct FirstNode {
        std::string key;  ///< 128 hexadecimal digits.
        std::string host;
        uint16_t p2p_port = 0;
        uint16_t raft_port = 0;
        friend bool operator==(const FirstNode&, const FirstNode&) = default;
    };
    std::vector<FirstNode> first_nodes;  ///< Of the administrators' organisation.
    friend bool operator==(const PermissionRules&, const PermissionRules&) = default;
};

/// What the blocks of a GoQuorum chain do not say themselves
/// (docs/reference/goquorum-blocks.md#rule-profiles).
struct ClassicOptions {
    /// From here on the nodes ran GoQuorum 2.6 or later: STATICCALL touches, and Constantinople
    /// brings Petersburg along. Before it 2.2 to 2.5 (geth 1.8.18), which know no later fork.
    /// Absent: never.
    std::optional<uint64_t> upgrade_block;
    /// True once `upgrade_block` was given by the operator or found by an import; else it is what
    /// the fork schedule suggests.
    bool upgrade_known = false;
    std::optional<uint64_t> gas_price_block;  ///< enableGasPriceBlock: prices above 0 from here on.
    std::optional<uint64_t> permission_block;  ///< qip714Block: the first with permissions.
    std::optional<uint64_t> switch_block;      ///< Otento's own rules from this block on.
    ForkSchedule switch_forks;                 ///< Forks that are active from switch_block on.
    bool keeps_nanoseconds = false;            ///< Timestamps keep their unit after the switch.
    friend bool operator==(const ClassicOptions&, const ClassicOptions&) = default;
};

/// What only standard Ethereum chains say.
struct EthereumOptions {
    /// Of forks that put off the difficulty bomb: they change no rule here, but count in fork ids
    /// (EIP-2124). Ascending.
    std::vector<uint64_t> bomb_fork_blocks;
    std::optional<Address> deposit_contract;  ///< EIP-6110; absent: the main network's.
    friend bool operator==(const EthereumOptions&, const EthereumOptions&) = default;
};

constexpr uint64_t TX_GAS_MIN = 21'000;  ///< Yellow Paper G_transaction: what a transfer takes.

struct ChainConfig {
    uint64_t chain_id = 0;
    ForkSchedule forks;
    RuleSet rule_set = RuleSet::otento;  ///< Of block 1; rule_set_at() knows about a switch.
    uint64_t code_size_max = 24576;      ///< Bytes, from block 0 on; `maxCodeSize` is in KiB.
    std::vector<CodeSizeStep> code_size_steps;  ///< Later sizes, by ascending block.
    uint64_t tx_size_max = 131072;          ///< Bytes; `txnSizeLimit` is in KiB. Pool rule only.
    bool fee_market = false;                ///< EIP-1559 base fee moves; else it stays at 0.
    bool free_gas = false;                  ///< Any price may be offered, and none is charged.
    std::optional<uint64_t> tx_gas_max;     ///< In the place of EIP-7825's limit.
    std::vector<BlobParams> blob_schedule;  ///< By ascending time; empty: what the forks prescribe.
    ClassicOptions classic;                 ///< Only of a GoQuorum chain.
    EthereumOptions ethereum;               ///< Only of RuleSet::ethereum.
    /// Null: everybody may do everything.
    std::shared_ptr<const PermissionRules> permissions;
    /// Later values of `tx_size_max`, by ascending block. They do not affect a block's validity.
    std::vector<TxSizeStep> tx_size_steps = {};
    /// The ledger's own records that the other fields include (chain/rule_change.hpp). The rules
    /// of a genesis file have none.
    std::vector<Hash> rule_changes = {};

    /// Rules of one block: classic before the switch, otento from it on.
    [[nodiscard]] RuleSet rule_set_at(uint64_t number) const noexcept {
        const bool switched =
            rule_set == RuleSet::classic && classic.switch_block && number >= *classic.switch_block;
        return switched ? RuleSet::otento : rule_set;
    }
    /// Returns true if the chain began under GoQuorum's rules. Its clients were written for
    /// GoQuorum, so JSON-RPC keeps that behaviour where geth's differs, also after the switch.
    [[nodiscard]] bool serves_as_goquorum() const noexcept { return rule_set == RuleSet::classic; }
    /// Forks that count for one block.
    [[nodiscard]] const ForkSchedule& forks_at(uint64_t number) const noexcept {
        return rule_set_at(number) == rule_set ? forks : classic.switch_forks;
    }
    [[nodiscard]] uint64_t code_size_at(uint64_t number) const noexcept {
        uint64_t out = code_size_max;
        for (const CodeSizeStep& step : code_size_steps) {
            out = number >= step.block ? step.bytes_max : out;
        }
        return out;
    }
    /// Returns the size limit for a transaction that a client submits for block `number`.
    [[nodiscard]] uint64_t tx_size_at(uint64_t number) const noexcept {
        uint64_t out = tx_size_max;
        for (const TxSizeStep& step : tx_size_steps) {
            out = number >= step.block ? step.bytes_max : out;
        }
        return out;
    }
    /// True where prices are offered and not charged.
    [[nodiscard]] bool free_gas_at(uint64_t number) const noexcept {
        return free_gas && rule_set_at(number) == RuleSet::otento;
    }
    /// Units of a header's timestamp in a second: nanoseconds (classic, and after a switch that
    /// keeps them) or seconds.
    [[nodiscard]] uint64_t time_units_at(uint64_t number) const noexcept {
        return rule_set_at(number) == RuleSet::classic || classic.keeps_nanoseconds ? 1'000'000'000
                                                                                    : 1;
    }
};

struct GenesisAccount {
    uint64_t nonce = 0;
    uint256 balance;
    Bytes code;
    std::map<Hash, Hash> storage;
};

struct Genesis {
    ChainConfig config;
    FixedBytes<8> nonce;
    uint64_t timestamp = 0;
    Bytes extra_data;
    uint64_t gas_limit = 0;
    uint256 difficulty;
    Hash prev_randao;
    Address coinbase;
    std::optional<uint256> base_fee_per_gas;
    std::map<Address, GenesisAccount> alloc;
};

}  // namespace otento::types
