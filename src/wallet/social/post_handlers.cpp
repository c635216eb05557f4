// Handlers that create and list posts and reactions.
#include <wallet/social/handlers.hpp>

#include <wallet/coin/coin.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/social/giving.hpp>
#include <wallet/social/post_index.hpp>

#include <algorithm>
#include <thread>

namespace otento::social {
namespace {

using api::HandlerResult;
using api::Request;

constexpr uint64_t PAGE_SIZE_MAX = 100;
/// A request waits this long for a wallet that has just started to read the ledger.
constexpr uint64_t STARTUP_WAIT_MS = 1'000;

void write_reaction(jsonrpc::Writer& out, const Reaction& reaction, unsigned decimals) {
    out.begin_object();
    out.key("emoji").string(reaction.emoji);
    out.key("count").number(static_cast<uint64_t>(reaction.count));
    out.key("amount").string(money::format_amount(reaction.amount, decimals));
    out.key("mine").boolean(reaction.mine);
    out.key("names").begin_array();
    for (const std::string& name : reaction.names) {
        out.string(name);
    }
    out.end_array().end_object();
}

/// Reads the caller's allowance at the last block of the history. Each bonus that it does not
/// reflect is then either pending or in a later block.
Outcome<LedgerAllowance> read_ledger_allowance(const Request& request) {
    api::Context& context = request.context;
    payments::IndexStatus index = context.outbox.status();
    for (const uint64_t end_ms = payments::now_ms() + STARTUP_WAIT_MS;
         index.head == 0 && index.problem.empty() && payments::now_ms() < end_ms;
         index = context.outbox.status()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    if (index.hanging) {
        return fail(CHAIN_UNAVAILABLE, index.problem);
    }
    // Only a current history shows whether the request repeats one that a database restore lost.
    if (index.recovering) {
        return fail(CHAIN_UNAVAILABLE, msg::catching_up_retry());
    }
    TRY(const auto position, payments::read_index_position(request.database, context.coin));
    const uint64_t block = std::max(position.next, context.coin.first_block + 1) - 1;
    const std::vector<Bytes> calls{coin::bonus_allowance(request.caller().address)};
    TRY(const auto words, with_code(CHAIN_UNAVAILABLE, context.with_node([&](coin::NodeClient& node) {
            auto results = node.call(context.coin.contract, calls, block);
            // A node may lack the state of that block. At the latest one, a bonus that is not
            // confirmed yet can count twice, but none is missed.
            return results || !node.responding() ? results
                                                 : node.call(context.coin.contract, calls);
        })));
    return LedgerAllowance{.amount = words[0], .block = block};
}

Giver giver_of(const Request& request, bool gives_coins) {
    return {.database = request.database,
            .signer = request.context.signer(),
            .coin = request.context.coin,
            .user = request.caller(),
            .idempotency_key = request.header("idempotency-key"),
            .allowance = gives_coins ? read_ledger_allowance(request) : LedgerAllowance{}};
}

Outcome<net::HttpResponse> gift_response(api::Context& context, sql::Database& database,
                                         const Gift& gift) {
    TRY(GiftState state, read_gift_state(database, gift));
    if (state.awaits_index) {
        TRY_VOID(catch_up(context, database));
        TRY(state, read_gift_state(database, gift));
    }
    const bool pending = state.state == payments::Payment::State::sending;
    if (pending && state.failure.empty()) {
        state.failure = state.awaits_index ? msg::catching_up()
                                           : api::waiting_reason(context.outbox.status());
    }
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(gift.post);
    out.key("state").string(to_string(state.state));
    out.key("failure").string(state.failure);
    net::HttpResponse response = api::json(out.end_object().take());
    response.status = pending ? 202 : 200;
    return response;
}

/// Responds when the request's bonuses have finished, or after PAYMENT_WAIT_MS.
HandlerResult await_gift(Request& request, const Gift& gift) {
    if (gift.payments.empty()) {
        request.context.wake_jobs();
        TRY(auto response, gift_response(request.context, request.database, gift));
        return response;
    }
    auto poll = [gift, &context = request.context, respond = request.respond](
                    sql::Database& database, bool timed_out) {
        auto response = gift_response(context, database, gift);
        if (response && response->status == 202 && !timed_out) {
            return false;
        }
        respond(response ? *std::move(response) : api::error_response(response.error()));
        return true;
    };
    request.context.defer(api::PAYMENT_WAIT_MS, std::move(poll));
    return std::optional<net::HttpResponse>{};
}

HandlerResult post_post(Request& request) {
    TRY(const uint256 amount,
        payments::parse_coin_amount(request.context.coin, request.value("amount")));
    TRY(const Gift gift,
        create_post(giver_of(request, true), {.recipients = request.list,
                                              .amount = amount,
                                              .value = request.value("value"),
                                              .message = request.value("message")}));
    return await_gift(request, gift);
}

HandlerResult post_react(Request& request) {
    NewReaction reaction{.post = request.value("post"), .emoji = request.value("emoji")};
    if (const std::string amount = request.value("amount"); !amount.empty()) {
        TRY(reaction.amount, payments::parse_coin_amount(request.context.coin, amount));
    }
    TRY_VOID(catch_up(request.context, request.database));
    TRY(const Gift gift, add_reaction(giver_of(request, !reaction.amount.is_zero()), reaction));
    return await_gift(request, gift);
}

HandlerResult post_unreact(Request& request) {
    TRY_VOID(remove_reaction(request.database, request.caller(),
                             {.post = request.value("post"), .emoji = request.value("emoji")}));
    return done_response();
}

Outcome<FeedFilter> requested_feed(const Request& request) {
    const std::string filter = request.value("filter");
    if (!filter.empty() && filter != "everyone" && filter != "department" && filter != "me") {
        return fail(INVALID_REQUEST, "the field 'filter' must be everyone, department or me");
    }
    if (const std::string id = request.value("person"); !id.empty()) {
        TRY(const User person, find_person(request.database, id));
        return FeedFilter{.person = person.address};
    }
    return filter == "me"           ? FeedFilter{.person = request.caller().address}
           : filter == "department" ? FeedFilter{.department = request.caller().department}
                                    : FeedFilter{};
}

HandlerResult get_posts(Request& request) {
    TRY(const FeedFilter filter, requested_feed(request));
    TRY(const PageRequest wanted, requested_page(request));
    TRY_VOID(catch_up(request.context, request.database));
    TRY(const auto page, read_post_feed(request.database, request.caller(), filter, wanted));
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (const Post& post : page.items) {
        write_post(out, post, request.context);
    }
    return api::json(out.end_array().key("next").string(page.next).end_object().take());
}

HandlerResult get_post(Request& request) {
    TRY_VOID(catch_up(request.context, request.database));
    TRY(const Post post, find_post(request.database, request.caller(), request.value("id")));
    jsonrpc::Writer out;
    write_post(out, post, request.context);
    return api::json(out.take());
}

void add_reaction_routes(std::vector<api::Route>& out) {
    constexpr api::Field EMOJI_FIELD{"emoji", "One of 👏 ❤️ 🎉 🙌 😄 💡"};
    out.push_back({.method = "POST",
                   .path = "/api/posts/react",
                   .access = api::Access::user,
                   .description = "React to a post, optionally with coins from your allowance",
                   .fields = {POST_FIELD,
                              EMOJI_FIELD,
                              {"amount", "The amount for each recipient other than you", false}},
                   .response_description =
                       "The state: sending, done or failed. With an amount, the request needs an "
                       "Idempotency-Key header; repeating it with the same key gives nothing more.",
                   .handler = post_react,
                   .scope = "bonus",
                   .reads_ledger = true});
    out.push_back({.method = "POST",
                   .path = "/api/posts/unreact",
                   .access = api::Access::user,
                   .description = "Remove your reaction; its coins stay with the recipients",
                   .fields = {POST_FIELD, EMOJI_FIELD},
                   .response_description = "The state, which is done.",
                   .handler = post_unreact,
                   .scope = "bonus"});
}

}  // namespace

Outcome<PageRequest> requested_page(const Request& request) {
    TRY(const auto limit, request.count("limit", PAGE_SIZE_MAX));
    return PageRequest{.after = request.value("after"),
                       .limit = limit.value_or(PageRequest{}.limit)};
}

Outcome<void> catch_up(api::Context& context, sql::Database& database) {
    TRY(const bool worked, update_post_index(database));
    if (worked) {
        TRY(const bool current, is_post_index_current(database));
        if (!current) {
            context.wake_jobs();
        }
    }
    return {};
}

void write_post(jsonrpc::Writer& out, const Post& post, const api::Context& context) {
    const unsigned decimals = context.coin.decimals;
    out.begin_object();
    out.key("id").string(post.id);
    api::write_colleague(out.key("from"), context, post.author);
    out.key("to").begin_array();
    for (const PostBonus& bonus : post.bonuses) {
        api::write_colleague(out, context, bonus.recipient);
    }
    out.end_array();
    out.key("amount").string(money::format_amount(post.amount, decimals));
    out.key("value").string(post.value);
    out.key("message").string(post.message);
    out.key("atMs").number(post.at_ms);
    out.key("transactions").begin_array();
    for (const PostBonus& bonus : post.bonuses) {
        out.string(bonus.transaction);
    }
    out.end_array().key("reversedTransactions").begin_array();
    for (const PostBonus& bonus : post.bonuses) {
        if (bonus.reversed) {
            out.string(bonus.transaction);
        }
    }
    out.end_array();
    out.key("hidden").boolean(post.hidden);
    out.key("reversed").boolean(std::ranges::all_of(post.bonuses, &PostBonus::reversed));
    out.key("reported").boolean(post.reported);
    out.key("reactions").begin_array();
    for (const Reaction& reaction : post.reactions) {
        write_reaction(out, reaction, decimals);
    }
    out.end_array().end_object();
}

net::HttpResponse done_response() {
    return api::json(R"({"state":"done","failure":""})");
}

void add_post_routes(std::vector<api::Route>& out) {
    out.push_back(
        {.method = "POST",
         .path = "/api/posts",
         .access = api::Access::user,
         .description = "Thank one or several colleagues with bonuses from your allowance",
         .fields = {{"to", "The IDs of 1 to 20 recipients", true, true},
                    {"amount", "The amount for each recipient, as a decimal string"},
                    {"value", "The ID of one of the company's values from /api/company", false},
                    {"message", "The reason in up to 280 characters, which all users can read"}},
         .response_description =
             "The post's ID and its state: sending, done or failed. The request needs an "
             "Idempotency-Key header; repeating it with the same key returns the same post.",
         .handler = post_post,
         .scope = "bonus",
         .reads_ledger = true});
    out.push_back(
        {.method = "GET",
         .path = "/api/posts",
         .access = api::Access::user,
         .description = "List the posts in the feed",
         .fields = {{"filter", "everyone (the default), department (yours) or me", false},
                    {"person", "Instead of a filter, the ID of a giver or recipient", false},
                    AFTER_FIELD,
                    LIMIT_FIELD},
         .response_description = "A page of posts with their reactions in 'items', newest first, "
                                 "and the cursor 'next'. Hidden posts are left out.",
         .handler = get_posts});
    out.push_back({.method = "GET",
                   .path = "/api/post",
                   .access = api::Access::user,
                   .description = "Get a post",
                   .fields = {{"id", POST_FIELD.description}},
                   .response_description = "The post. Only administrators get a hidden one.",
                   .handler = get_post});
    add_reaction_routes(out);
}

}  // namespace otento::social
