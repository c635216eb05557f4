// The catalogue of rewards and their stock.
#pragma once

#include <wallet/approvals/admin_context.hpp>
#include <wallet/shop/paging.hpp>

namespace otento::shop {

/// The value of Reward::stock for a reward that cannot sell out.
inline constexpr int64_t UNLIMITED_STOCK = -1;
inline constexpr int64_t STOCK_MAX = 1'000'000;

struct Reward {
    Position position{};
    std::string name{};
    std::string description{};
    std::string emoji{};
    std::string picture{};  ///< The hash of the picture (users/images.hpp), or empty.
    uint256 price{};
    int64_t stock = UNLIMITED_STOCK;  ///< The number of items that users can still redeem.
    bool active = true;               ///< False if users neither see nor redeem the reward.
};

/// A new reward, or a change to one. Fields without a value are not changed, so a change of the
/// name cannot undo a concurrent redemption's change of the stock.
struct RewardChange {
    std::string id{};  ///< Empty for a new reward, which needs a name and a price.
    std::optional<std::string> name{};
    std::optional<std::string> description{};
    std::optional<std::string> emoji{};
    std::optional<std::string> picture{};  ///< A file in base64, or empty to remove the picture.
    std::optional<uint256> price{};
    std::optional<int64_t> stock{};
    std::optional<bool> active{};
};
/// Validates and stores a change, and records it in the audit log. Repeating the creation of a
/// reward with the same idempotency key returns that reward.
[[nodiscard]] Outcome<Reward> save_reward(const approvals::AdminContext& context,
                                          const RewardChange& change);

/// Returns a page of rewards, oldest first.
[[nodiscard]] Outcome<Page<Reward>> list_rewards(sql::Database& database, bool include_inactive,
                                                 const PageQuery& query);
/// Returns a reward, if it exists, and locks it until the current transaction ends.
[[nodiscard]] Outcome<std::optional<Reward>> lock_reward(sql::Database& database,
                                                         const std::string& id);

/// Deducts one item from a reward's stock. Returns false if the stock is empty or unlimited.
[[nodiscard]] Outcome<bool> take_item(sql::Database& database, const std::string& reward_id);
/// Adds one item to a reward's stock, unless that is unlimited.
[[nodiscard]] Outcome<void> return_item(sql::Database& database, const std::string& reward_id);

/// Returns the error for a reward that does not exist or is not active.
[[nodiscard]] Error reward_not_found();

}  // namespace otento::shop
