// Reads the `alloc` section of a genesis file, which lists the chain's initial accounts.
#pragma once

#include <ledger/config/genesis_values.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::config {

class GenesisAllocReader {
  public:
    explicit GenesisAllocReader(GenesisNotices& notices) : notices_(notices) {}

    /// Reads a JSON object that maps addresses to accounts. It may be called repeatedly with parts
    /// of `alloc`. If an address appears twice, the last entry is used, as in geth.
    [[nodiscard]] Result<void, Error> read(const JsonInput& accounts);

    [[nodiscard]] std::map<Address, types::GenesisAccount> take() { return std::move(accounts_); }

  private:
    Result<types::GenesisAccount, Error> read_account(const JsonInput& account);

    GenesisNotices& notices_;
    std::map<Address, types::GenesisAccount> accounts_;
    bool warned_of_duplicate_ = false;
};

}  // namespace otento::config
