// What a signer signs: calls of one contract, by whom they are meant for, up to a sum a day.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/uint256.hpp>
#include <wallet/custody/signer.hpp>

#include <map>

namespace otento::custody {

struct PolicyOptions {
    Address contract{};
    uint64_t chain_id = 0;
    std::string treasury_key{};  ///< Of a device; empty: the office's is sealed like all others.
    unsigned decimals = 2;       ///< Of the coin, for sentences.
    // In a day of UTC; zero: no limit.
    uint256 user_daily_limit{};   ///< What one person pays and gives.
    uint256 total_daily_limit{};  ///< What all pay and give, and the office makes.
};

/// One thread.
class Policy {
  public:
    /// @param clock  Outlives this.
    Policy(PolicyOptions options, const Clock& clock)
        : options_(std::move(options)), clock_(clock) {}

    /// Counts what it admits. The error is a sentence for whoever asked.
    [[nodiscard]] Result<void, std::string> authorize(const SignRequest& request);
    [[nodiscard]] const PolicyOptions& options() const noexcept { return options_; }

  private:
    const PolicyOptions options_;
    const Clock& clock_;
    uint64_t day_ = 0;
    std::map<std::string, uint256, std::less<>> user_totals_;  ///< By owner, today.
    uint256 total_;
};

}  // namespace otento::custody
