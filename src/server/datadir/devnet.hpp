// Writes what a cluster for development needs: node keys, static-nodes.json, genesis and funded
// accounts.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <ledger/config/tool_options.hpp>

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace otento::datadir {

/// A genesis document of Otento's own rules, gas for free, each of `accounts` with a billion ether.
/// @param organisation    Administers the ledger's permissions. Empty: the ledger has none.
/// @param administrators  The organisation's network administrators; at least one if it is named.
[[nodiscard]] std::string sample_genesis(uint64_t chain_id, std::span<const Address> accounts,
                                         std::string_view organisation,
                                         std::span<const Address> administrators);

struct DevnetOptions {
    std::string directory;
    std::vector<config::MemberEndpoint> nodes;
    uint64_t chain_id = 1337;
    unsigned accounts = 20;
    std::string organisation{};  ///< If set, the first three accounts administer it.
};

/// Creates DIR/node<i>/{geth/nodekey, static-nodes.json}, DIR/genesis.json (rule set otento) and
/// DIR/accounts.json. Existing files are not overwritten but reported.
[[nodiscard]] Result<void, std::string> write_devnet(const DevnetOptions& options);

}  // namespace otento::datadir
