// The signer's daily limits. The totals are stored in a database, so they survive a restart and
// signers that share the database share the limits.
#pragma once

#include <common/base/clock.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/custody/policy.hpp>
#include <wallet/sql/database.hpp>

#include <functional>
#include <memory>

namespace otento::custody {

/// The owner under which mint allowances are charged. They have a total of their own, which the
/// company-wide limit also bounds, because the company's total counts the mints that use them.
inline constexpr const char* MINT_ALLOWANCES = "mint allowances";

/// A signed transaction and the amount with which it counts toward the limits.
struct Charge {
    Address sender{};
    uint64_t nonce = 0;
    Hash transaction{};
    uint256 amount{};
};

/// Adds up what the signer signs in a UTC day. Of the transactions with one sender and nonce, only
/// the largest counts, because only one can execute. Before it rejects a request, it asks a node
/// which transactions have failed and subtracts them; it does not take the wallet's word for that.
/// Not thread-safe.
class DailyLimits {
  public:
    /// `policy` and `clock` must outlive this object.
    DailyLimits(const PolicyOptions& policy, const Clock& clock);

    /// Returns true if the policy sets a limit. Otherwise nothing is stored.
    [[nodiscard]] bool enabled() const noexcept;
    /// Runs `work` while other signers wait, and then stores its charges durably.
    [[nodiscard]] Result<void, SignError> transact(const std::function<void()>& work);
    /// Adds all of an owner's charges to the totals, or none if that would exceed a limit. Call it
    /// inside transact().
    [[nodiscard]] Result<void, SignError> charge(const std::string& owner,
                                                 const std::vector<Charge>& charges);

  private:
    [[nodiscard]] sql::DbResult<void> open();
    /// Like charge(), but without asking a node. Returns the name of the total that would exceed
    /// its limit, or nothing if the charges were added.
    [[nodiscard]] sql::DbResult<std::optional<std::string>> try_charge(
        const std::string& owner, const std::vector<Charge>& charges);
    /// Replaces the amounts of transactions that are in a block with what they really moved.
    /// Checks those of `owner`, or everybody's if it is empty.
    [[nodiscard]] sql::DbResult<void> settle(const std::string& owner);
    [[nodiscard]] sql::DbResult<uint256> read_total(const std::string& name);
    [[nodiscard]] sql::DbResult<void> write_total(const std::string& name, const uint256& amount);

    const PolicyOptions& policy_;
    const Clock& clock_;
    coin::NodeClient node_;
    std::unique_ptr<sql::Database> database_;  ///< Null until a limit is first checked.
    int64_t day_ = -1;                         ///< Days since the Unix epoch.
};

}  // namespace otento::custody
