// Handlers for the catalogue of rewards.
#include <wallet/shop/handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/images.hpp>
#include <wallet/payments/user_text.hpp>
#include <wallet/shop/rewards.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

void write_reward(jsonrpc::Writer& out, const Reward& reward, unsigned decimals) {
    out.begin_object();
    out.key("id").string(reward.position.id);
    out.key("name").string(reward.name);
    out.key("description").string(reward.description);
    out.key("emoji").string(reward.emoji);
    out.key("picture").string(payments::image_url(reward.picture));
    out.key("price").string(money::format_amount(reward.price, decimals));
    if (reward.stock == UNLIMITED_STOCK) {
        out.key("stock").null();
    } else {
        out.key("stock").number(static_cast<uint64_t>(reward.stock));
    }
    out.key("active").boolean(reward.active);
    out.end_object();
}

template <bool INCLUDE_INACTIVE>
api::HandlerResult get_rewards(api::Request& request) {
    TRY(const PageQuery query, read_page_query(request));
    TRY(const auto page, list_rewards(request.database, INCLUDE_INACTIVE, query));
    return page_response(page, [&](jsonrpc::Writer& out, const Reward& reward) {
        write_reward(out, reward, request.context.coin.decimals);
    });
}

/// Parses a stock as users type it, which may be with full-width digits.
Outcome<int64_t> parse_stock(std::string_view typed) {
    if (payments::trim_spaces(typed).empty()) {
        return int64_t{UNLIMITED_STOCK};
    }
    const auto stock = money::parse_amount(typed, 0);
    if (!stock || *stock > uint256(uint64_t{STOCK_MAX})) {
        return fail(INVALID_REQUEST, msg::stock_invalid({.max = STOCK_MAX}));
    }
    return static_cast<int64_t>(stock->limbs[0]);
}

api::HandlerResult post_reward(api::Request& request) {
    const auto sent = [&](std::string_view name) {
        return request.values.contains(name) ? std::optional(request.value(name)) : std::nullopt;
    };
    RewardChange change{.id = request.value("id"),
                        .name = sent("name"),
                        .description = sent("description"),
                        .emoji = sent("emoji"),
                        .picture = sent("picture")};
    if (const auto price = sent("price")) {
        TRY(change.price, payments::parse_coin_amount(request.context.coin, *price));
    }
    if (const auto stock = sent("stock")) {
        TRY(change.stock, parse_stock(*stock));
    }
    TRY(change.active, request.boolean("active"));
    TRY(const Reward reward, save_reward(request.admin_context(), change));
    jsonrpc::Writer out;
    write_reward(out, reward, request.context.coin.decimals);
    return api::json(out.take());
}

}  // namespace

void add_reward_routes(std::vector<api::Route>& out) {
    constexpr std::string_view PAGE =
        "A page of rewards, oldest first. The field 'stock' is null if the stock is unlimited.";
    out.push_back({.method = "GET",
                   .path = "/api/rewards",
                   .access = api::Access::user,
                   .description = "List the rewards that are offered",
                   .fields = with_paging(),
                   .response_description = PAGE,
                   .handler = get_rewards<false>});
    out.push_back({.method = "GET",
                   .path = "/api/admin/rewards",
                   .access = api::Access::admin,
                   .description = "List all rewards, including inactive ones",
                   .fields = with_paging(),
                   .response_description = PAGE,
                   .handler = get_rewards<true>});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/rewards",
         .access = api::Access::admin,
         .description = "Create or change a reward; absent fields keep their values",
         .fields = {{"id", "The reward to change. Without it, a reward is created", false},
                    {"name", "Up to 100 characters; required for a new reward", false},
                    {"description", "Up to 1,000 characters", false},
                    {"emoji", "An emoji that pages show if the reward has no picture", false},
                    {"picture",
                     "A PNG, JPEG or WebP file of up to 45,000 bytes in base64, or empty", false},
                    {"price", "The price as a decimal string; required for a new reward", false},
                    {"stock", "The number of items that are left, or empty for no limit", false},
                    {"active", "false to stop offering the reward", false}},
         .response_description = "The reward.",
         .handler = post_reward});
}

}  // namespace otento::shop
