// Genesis document in geth's JSON form with GoQuorum's keys and `config.otento`
// (docs/reference/goquorum-blocks.md#genesis-file).
//
// A document with `config.otento` starts a chain under our own rules; one without is a GoQuorum
// chain and keeps its classic rules. `config.otento` is an object:
//   freeGas    boolean: any gas price is accepted and none is charged. Tools write it into every
//              new genesis; without it prices are charged, as in the first releases.
//   feeMarket  boolean, default false: the EIP-1559 base fee moves
//   transactionGasLimit  most gas of one transaction, in the place of EIP-7825's 16,777,216
//   permissions  who may do what is decided on the ledger, see permission_rules.hpp
//   fork       name of the newest fork, active from block 0 on with all before it; only when no
//   fork is
//              scheduled by its own key. Default: DEFAULT_FORK.
// With one of the next two it belongs to a GoQuorum chain, whose classic rules it completes:
//   switchBlock         height from which Otento's own rules hold, with the keys above
//   quorumUpgradeBlock  height from which GoQuorum 2.6 or later minted; null: never. An import
//                       writes it when it finds it (docs/how-to/migrate-from-goquorum.md).
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/error.hpp>
#include <ledger/types/genesis.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::config {

/// Newest fork of a new chain whose genesis schedules none.
inline constexpr std::string_view DEFAULT_FORK = "osaka";

/// GoQuorum's replacements for `gasLimit` 0 and `difficulty` null.
inline constexpr uint64_t DEFAULT_GAS_LIMIT = 800'000'000;
inline constexpr uint64_t DEFAULT_DIFFICULTY = 131'072;

/// Largest genesis file that is read: ten million accounts.
inline constexpr size_t GENESIS_BYTES_MAX = size_t{1} << 30;

/// Parses a genesis document. Keys match in any case, and of several the last one counts, as in Go.
/// Errors name the place.
/// @param notices  If not null, receives one line for each key that has no meaning here.
/// @param name     Of the file, for messages.
[[nodiscard]] Result<types::Genesis, Error> parse_genesis(
    std::string_view json, std::vector<std::string>* notices = nullptr,
    const std::string& name = "genesis.json");

/// The same from a file, which is never in memory as a whole: what it takes beyond the result is
/// small.
[[nodiscard]] Result<types::Genesis, Error> load_genesis(
    const std::string& path, std::vector<std::string>* notices = nullptr);

/// Loads the genesis file for a new data directory. Unlike load_genesis, it rejects keys that would
/// give the chain other rules in GoQuorum than in Otento, instead of reporting them.
[[nodiscard]] Result<types::Genesis, Error> load_new_genesis(const std::string& path,
                                                             std::vector<std::string>* notices);

/// All but the accounts, whose text is passed over: `alloc` is empty. A million of them cost a
/// fraction of a second and no memory.
[[nodiscard]] Result<types::Genesis, Error> load_genesis_config(const std::string& path);

/// What parse_genesis cannot see in one field: fork order, and what a node of ours can run: classic
/// rules end at Berlin and exclude chain id 1 (its EIP-155 signatures look like private
/// transactions). For `init`.
/// @param public_rules  Chains of Ethereum's public clients are all right: to be looked at.
[[nodiscard]] Result<void, Error> validate_genesis(const types::Genesis& genesis,
                                                   bool public_rules = false);

/// The document again; parse_genesis gives back the same value.
[[nodiscard]] std::string print_genesis(const types::Genesis& genesis);

}  // namespace otento::config
