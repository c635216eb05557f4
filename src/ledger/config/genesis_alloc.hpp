// `alloc` of a genesis document: the accounts that a chain begins with.
#pragma once

#include <ledger/config/genesis_values.hpp>
#include <ledger/types/genesis.hpp>

namespace otento::config {

class GenesisAllocReader {
  public:
    explicit GenesisAllocReader(GenesisNotices& notices) : notices_(notices) {}

    /// Takes an object of accounts by address, some or all of them. Of an address that stands in
    /// the file twice the last entry counts, as in geth.
    [[nodiscard]] Result<void, Error> read(const JsonInput& accounts);

    [[nodiscard]] std::map<Address, types::GenesisAccount> take() { return std::move(accounts_); }

  private:
    Result<types::GenesisAccount, Error> read_account(const JsonInput& account);

    GenesisNotices& notices_;
    std::map<Address, types::GenesisAccount> accounts_;
    bool told_of_doubles_ = false;
};

}  // namespace otento::config
