#include <wallet/shop/rewards.hpp>

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/shop/error_codes.hpp>
#include <wallet/users/images.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

constexpr size_t REWARD_NAME_CHARACTERS_MAX = 100;
constexpr size_t DESCRIPTION_CHARACTERS_MAX = 1'000;
/// The longest emoji sequences have ten code points.
constexpr size_t EMOJI_CHARACTERS_MAX = 10;

constexpr std::string_view SELECT_REWARDS =
    "SELECT created_ms, id, name, description, emoji, picture, price, stock, active FROM rewards ";

constexpr std::string_view UPSERT_REWARD = R"(
    INSERT INTO rewards(created_ms, id, name, description, emoji, picture, price, stock, active)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
    ON CONFLICT (id) DO UPDATE
    SET name = $3, description = $4, emoji = $5, picture = $6, price = $7, stock = $8, active = $9)";

Reward reward_of(const sql::Row& row) {
    return {.position = {.created_ms = row.number("created_ms"), .id = row.text("id")},
            .name = row.text("name"),
            .description = row.text("description"),
            .emoji = row.text("emoji"),
            .picture = row.text("picture"),
            .price = row.amount("price"),
            .stock = row.number("stock"),
            .active = row.flag("active")};
}

Outcome<void> apply_change(sql::Database& database, const RewardChange& change, Reward& reward) {
    reward.name = std::string(users::trim_spaces(change.name.value_or(reward.name)));
    reward.description = change.description.value_or(reward.description);
    reward.emoji = std::string(users::trim_spaces(change.emoji.value_or(reward.emoji)));
    reward.price = change.price.value_or(reward.price);
    reward.stock = change.stock.value_or(reward.stock);
    reward.active = change.active.value_or(reward.active);
    if (reward.name.empty() || reward.price.is_zero()) {
        return fail(INVALID_REQUEST, msg::reward_invalid());
    }
    TRY_VOID(check_length("name", reward.name, REWARD_NAME_CHARACTERS_MAX));
    TRY_VOID(check_length("description", reward.description, DESCRIPTION_CHARACTERS_MAX));
    TRY_VOID(check_length("emoji", reward.emoji, EMOJI_CHARACTERS_MAX));
    TRY_VOID(check_amount(reward.price));
    // A client may send back the URL that it has received.
    if (change.picture && *change.picture != users::image_url(reward.picture)) {
        TRY(reward.picture, users::replace_image(database, "reward " + reward.position.id,
                                                 reward.picture, *change.picture));
    }
    return {};
}

/// Returns the audit log's description of a reward that was just created or changed.
Message describe_reward(const Reward& reward, bool is_new, unsigned decimals) {
    const std::string price = money::format_amount(reward.price, decimals);
    const Message stock =
        reward.stock == UNLIMITED_STOCK ? msg::unlimited_stock() : Message(reward.stock);
    const Message terms = reward.active
                              ? msg::active_reward_terms({.price = price, .stock = stock})
                              : msg::inactive_reward_terms({.price = price, .stock = stock});
    return is_new ? msg::created_reward({.name = reward.name, .terms = terms})
                  : msg::changed_reward({.name = reward.name, .terms = terms});
}

}  // namespace

Outcome<Reward> save_reward(const approvals::AdminContext& context, const RewardChange& change) {
    sql::Database& database = context.database;
    const bool is_new = change.id.empty();
    const std::string& key = context.idempotency_key;
    const std::string id =
        !is_new ? change.id
        : key.empty()
            ? store::new_id()
            : derive_id(context.coin, {"reward", context.admin.id, key, change.name.value_or("")});
    return approvals::transact_as_admin(database, [&]() -> Outcome<Reward> {
        TRY(const auto stored, lock_reward(database, id));
        if (stored && is_new) {
            return *stored;
        }
        if (!stored && !is_new) {
            return Err(reward_not_found());
        }
        Reward reward = stored.value_or(
            Reward{.position = {.created_ms = static_cast<int64_t>(store::now_ms()), .id = id}});
        TRY_VOID(apply_change(database, change, reward));
        TRY_VOID(database.run(
            UPSERT_REWARD, {reward.position.created_ms, id, reward.name, reward.description,
                            reward.emoji, reward.picture, reward.price.to_decimal(), reward.stock,
                            int64_t{reward.active ? 1 : 0}}));
        TRY_VOID(approvals::record_audit_event(
            database, context.admin, describe_reward(reward, is_new, context.coin.decimals)));
        return reward;
    });
}

Outcome<Page<Reward>> list_rewards(sql::Database& database, bool include_inactive,
                                   const PageQuery& query) {
    const Position after = query.after.value_or(Position{});
    TRY(const auto rows,
        database.run(std::string(SELECT_REWARDS) +
                         "WHERE (created_ms, id) > ($1, $2) AND active >= $3 "
                         "ORDER BY created_ms, id LIMIT $4",
                     {after.created_ms, after.id, int64_t{include_inactive ? 0 : 1},
                      static_cast<int64_t>(query.limit + 1)}));
    std::vector<Reward> out;
    std::ranges::transform(rows, std::back_inserter(out), reward_of);
    return page_of(std::move(out), query.limit);
}

Outcome<std::optional<Reward>> lock_reward(sql::Database& database, const std::string& id) {
    TRY(const auto rows,
        database.run(database.locking(std::string(SELECT_REWARDS) + "WHERE id = $1"), {id}));
    return rows.empty() ? std::nullopt : std::optional(reward_of(rows[0]));
}

Outcome<bool> take_item(sql::Database& database, const std::string& reward_id) {
    TRY(const auto rows,
        database.run("UPDATE rewards SET stock = stock - 1 WHERE id = $1 AND stock > 0 RETURNING 1",
                     {reward_id}));
    return !rows.empty();
}

Outcome<void> return_item(sql::Database& database, const std::string& reward_id) {
    TRY_VOID(database.run("UPDATE rewards SET stock = stock + 1 WHERE id = $1 AND stock >= 0",
                          {reward_id}));
    return {};
}

Error reward_not_found() {
    return {REWARD_NOT_FOUND, msg::reward_not_found()};
}

}  // namespace otento::shop
