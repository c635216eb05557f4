// The signing policy: which contract functions each key may call, and the daily amount limits.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/uint256.hpp>
#include <wallet/custody/signer.hpp>

#include <map>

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
    /// The most that all transfers, bonuses and mints may total per UTC day, in the coin's smallest
    /// unit. Zero means no limit.
    uint256 total_daily_limit{};
};

/// Checks signing requests against the policy. Daily totals are kept in memory. Not thread-safe.
class Policy {
  public:
    /// Creates a signing policy whose daily totals start at zero. `clock` must outlive this object.
    Policy(PolicyOptions options, const Clock& clock)
        : options_(std::move(options)), clock_(clock) {}

    /// Checks a request and, if it is allowed, adds its amount to the daily totals. The error
    /// message can be shown to the user.
    [[nodiscard]] Result<void, std::string> authorize(const SignRequest& request);
    [[nodiscard]] const PolicyOptions& options() const noexcept { return options_; }

  private:
    const PolicyOptions options_;
    const Clock& clock_;
    uint64_t day_ = 0;
    /// The amount signed so far in the current UTC day, by the ID of the signing key's owner.
    std::map<std::string, uint256, std::less<>> user_totals_;
    uint256 total_;
};

}  // namespace otento::custody
