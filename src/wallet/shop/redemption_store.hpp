// Reads redemptions together with the states of their payments.
#pragma once

#include <wallet/shop/paging.hpp>

namespace otento::shop {

enum class RedemptionStatus { paying, failed, open, fulfilled, refunding, refunded };
inline constexpr std::string_view REDEMPTION_STATUS_NAMES =
    "paying|failed|open|fulfilled|refunding|refunded";
/// Returns the name of a status, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(RedemptionStatus status) noexcept;
/// Returns the status with this name, or nothing if the name is unknown.
[[nodiscard]] std::optional<RedemptionStatus> redemption_status_from(
    std::string_view name) noexcept;

/// The burn or the mint of a redemption.
struct RedemptionPayment {
    Payment::State state = Payment::State::sending;
    Message failure{};
    std::string transaction{};  ///< The hash in hexadecimal.
};

/// A user's exchange of coins for a reward.
struct Redemption {
    Position position{};
    std::string account_id{};  ///< The account that paid.
    User user{};               ///< That account, or the one into which it was merged.
    std::string reward_id{};
    std::string reward_name{};
    std::string reward_emoji{};
    uint256 price{};
    std::string note{};
    RedemptionPayment payment{};
    bool holds_item = false;  ///< True while an item is deducted from the reward's stock.

    std::optional<RedemptionPayment> refund{};  ///< The latest attempt at a refund.
    int64_t refund_attempts = 0;
    std::string refund_key{};   ///< The idempotency key of that attempt.
    std::string refunded_by{};  ///< The administrator's ID. Empty if a database restore lost it.
    std::string reason{};
    /// True if the ledger has a refund whose payment a database restore has lost.
    bool has_lost_refund = false;

    /// The status for which the stock, the events and the following times were last updated.
    RedemptionStatus stored_status = RedemptionStatus::paying;
    // Each of these is 0 until the wallet has seen that it happened.
    int64_t paid_ms = 0;
    int64_t fulfilled_ms = 0;
    int64_t refunded_ms = 0;

    /// Returns the status that follows from the states of the payments.
    [[nodiscard]] RedemptionStatus status() const noexcept;
    /// Returns true if the stored row agrees with the ledger.
    [[nodiscard]] bool is_settled() const noexcept;
};

/// Returns the redemptions that an SQL condition on the table `r` selects.
[[nodiscard]] Outcome<std::vector<Redemption>> select_redemptions(sql::Database& database,
                                                                  std::string_view condition,
                                                                  std::vector<sql::Value> values);
/// Returns a redemption. Fails with REDEMPTION_NOT_FOUND.
[[nodiscard]] Outcome<Redemption> read_redemption(sql::Database& database, const std::string& id);
/// Like read_redemption(), but first locks the redemption until the current transaction ends.
[[nodiscard]] Outcome<Redemption> lock_redemption(sql::Database& database, const std::string& id);

/// Returns the IDs of some pending redemptions and refunds whose payment has finished.
[[nodiscard]] Outcome<std::vector<std::string>> find_finished_redemptions(sql::Database& database);
/// Returns the IDs of the redemptions whose refund a database restore has lost, or whose payment a
/// ledger restore has undone. It reads all redemptions.
[[nodiscard]] Outcome<std::vector<std::string>> find_restored_redemptions(sql::Database& database);

}  // namespace otento::shop
