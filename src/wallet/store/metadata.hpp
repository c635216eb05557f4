// Key-value metadata in the wallet's database, including the description of the coin.
#pragma once

#include <common/base/bytes.hpp>
#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

namespace otento::store {

/// The metadata key under which the database schema version is stored. Changes to users also lock
/// this row, so that they run one at a time.
inline constexpr const char* SCHEMA_VERSION_KEY = "version";
/// The metadata key of a random value that every change to users replaces.
inline constexpr const char* USERS_REVISION_KEY = "users revision";
/// The metadata key under which the wallet stores the number of the next block to scan for contract
/// events.
inline constexpr const char* NEXT_EVENT_BLOCK_KEY = "events";
/// The metadata key under which the wallet stores the first block that the table `balances` does
/// not include. The balances are valid only if it equals the value under NEXT_EVENT_BLOCK_KEY.
inline constexpr const char* BALANCES_BLOCK_KEY = "balances";
/// The metadata key under which the approval limit is stored: the most that one administrator may
/// mint or burn alone, in the coin's smallest unit. Without this entry there is no limit.
inline constexpr const char* APPROVAL_LIMIT_KEY = "limit";
/// The metadata key of the signed transaction that deploys the coin contract.
inline constexpr const char* DEPLOYMENT_KEY = "deployment";
/// The metadata key under which the encrypted master key is stored. The entry exists only if a KMS
/// or PKCS#11 key encrypts the master key.
inline constexpr const char* WRAPPED_MASTER_KEY = "master key";
/// The metadata keys of public values that identify the master key: one for the time before the
/// contract exists, and one that a signer can derive afterwards.
inline constexpr const char* FIRST_MASTER_KEY_KEY = "first master key";
inline constexpr const char* MASTER_KEY_CHECK_KEY = "master key check";
/// The metadata key that exists if employees see their colleagues' ledger addresses by default.
inline constexpr const char* COLLEAGUE_ADDRESSES_KEY = "colleague addresses";
/// The metadata key of the HMAC secret that all wallet instances on this database share.
inline constexpr const char* SHARED_SECRET_KEY = "secret";

/// Returns the metadata value stored under `name`, or an empty string if there is none.
[[nodiscard]] Outcome<std::string> read_metadata(sql::Database& database, const std::string& name);
/// Stores a metadata value, replacing any existing one.
[[nodiscard]] Outcome<void> write_metadata(sql::Database& database, const std::string& name,
                                           const std::string& value);
/// Stores a metadata value unless one exists, and returns the stored value. Concurrent callers all
/// get the same result.
[[nodiscard]] Outcome<std::string> init_metadata(sql::Database& database, const std::string& name,
                                                 const std::string& value);

/// The deployed coin that this wallet manages.
struct Coin {
    std::string name{};
    std::string symbol{};
    unsigned decimals = 2;
    Address contract{};
    uint64_t chain_id = 0;
    uint64_t first_block = 0;  ///< The block in which the contract was deployed.
    /// The secret from which the references of payments are derived (contract_calls.hpp).
    std::string reference_secret{};
};
/// Returns the stored coin. Fails with WALLET_NOT_INITIALIZED before `otento-wallet init` has run.
[[nodiscard]] Outcome<Coin> read_coin(sql::Database& database);
/// Stores the coin. The contract address is written last, so read_coin() never sees a partial one.
[[nodiscard]] Outcome<void> write_coin(sql::Database& database, const Coin& coin);

/// Returns the current time in Unix milliseconds.
[[nodiscard]] uint64_t now_ms();
/// Returns a new random 128-bit ID in hexadecimal.
[[nodiscard]] std::string new_id();

}  // namespace otento::store
