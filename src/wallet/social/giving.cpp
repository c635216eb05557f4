#include <wallet/social/giving.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/company.hpp>
#include <wallet/payments/events.hpp>
#include <wallet/payments/history.hpp>
#include <wallet/payments/idempotency_key.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/payments/user_text.hpp>
#include <wallet/social/error_codes.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/posts.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace otento::social {
namespace {

using payments::Payment;

/// Returns the first 128 bits of the hash of several texts. Payments' references depend on it, so
/// its input format must not change.
std::string digest_of(const std::vector<std::string>& texts) {
    std::string all;
    for (const std::string& text : texts) {
        all += fmt::format("{}:{}", text.size(), text);
    }
    return to_hex(crypto::keccak256(bytes_of(all))).substr(0, 32);
}

std::string request_id_of(const Giver& giver) {
    return digest_of({giver.user.id, giver.idempotency_key});
}

/// Runs `create` and stores its result under the giver's idempotency key, or returns the result of
/// the earlier request with that key. `fields` identify the request.
template <typename Create>
Outcome<Gift> create_once(const Giver& giver, const std::vector<std::string>& fields,
                          const Create& create) {
    constexpr std::string_view SELECT = R"(
        SELECT r.hash, r.post, l.payment FROM post_requests r
        LEFT JOIN post_payments l ON l.request = r.id WHERE r.id = $1)";
    TRY_VOID(payments::check_idempotency_key_size(giver.idempotency_key));
    sql::Database& database = giver.database;
    return sql::transact(database, [&]() -> Outcome<Gift> {
        TRY_VOID(payments::lock_accounts(database, {&giver.user.id, 1}));
        TRY(const auto earlier, database.run(SELECT, {request_id_of(giver)}));
        if (earlier.empty()) {
            TRY(Gift gift, create());
            TRY_VOID(database.run("INSERT INTO post_requests(id, hash, post) VALUES ($1, $2, $3)",
                                  {request_id_of(giver), digest_of(fields), gift.post}));
            return gift;
        }
        if (earlier[0].text("hash") != digest_of(fields)) {
            return Err(payments::idempotency_key_reused());
        }
        Gift gift{.post = earlier[0].text("post")};
        for (const sql::Row& row : earlier) {
            if (!row.text("payment").empty()) {
                gift.payments.push_back(row.text("payment"));
            }
        }
        return gift;
    });
}

/// Returns the allowance minus the bonuses that came after its block or are still pending.
Outcome<uint256> allowance_left(const Giver& giver) {
    // One statement reads both, because the indexer confirms a payment and adds its entry at once.
    static const std::string SELECT =
        fmt::format(R"(
        SELECT amount FROM payments WHERE state = 'sending' AND signer = $1 AND kind = 'bonus'
        UNION ALL SELECT amount FROM entries WHERE sender = $2 AND {} = {} AND block > $3)",
                    payments::ENTRY_TYPE, static_cast<int>(payments::EntryType::bonus));
    if (!giver.allowance) {
        return Err(giver.allowance.error());
    }
    TRY(const auto rows,
        giver.database.run(SELECT, {giver.user.id, to_hex0x(giver.user.address),
                                    static_cast<int64_t>(giver.allowance->block)}));
    uint256 left = giver.allowance->amount;
    for (const sql::Row& row : rows) {
        left = left - std::min(left, row.amount());
    }
    return left;
}

Outcome<void> check_allowance(const Giver& giver, const uint256& amount, size_t bonuses) {
    TRY(const uint256 left, allowance_left(giver));
    if (amount > left / uint256(bonuses)) {
        return fail(ALLOWANCE_EXCEEDED, msg::allowance_too_small({.amount = money::format_amount(left, giver.coin.decimals), .symbol = giver.coin.symbol}));
    }
    return {};
}

/// Creates a bonus for each recipient of `post`. The caller rolls back after an error.
Outcome<std::vector<Payment>> create_bonuses(const Giver& giver, const NewPost& post) {
    std::vector<payments::PaymentRequest> requests;
    for (const std::string& recipient : post.recipients) {
        requests.push_back(
            {.kind = payments::Kind::bonus,
             .users = {recipient},
             .amount = post.amount,
             .category = post.value,
             .note = post.message,
             .idempotency_key = "post " + digest_of({request_id_of(giver), recipient})});
    }
    // The first pass signs nothing. It validates the bonuses, and finds those that were given
    // before a database restore, which need no allowance.
    std::vector<payments::PaymentOrder> orders;
    for (const payments::PaymentRequest& request : requests) {
        orders.push_back({.caller = &giver.user,
                          .request = &request,
                          .unavailable = Error(ALLOWANCE_EXCEEDED, std::string())});
    }
    TRY(auto results, payments::create_payments(giver.database, giver.signer, giver.coin, orders));
    size_t missing = 0;
    for (size_t i = 0; i < orders.size(); ++i) {
        if (results[i]) {
            TRY_VOID(refresh_bonus(giver.database, to_hex0x(results[i]->payment.transaction)));
        } else if (results[i].error().code == ALLOWANCE_EXCEEDED) {
            ++missing;
        } else {
            return Err(std::move(results[i]).error());
        }
        orders[i].unavailable.reset();
    }
    if (missing != 0) {
        TRY_VOID(check_allowance(giver, post.amount, missing));
        TRY(results, payments::create_payments(giver.database, giver.signer, giver.coin, orders));
    }
    std::vector<Payment> out;
    for (auto& result : results) {
        TRY(payments::CreatedPayment created, std::move(result));
        out.push_back(std::move(created.payment));
    }
    return out;
}

/// Records that `bonuses` belong to a post or, with an emoji, to a reaction to it.
Outcome<Gift> link_bonuses(const Giver& giver, const std::vector<Payment>& bonuses,
                           const std::string& post, std::string_view emoji) {
    constexpr std::string_view INSERT =
        "INSERT INTO post_payments(payment, request, post, emoji) VALUES ($1, $2, $3, $4)";
    Gift out{.post = post};
    sql::Executions rows;
    for (const Payment& bonus : bonuses) {
        out.payments.push_back(bonus.id);
        rows.push_back({bonus.id, request_id_of(giver), post, std::string(emoji)});
    }
    TRY_VOID(giver.database.write_each(INSERT, std::move(rows)));
    return out;
}

Outcome<void> validate_post(const Giver& giver, const NewPost& post) {
    const std::set<std::string> distinct(post.recipients.begin(), post.recipients.end());
    if (distinct.empty() || distinct.size() > POST_RECIPIENTS_MAX ||
        distinct.size() != post.recipients.size()) {
        return fail(INVALID_REQUEST, msg::post_recipients_invalid({.max = POST_RECIPIENTS_MAX}));
    }
    if (payments::trim_spaces(post.message).empty()) {
        return fail(INVALID_REQUEST, msg::bonus_needs_message());
    }
    TRY(const payments::Company company, payments::read_company(giver.database, giver.coin));
    if (!post.value.empty() &&
        std::ranges::count(company.values, post.value, &payments::CompanyValue::id) == 0) {
        return fail(INVALID_REQUEST, msg::value_unknown());
    }
    return {};
}

/// Returns the element of EMOJI that `text` is. Keyboards may leave out its variation selector.
Outcome<std::string> parse_emoji(const std::string& text) {
    for (const std::string_view emoji : EMOJI) {
        if (emoji == text || emoji == text + "\uFE0F") {
            return std::string(emoji);
        }
    }
    return fail(INVALID_REQUEST, msg::emoji_invalid({.choices = fmt::join(EMOJI, " ")}));
}

/// Stores a user's reaction, and returns false if one of their accounts has reacted already.
Outcome<bool> insert_reaction(const Giver& giver, const Post& post, const std::string& emoji) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO post_reactions(post, emoji, person, at_ms) VALUES ($1, $2, $3, $4)
        ON CONFLICT DO NOTHING)";
    const auto existing = std::ranges::find(post.reactions, emoji, &Reaction::emoji);
    if (existing != post.reactions.end() && existing->mine) {
        return false;
    }
    TRY_VOID(giver.database.run(
        INSERT, {post.id, emoji, giver.user.id, static_cast<int64_t>(payments::now_ms())}));
    return true;
}

Outcome<Gift> store_reaction(const Giver& giver, const NewReaction& reaction,
                             const std::string& emoji) {
    TRY(const Post post, find_post(giver.database, giver.user, reaction.post));
    if (post.hidden) {
        return fail(POST_NOT_FOUND, msg::post_hidden());
    }
    std::vector<std::string> recipients;
    for (const PostBonus& bonus : post.bonuses) {
        const User& user = bonus.recipient;
        if (user.active && user.id != giver.user.id &&
            std::ranges::count(recipients, user.id) == 0) {
            recipients.push_back(user.id);
        }
    }
    TRY(const bool added, insert_reaction(giver, post, emoji));
    if (reaction.amount.is_zero()) {
        std::vector<payments::Event> events;
        for (size_t i = 0; added && i < recipients.size(); ++i) {
            // The ID has no time in it, so removing and adding a reaction notifies only once.
            events.push_back({.id = digest_of({post.id, emoji, giver.user.id, recipients[i]}),
                              .type = std::string(payments::REACTION_ADDED),
                              .user_id = recipients[i],
                              .actor_id = giver.user.id,
                              .subject = post.id,
                              .text = emoji});
        }
        TRY_VOID(payments::record_events(giver.database, events));
        return Gift{.post = post.id};
    }
    if (recipients.empty()) {
        return fail(SELF_PAYMENT, msg::reaction_without_recipient());
    }
    TRY(const auto bonuses,
        create_bonuses(giver, {.recipients = recipients,
                               .amount = reaction.amount,
                               .value = std::string(payments::REACTION_CATEGORY),
                               .message = emoji}));
    return link_bonuses(giver, bonuses, post.id, emoji);
}

}  // namespace

Outcome<Gift> create_post(const Giver& giver, const NewPost& post) {
    std::vector<std::string> fields{"post", post.amount.to_decimal(), post.value, post.message};
    fields.insert(fields.end(), post.recipients.begin(), post.recipients.end());
    return create_once(giver, fields, [&]() -> Outcome<Gift> {
        TRY_VOID(validate_post(giver, post));
        TRY(const auto bonuses, create_bonuses(giver, post));
        return link_bonuses(giver, bonuses, payments::post_id_of(to_hex0x(bonuses[0].transaction)),
                            "");
    });
}

Outcome<Gift> add_reaction(const Giver& giver, const NewReaction& reaction) {
    TRY(const std::string emoji, parse_emoji(reaction.emoji));
    const auto store = [&] { return store_reaction(giver, reaction, emoji); };
    if (reaction.amount.is_zero() && giver.idempotency_key.empty()) {
        return sql::transact(giver.database, store);
    }
    return create_once(giver, {"reaction", reaction.post, emoji, reaction.amount.to_decimal()},
                       store);
}

Outcome<void> remove_reaction(sql::Database& database, const User& user,
                              const NewReaction& reaction) {
    TRY(const std::string emoji, parse_emoji(reaction.emoji));
    TRY(const Post post, find_post(database, user, reaction.post));
    TRY(const auto ids, payments::account_ids(database, user));
    for (const std::string& id : ids) {
        TRY_VOID(database.run(
            "DELETE FROM post_reactions WHERE post = $1 AND emoji = $2 AND person = $3",
            {post.id, emoji, id}));
    }
    return {};
}

Outcome<GiftState> read_gift_state(sql::Database& database, const Gift& gift) {
    constexpr std::string_view SELECT = R"(
        SELECT p.state, p.failure, b.post FROM payments p
        LEFT JOIN post_bonuses b ON b.tx = p.tx WHERE p.id = $1)";
    sql::Executions ids;
    for (const std::string& id : gift.payments) {
        ids.push_back({id});
    }
    TRY(const auto found, database.run_each(SELECT, std::move(ids)));
    GiftState out;
    bool unindexed = false;
    for (const std::vector<sql::Row>& rows : found) {
        if (rows.empty()) {
            return fail(INTERNAL_ERROR, msg::payment_missing());
        }
        const sql::Row& row = rows[0];
        if (row.text("state") == to_string(Payment::State::sending)) {
            return GiftState{.state = Payment::State::sending, .failure = row.text("failure")};
        }
        if (row.text("state") == to_string(Payment::State::failed)) {
            out = {.state = Payment::State::failed, .failure = row.text("failure")};
        } else {
            unindexed = unindexed || row.text("post") != gift.post;
        }
    }
    return unindexed ? GiftState{.state = Payment::State::sending, .awaits_index = true} : out;
}

}  // namespace otento::social
