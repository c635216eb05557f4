// Handlers that create and list posts and reactions.
#include <wallet/social/giving.hpp>
#include <wallet/social/handlers.hpp>
#include <wallet/social/post_index.hpp>

#include <algorithm>

namespace otento::social {
namespace {

/// Gives a bonus, and responds when it has finished.
Outcome<api::Sent<api::Progress>> give(Request& request, api::Bonus bonus) {
    TRY_VOID(request.context.intake.give_bonus(
        std::move(bonus), [send = request.send](const Outcome<payments::Accepted>& given) {
            if (!given) {
                send.reject(given.error());
                return;
            }
            send(api::progress_of(given->payments, *send.viewer.outbox, given->post));
        }));
    return api::Sent<api::Progress>{};
}

struct PostFields : api::Input {
    NewPost post{
        .recipients = list("to", "The IDs of 1 to 20 recipients"),
        .amount = amount("amount", "The amount for each recipient, as a decimal string"),
        .value = optional("value", "The ID of one of the company's values from /api/company"),
        .message =
            required("message", "The reason in up to 280 characters, which all users can read")};
};

Outcome<api::Sent<api::Progress>> post_post(Request& request, const PostFields& in) {
    TRY(api::Bonus bonus,
        bonus_for_post(request.database, request.caller(), request.idempotency_key(), in.post));
    return give(request, std::move(bonus));
}

struct ReactionName : PostName {
    std::string emoji = required("emoji", "One of 👏 ❤️ 🎉 🙌 😄 💡");
};
struct ReactionFields : ReactionName {
    std::optional<uint256> coins =
        optional_amount("amount", "The amount for each recipient other than you");
};

Outcome<api::Sent<api::Progress>> post_reaction(Request& request, const ReactionFields& in) {
    const NewReaction reaction{in.post, in.emoji, in.coins.value_or(uint256{})};
    TRY_VOID(catch_up(request));
    if (!reaction.amount.is_zero()) {
        TRY(api::Bonus bonus, bonus_for_reaction(request.database, request.caller(),
                                                 request.idempotency_key(), reaction));
        return give(request, std::move(bonus));
    }
    TRY(std::string post,
        add_reaction(request.database, request.caller(), request.idempotency_key(), reaction));
    request.context.wake_jobs();
    return request.send(api::Progress{.id = std::move(post), .failure = Message()});
}

Outcome<api::Progress> post_reaction_removal(Request& request, const ReactionName& in) {
    TRY_VOID(remove_reaction(request.database, request.caller(), {in.post, in.emoji}));
    return done();
}

struct FeedFields : PageFields {
    std::string filter = choice("filter", "The default is everyone; department means yours",
                                "everyone|department|me");
    std::string person = optional("person", "Instead of a filter, the ID of a giver or recipient");
};

Outcome<Page<Post>> get_posts(Request& request, const FeedFields& in) {
    FeedFilter filter;
    if (!in.person.empty()) {
        TRY(const User person, users::find_owner(request.database, in.person));
        filter.person = person.address;
    } else if (in.filter == "me") {
        filter.person = request.caller().address;
    } else if (in.filter == "department") {
        filter.department = request.caller().department;
    }
    TRY_VOID(catch_up(request));
    return read_post_feed(request.database, request.caller(), filter, in.page);
}

struct PostId : api::Input {
    std::string id = required("id", POST_FIELD);
};

Outcome<Post> get_post(Request& request, const PostId& in) {
    TRY_VOID(catch_up(request));
    if (auto post = find_post(request.database, request.caller(), in.id);
        post || is_post_index_current(request.database).value_or(true)) {
        return post;
    }
    // Another instance may have reported the post as done a moment before the index has it.
    request.context.try_await_job(POST_INDEX_JOB);
    return find_post(request.database, request.caller(), in.id);
}

}  // namespace

Outcome<void> catch_up(const Request& request) {
    TRY(const bool is_due, has_post_refreshes(request.database));
    if (is_due) {
        request.context.try_await_job(POST_INDEX_JOB);
    }
    return {};
}

static void describe(Output& out, const Reaction& reaction) {
    out.type("Reaction").field("emoji", reaction.emoji).field("count", reaction.count);
    out.field("amount", reaction.amount).field("mine", reaction.mine);
    out.field("names", reaction.names, "The first five users who reacted");
}

void describe(Output& out, const Post& post) {
    std::vector<User> recipients;
    std::vector<std::string> transactions;
    std::vector<std::string> reversed;
    for (const PostBonus& bonus : post.bonuses) {
        recipients.push_back(bonus.recipient);
        transactions.push_back(bonus.transaction);
        if (bonus.reversed) {
            reversed.push_back(bonus.transaction);
        }
    }
    out.type("Post").field("id", post.id).field("from", post.author).field("to", recipients);
    out.field("amount", post.amount, "For each recipient").field("value", post.value);
    out.field("message", post.message)
        .field("atMs", post.at_ms)
        .field("transactions", transactions);
    out.field("reversedTransactions", reversed).field("hidden", post.hidden);
    out.field("reversed", reversed.size() == transactions.size());
    out.field("reported", post.reported, "True if you have reported it")
        .field("reactions", post.reactions);
}

void add_post_routes(api::Routes& routes) {
    routes.post("/api/posts", Access::user, "createPost", post_post,
                "Thank one or several colleagues with bonuses from your allowance",
                {.key = api::Key::required, .scope = "bonus", .uses_intake = true});
    routes.get("/api/posts", Access::user, "posts", get_posts,
               "List the posts that are not hidden, newest first");
    routes.get("/api/post", Access::user, "post", get_post,
               "Get a post; only administrators get a hidden one");
    routes.post("/api/posts/react", Access::user, "react", post_reaction,
                "React to a post, optionally with coins from your allowance",
                {.details = "With an amount, the request needs an idempotency key.",
                 .key = api::Key::optional,
                 .scope = "bonus"});
    routes.post("/api/posts/unreact", Access::user, "unreact", post_reaction_removal,
                "Remove your reaction; its coins stay with the recipients", {.scope = "bonus"});
}

}  // namespace otento::social
