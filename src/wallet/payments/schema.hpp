// The wallet's tables, and what is known once for all of them.
#pragma once

#include <common/base/bytes.hpp>
#include <wallet/payments/error.hpp>

namespace otento::payments {

/// Makes what is missing. A database of a later release is refused.
[[nodiscard]] Outcome<void> prepare_tables(sql::Database& database);

[[nodiscard]] Outcome<std::string> read_metadata(sql::Database& database, const std::string& name);
[[nodiscard]] Outcome<void> write_metadata(sql::Database& database, const std::string& name,
                                           const std::string& value);
/// The first value that anybody kept under that name.
[[nodiscard]] Outcome<std::string> init_metadata(sql::Database& database, const std::string& name,
                                                 const std::string& value);

/// The coin that this wallet is about.
struct Coin {
    std::string name{};
    std::string symbol{};
    unsigned decimals = 2;
    Address contract{};
    uint64_t chain_id = 0;
    uint64_t first_block = 0;  ///< Of the contract.
};
/// Refused, if `otento-wallet init` has not been run.
[[nodiscard]] Outcome<Coin> read_coin(sql::Database& database);
[[nodiscard]] Outcome<void> write_coin(sql::Database& database, const Coin& coin);

[[nodiscard]] uint64_t now_ms();
/// 128 random bits in hex.
[[nodiscard]] std::string new_id();

}  // namespace otento::payments
