#include <wallet/social/giving.hpp>

#include <wallet/api/responses.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/social/moderation.hpp>
#include <wallet/social/testing/social_fixture.hpp>

namespace otento::social {
namespace {

using State = payments::Payment::State;
using Ids = std::vector<std::string>;

class Giving : public SocialFixture {
  protected:
    NewPost to_both(uint64_t amount) const {
        return {.recipients = {kim.id, genki.id}, .amount = amount, .message = "Thanks"};
    }
    size_t stored_payments() { return run("SELECT 1 FROM payments").size(); }
    size_t events(const std::string& type) {
        return run("SELECT 1 FROM events WHERE type = $1", {type}).size();
    }
};

TEST_F(Giving, counts_pending_and_newer_bonuses_against_the_allowance) {
    const Giver late = giver(jo, "late");
    ASSERT_TRUE(create_post(giver(jo, "first"), to_both(30)));
    const auto rejected = create_post(late, to_both(21));
    ASSERT_EQ(code_of(rejected), "ALLOWANCE_EXCEEDED");
    EXPECT_EQ(rejected.error().text, "your allowance is too small: you have 40 SUN left to give");
    confirm();
    EXPECT_EQ(code_of(create_post(late, to_both(21))), "ALLOWANCE_EXCEEDED");
    EXPECT_EQ(stored_payments(), 2u);
    EXPECT_TRUE(create_post(late, to_both(20)));
}

TEST_F(Giving, stores_no_bonus_if_one_recipient_is_invalid) {
    for (const auto& [other, code] : {std::pair(jo.id, "SELF_PAYMENT"),
                                      {"unknown", "USER_NOT_FOUND"},
                                      {kim.id, "INVALID_REQUEST"}}) {
        EXPECT_EQ(
            code_of(create_post(giver(jo, "key"),
                                {.recipients = {kim.id, other}, .amount = 1, .message = "x"})),
            code);
    }
    NewPost post = to_both(1);
    post.value = "reaction";
    EXPECT_EQ(code_of(create_post(giver(jo, "key"), post)), "INVALID_REQUEST");
    EXPECT_EQ(code_of(create_post(giver(jo, ""), to_both(1))), "IDEMPOTENCY_KEY_REQUIRED");
    EXPECT_EQ(stored_payments(), 0u);
}

TEST_F(Giving, repeats_a_request_without_a_ledger_and_rejects_a_different_one) {
    const auto first = *create_post(giver(jo, "key"), to_both(50));
    Giver offline = giver(jo, "key");
    offline.allowance = fail(CHAIN_UNAVAILABLE, "no node responds");
    EXPECT_EQ(create_post(offline, to_both(50))->post, first.post);
    EXPECT_EQ(
        code_of(create_post(offline, {.recipients = {kim.id}, .amount = 50, .message = "Thanks"})),
        "IDEMPOTENCY_KEY_REUSED");
    EXPECT_EQ(code_of(react(offline, {.post = first.post, .emoji = "👏", .amount = 1})),
              "IDEMPOTENCY_KEY_REUSED");
    offline.idempotency_key = "new";
    EXPECT_EQ(code_of(create_post(offline, to_both(1))), "CHAIN_UNAVAILABLE");
    EXPECT_EQ(stored_payments(), 2u);
}

TEST_F(Giving, has_a_post_in_the_feed_once_it_is_indexed) {
    const auto gift = *create_post(giver(jo, "key"), to_both(5));
    confirm();
    EXPECT_EQ(feed(), Ids{});
    ASSERT_TRUE(index_new_bonuses(*database));
    EXPECT_EQ(feed(), Ids{gift.post});

    ASSERT_TRUE(create_post(giver(jo, "other"), to_both(5)));
    settle("the coin is paused");
    const auto failed = create_post(giver(jo, "other"), to_both(5))->payments;
    EXPECT_EQ(api::deciding_payment(failed).failure, "the coin is paused");
    EXPECT_EQ(api::deciding_payment(failed).state, State::failed);
}

TEST_F(Giving, decides_each_post_of_a_batch_as_a_whole) {
    const auto post = [&](const std::string& key, const NewPost& fields) {
        return *bonus_for_post(*database, jo, key, fields);
    };
    const api::Bonus single{.giver = jo,
                            .recipients = {kim.id},
                            .amount = 10,
                            .message = "Thanks",
                            .idempotency_key = "single"};
    const auto results = give_all(
        giver(jo, ""), {post("a", to_both(30)), post("a", to_both(30)), post("a", to_both(1)),
                        post("b", to_both(21)),
                        post("c", {.recipients = {kim.id, "unknown"}, .amount = 1, .message = "x"}),
                        single, post("d", to_both(15))});
    std::vector<std::string_view> codes;
    std::ranges::transform(results, std::back_inserter(codes), code_of<payments::Accepted>);
    EXPECT_EQ(codes,
              (std::vector<std::string_view>{"", "", "IDEMPOTENCY_KEY_REUSED", "ALLOWANCE_EXCEEDED",
                                             "USER_NOT_FOUND", "", ""}));
    EXPECT_EQ(results[1]->post, results[0]->post);
    EXPECT_TRUE(results[1]->fresh.empty()) << "a repeat is not sent twice";
    EXPECT_EQ(stored_payments(), 5u);
    EXPECT_EQ(run("SELECT nonce FROM people WHERE id = $1", {jo.id})[0].number(), 5);
}

TEST_F(Giving, applies_the_same_rules_to_a_bonus_without_a_post) {
    const auto code = [&](uint64_t amount, const std::string& category,
                          const std::string& message) {
        return code_of(
            give_all(giver(jo, ""), {{jo, {kim.id}, amount, category, message, "key"}})[0]);
    };
    EXPECT_EQ(code(101, "", "Thanks"), "ALLOWANCE_EXCEEDED");
    EXPECT_EQ(code(1, "reaction", "Thanks"), "INVALID_REQUEST");
    EXPECT_EQ(code(1, "", " \u3000"), "INVALID_REQUEST");
    EXPECT_EQ(stored_payments(), 0u);
    EXPECT_EQ(code(100, "any category", "Thanks"), "");
}

TEST_F(Giving, pages_posts_with_several_recipients_without_repeating_one) {
    Ids posts;
    for (int i = 0; i < 5; ++i) {
        posts.insert(posts.begin(), thank(jo, {kim.id, genki.id, aoi.id}));
    }
    run("UPDATE people SET department = 'Sales'");
    finish_jobs();
    for (const size_t limit : {1u, 2u, 5u}) {
        EXPECT_EQ(feed({}, limit), posts);
        EXPECT_EQ(feed({.person = aoi.address}, limit), posts);
        EXPECT_EQ(feed({.department = "Sales"}, limit), posts);
    }
    EXPECT_EQ(feed({.department = ""}), Ids{});
    EXPECT_EQ(code_of(read_post_feed(*database, jo, {}, {.after = "1x"})), "INVALID_REQUEST");
}

TEST_F(Giving, gives_a_reactions_coins_to_the_other_enabled_recipients) {
    const std::string post = thank(jo, {kim.id, genki.id, aoi.id});
    run("UPDATE people SET active = 0 WHERE id = $1", {genki.id});
    const NewReaction reaction{.post = post, .emoji = "❤", .amount = 3};
    ASSERT_EQ(react(giver(kim, "key"), reaction)->payments.size(), 1u);
    EXPECT_EQ(find_post(*database, kim, post)->reactions.at(0).amount, uint256{});
    confirm();
    finish_jobs();
    EXPECT_TRUE(find_post(*database, kim, post)->reactions.at(0).mine);
    EXPECT_EQ(feed(), Ids{post});
    EXPECT_EQ(events("reaction.added"), 0u);

    ASSERT_TRUE(remove_reaction(*database, kim, reaction));
    ASSERT_TRUE(react(giver(kim, "key"), reaction));
    const Reaction left = find_post(*database, kim, post)->reactions.at(0);
    EXPECT_EQ(left.count, 0);
    EXPECT_EQ(left.amount, uint256(3));
    EXPECT_EQ(stored_payments(), 4u);
    EXPECT_EQ(code_of(react(giver(kim, "self"),
                            {.post = thank(jo, {kim.id}), .emoji = "👏", .amount = 1})),
              "SELF_PAYMENT");
}

TEST_F(Giving, notifies_each_recipient_of_a_reaction_once) {
    const NewReaction reaction{.post = thank(jo, {kim.id, genki.id}), .emoji = "🎉"};
    ASSERT_TRUE(react(giver(aoi, ""), reaction));
    ASSERT_TRUE(remove_reaction(*database, aoi, reaction));
    ASSERT_TRUE(react(giver(aoi, ""), reaction));
    EXPECT_EQ(events("reaction.added"), 2u);
    EXPECT_EQ(code_of(react(giver(aoi, ""), {.post = reaction.post, .emoji = "x"})),
              "INVALID_REQUEST");
}

TEST_F(Giving, reopens_dismissed_reports_only_for_a_new_reporter) {
    const std::string post = thank(jo, {kim.id});
    EXPECT_EQ(code_of(dismiss_reports(*database, aoi, post)), "REPORT_NOT_FOUND");
    ASSERT_TRUE(report_post(*database, kim, post, "Rude"));
    ASSERT_TRUE(dismiss_reports(*database, aoi, post));
    ASSERT_TRUE(report_post(*database, kim, post, "Still rude"));
    EXPECT_EQ(*count_open_reports(*database), 0);
    ASSERT_TRUE(report_post(*database, genki, post, ""));
    EXPECT_EQ(list_moderated_posts(*database, aoi, true, {})->items.at(0).reports.size(), 2u);
    EXPECT_EQ(events("post.reported"), 2u);

    EXPECT_EQ(code_of(set_visibility(*database, aoi, {.post = post})), "INVALID_REQUEST");
    ASSERT_TRUE(set_visibility(*database, aoi, {.post = post, .reason = "Rude"}));
    ASSERT_TRUE(set_visibility(*database, genki, {.post = post, .reason = "Rude"}));
    ASSERT_TRUE(dismiss_reports(*database, aoi, post));
    EXPECT_EQ(events("post.hidden"), 1u);
    EXPECT_EQ(list_moderated_posts(*database, aoi, false, {})->items.at(0).outcome, "hidden");
}

}  // namespace
}  // namespace otento::social
