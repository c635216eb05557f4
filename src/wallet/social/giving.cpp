#include <wallet/social/giving.hpp>

#include <wallet/social/error_codes.hpp>
#include <wallet/social/posts.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::social {
namespace {

/// Returns the element of EMOJI that `text` is. Keyboards may leave out its variation selector.
Outcome<std::string> parse_emoji(const std::string& text) {
    for (const std::string_view emoji : EMOJI) {
        if (emoji == text || emoji == text + "\uFE0F") {
            return std::string(emoji);
        }
    }
    return fail(INVALID_REQUEST,
                msg::emoji_invalid({.choices = fmt::format("{}", fmt::join(EMOJI, " "))}));
}

}  // namespace

Outcome<api::Bonus> bonus_for_post(sql::Database& database, const User& giver,
                                   const std::string& idempotency_key, const NewPost& post) {
    payments::PostTerms terms{
        .fields = {"post", post.amount.to_decimal(), post.value, post.message}};
    terms.fields.insert(terms.fields.end(), post.recipients.begin(), post.recipients.end());
    if (!post.value.empty()) {
        TRY(const auto value,
            database.run("SELECT 1 FROM company_values WHERE id = $1", {post.value}));
        if (value.empty()) {
            terms.objection.emplace(INVALID_REQUEST, msg::value_unknown());
        }
    }
    return api::Bonus{giver,        post.recipients, post.amount,     post.value,
                      post.message, idempotency_key, std::move(terms)};
}

Outcome<api::Bonus> bonus_for_reaction(sql::Database& database, const User& giver,
                                       const std::string& idempotency_key,
                                       const NewReaction& reaction) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO post_reactions(post, emoji, person, at_ms) VALUES ($1, $2, $3, $4)
        ON CONFLICT DO NOTHING)";
    TRY(const std::string emoji, parse_emoji(reaction.emoji));
    api::Bonus out{.giver = giver,
                   .amount = reaction.amount,
                   .category = std::string(store::REACTION_CATEGORY),
                   .message = emoji,
                   .idempotency_key = idempotency_key};
    payments::PostTerms& terms = out.post.emplace();
    terms.fields = {"reaction", reaction.post, emoji, reaction.amount.to_decimal()};
    const auto post = find_post(database, giver, reaction.post);
    if (!post || post->hidden) {
        terms.objection = post ? Error(POST_NOT_FOUND, msg::post_hidden()) : post.error();
        return out;
    }
    terms.reacts_to = post->id;
    for (const PostBonus& bonus : post->bonuses) {
        const User& user = bonus.recipient;
        if (user.active && user.id != giver.id &&
            std::ranges::count(out.recipients, user.id) == 0) {
            out.recipients.push_back(user.id);
        }
    }
    if (out.recipients.empty() && !reaction.amount.is_zero()) {
        terms.objection.emplace(SELF_PAYMENT, msg::reaction_without_recipient());
    }
    // Another account of the same user may have reacted.
    const auto existing = std::ranges::find(post->reactions, emoji, &Reaction::emoji);
    if (existing == post->reactions.end() || !existing->mine) {
        terms.on_stored = [=, id = post->id](sql::Database& current) -> Outcome<void> {
            TRY_VOID(
                current.run(INSERT, {id, emoji, giver.id, static_cast<int64_t>(store::now_ms())}));
            return {};
        };
    }
    return out;
}

Outcome<std::string> add_reaction(sql::Database& database, const User& user,
                                  const std::string& idempotency_key, const NewReaction& reaction) {
    TRY(const api::Bonus bonus, bonus_for_reaction(database, user, idempotency_key, reaction));
    const payments::PostTerms& terms = *bonus.post;
    return sql::transact(database, [&]() -> Outcome<std::string> {
        TRY(const bool is_new,
            idempotency_key.empty()
                ? Outcome<bool>(true)
                : payments::claim_post_key(database, user, idempotency_key, terms));
        if (is_new && terms.objection) {
            return Err(*terms.objection);
        }
        if (is_new && terms.on_stored) {
            TRY_VOID(terms.on_stored(database));
            std::vector<store::Event> events;
            for (const std::string& recipient : bonus.recipients) {
                // The ID has no time in it, so removing and adding a reaction notifies only once.
                events.push_back({.id = payments::digest_of(
                                      {terms.reacts_to, bonus.message, user.id, recipient}),
                                  .type = std::string(store::REACTION_ADDED),
                                  .user_id = recipient,
                                  .actor_id = user.id,
                                  .subject = terms.reacts_to,
                                  .text = bonus.message});
            }
            TRY_VOID(store::record_events(database, events));
        }
        return std::string(terms.reacts_to);
    });
}

Outcome<void> remove_reaction(sql::Database& database, const User& user,
                              const NewReaction& reaction) {
    TRY(const std::string emoji, parse_emoji(reaction.emoji));
    TRY(const Post post, find_post(database, user, reaction.post));
    TRY(const auto ids, users::account_ids(database, user));
    for (const std::string& id : ids) {
        TRY_VOID(database.run(
            "DELETE FROM post_reactions WHERE post = $1 AND emoji = $2 AND person = $3",
            {post.id, emoji, id}));
    }
    return {};
}

}  // namespace otento::social
