// Handlers for the catalogue of rewards.
#include <wallet/money/amount.hpp>
#include <wallet/shop/handlers.hpp>
#include <wallet/shop/rewards.hpp>
#include <wallet/users/images.hpp>
#include <wallet/users/user_text.hpp>

namespace otento::shop {
namespace {

template <bool INCLUDE_INACTIVE>
Outcome<Page<Reward>> get_rewards(Request& request, const api::Paging& in) {
    TRY(const PageQuery query, page_query(in));
    return list_rewards(request.database, INCLUDE_INACTIVE, query);
}

/// Parses a stock as users type it, which may be with full-width digits.
Outcome<int64_t> parse_stock(std::string_view typed) {
    if (users::trim_spaces(typed).empty()) {
        return int64_t{UNLIMITED_STOCK};
    }
    const auto stock = money::parse_amount(typed, 0);
    if (!stock || *stock > uint256(uint64_t{STOCK_MAX})) {
        return fail(INVALID_REQUEST, msg::stock_invalid({.max = STOCK_MAX}));
    }
    return static_cast<int64_t>(stock->limbs[0]);
}

struct RewardFields : api::Input {
    RewardChange reward{
        .id = optional("id", "The reward to change. Without it, a reward is created"),
        .name = change("name", "Up to 100 characters; required for a new reward"),
        .description = change("description", "Up to 1,000 characters"),
        .emoji = change("emoji", "An emoji that pages show if the reward has no picture"),
        .picture = change("picture", api::PICTURE_FIELD),
        .active = flag("active", "false to stop offering the reward")};
    std::optional<std::string> price =
        change("price", "The price as a decimal string; required for a new reward");
    std::optional<std::string> stock =
        change("stock", "The number of items that are left, or empty for no limit");
};

Outcome<Reward> post_reward(Request& request, const RewardFields& in) {
    RewardChange change = in.reward;
    if (in.price) {
        TRY(change.price, payments::parse_coin_amount(request.context.coin, *in.price));
    }
    if (in.stock) {
        TRY(change.stock, parse_stock(*in.stock));
    }
    return save_reward(request.admin_context(), change);
}

}  // namespace

static void describe(Output& out, const Reward& reward) {
    out.type("Reward").field("id", reward.position.id).field("name", reward.name);
    out.field("description", reward.description).field("emoji", reward.emoji);
    out.field("picture", users::image_url(reward.picture)).field("price", reward.price);
    out.field("stock", reward.stock == UNLIMITED_STOCK ? std::nullopt : std::optional(reward.stock),
              "null if it is unlimited");
    out.field("active", reward.active);
}

void add_reward_routes(api::Routes& routes) {
    routes.get("/api/rewards", Access::user, "rewards", get_rewards<false>,
               "List the rewards that are offered, oldest first");
    routes.get("/api/admin/rewards", Access::admin, "allRewards", get_rewards<true>,
               "List all rewards, including inactive ones");
    routes.post("/api/admin/rewards", Access::admin, "saveReward", post_reward,
                "Create or change a reward; absent fields keep their values",
                {.key = api::Key::optional});
}

}  // namespace otento::shop
