// The rules for redemptions. The treasury burns the price, and a refund mints it again. Each of the
// two has one reference, so the contract executes it at most once.
#pragma once

#include <wallet/approvals/audit_log.hpp>
#include <wallet/shop/redemption_store.hpp>

namespace otento::shop {

/// The category of the payments that burn and refund a reward's price.
inline constexpr std::string_view REWARD_CATEGORY = "reward";

/// The kind of a refund in the audit log and in proposals.
inline constexpr const char* REFUND_ACTION = "refund";

/// What a user wants to redeem.
struct RewardOrder {
    std::string reward_id{};
    uint256 price{};  ///< The price that the user has seen.
    std::string note{};
};
/// Takes an item from the stock and creates the payment. Repeating the request with the same
/// idempotency key returns the same redemption, and charges nothing even after a database restore.
[[nodiscard]] Outcome<Redemption> redeem(const Services& services, const Spending& spending,
                                         const RewardOrder& order);

/// Marks a paid redemption as fulfilled. Repeating it changes nothing.
[[nodiscard]] Outcome<Redemption> fulfill_redemption(const approvals::AdminContext& context,
                                                     const std::string& id);

struct RefundOrder {
    std::string redemption_id{};
    std::string reason{};
};
struct RefundResult {
    Redemption redemption{};
    std::string proposal_id{};  ///< Not empty if the refund waits for a second administrator.
};
/// Starts to return the price of a paid redemption, unless that has already begun. After a failure,
/// a request with another idempotency key tries again. The refund of a fulfilled redemption counts
/// against the approval limit.
[[nodiscard]] Outcome<RefundResult> refund_redemption(const approvals::AdminContext& context,
                                                      const RefundOrder& order);
/// Carries out the proposal of a refund.
[[nodiscard]] Outcome<approvals::Submission> approve_refund(const approvals::AdminContext& context,
                                                            approvals::AuditRecord record);

/// Updates a redemption's stored status, the reward's stock and the events to agree with the
/// ledger, and returns the result. Writes nothing if they already do.
[[nodiscard]] Outcome<Redemption> settle_redemption(const Services& services,
                                                    const std::string& id);
[[nodiscard]] Outcome<void> settle_redemptions(const Services& services,
                                               std::span<const std::string> ids);

/// Returns a page of a user's redemptions, newest first.
[[nodiscard]] Outcome<Page<Redemption>> list_own_redemptions(sql::Database& database,
                                                             const User& user,
                                                             const PageQuery& query);
/// Returns a page of all users' redemptions, or of those with one stored status, newest first.
[[nodiscard]] Outcome<Page<Redemption>> list_redemptions(sql::Database& database,
                                                         std::optional<RedemptionStatus> status,
                                                         const PageQuery& query);

}  // namespace otento::shop
