// The signing policy: which contract functions each key may call, and the daily amount limits.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/custody/signer.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::custody {

/// The settings that restrict what a signer signs.
struct PolicyOptions {
    Address contract{};  ///< The coin contract, the only destination of signed transactions.
    uint64_t chain_id = 0;
    /// The name of the treasury key in KMS or on a PKCS#11 token. Empty if that key is stored
    /// encrypted in the database like the users' keys.
    std::string treasury_key{};
    unsigned decimals = 2;  ///< The coin's decimal places, used in error messages.
    /// The most that one user may transfer and give as bonuses per UTC day, in the coin's smallest
    /// unit. Zero means no limit.
    uint256 user_daily_limit{};
    /// The most that all transfers, bonuses, mints, burns and allowances may total per UTC day, in
    /// the coin's smallest unit. Zero means no limit.
    uint256 total_daily_limit{};
    /// The PostgreSQL URL or SQLite file in which the daily totals are stored. A SQLite file must
    /// not be the wallet's, whose write lock the wallet holds while it waits for a signature.
    std::string totals_database = ":memory:";
    /// The JSON-RPC URLs of the nodes from which the signer learns that a transaction has failed.
    std::vector<std::string> nodes{};
};

/// What an authorized call does.
struct AuthorizedCall {
    uint256 amount{};  ///< The amount that counts toward the daily limits.
    /// Set if the call gives this account a mint allowance of `amount`.
    std::optional<Address> minter{};
};
/// Checks that the request's owner may call its contract function. The error message can be shown
/// to the user.
[[nodiscard]] Result<AuthorizedCall, Message> authorize_call(const SignRequest& request);

}  // namespace otento::custody
