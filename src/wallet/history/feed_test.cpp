#include <wallet/history/history.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/social/moderation.hpp>
#include <wallet/social/testing/social_fixture.hpp>

namespace otento::history {
namespace {

class Feed : public social::SocialFixture {};

TEST_F(Feed, keeps_a_hidden_post_hidden_during_and_after_a_ledger_restore) {
    const std::string post = thank(jo, {kim.id, genki.id});
    ASSERT_TRUE(social::set_visibility(*database, aoi, {.post = post, .reason = "Rude"}));
    ASSERT_TRUE(payments::rewind_index(*database, 0));
    finish_jobs();
    EXPECT_EQ(code_of(social::find_post(*database, aoi, post)), "POST_NOT_FOUND");
    confirm();
    EXPECT_TRUE(read_history(*database, genki, {}, 1)->at(0).hidden);
    EXPECT_TRUE(read_feed(*database, {}, 9)->empty());
    finish_jobs();
    EXPECT_EQ(social::find_post(*database, aoi, post)->bonuses.size(), 2u);
    EXPECT_EQ(feed(), std::vector<std::string>{});
}

TEST_F(Feed, leaves_reactions_out_of_the_feed) {
    const std::string post = thank(jo, {kim.id, genki.id});
    ASSERT_TRUE(react(giver(kim, "key"), {.post = post, .emoji = "❤", .amount = 3}));
    confirm();
    EXPECT_EQ(read_feed(*database, {}, 9)->size(), 2u);
}

TEST_F(Feed, filters_the_history_by_type_and_counterpart) {
    add_entry("transfer", {}, jo.address, 1);
    add_entry("transfer", kim.address, jo.address, 2);
    add_entry("made", {}, jo.address, 3);
    add_entry("bonus", aoi.address, jo.address, 3);
    add_entry("bonus", jo.address, kim.address, 4);
    add_entry("transfer", jo.address, {}, 5);
    const auto amounts = [&](const HistoryFilter& filter) {
        const auto entries = *read_history(*database, jo, filter, 5);
        std::string out;
        for (const Entry& entry : entries) {
            out += entry.amount.to_decimal();
        }
        return out;
    };
    EXPECT_EQ(amounts({}), "54321");
    // With this many entries, the filter by counterpart reads the counterpart's index.
    for (int i = 0; i < 1'001; ++i) {
        add_entry("transfer", genki.address, jo.address, 0);
    }
    using enum payments::EntryType;
    EXPECT_EQ(amounts({.type = bonus}), "43");
    EXPECT_EQ(amounts({.type = mint}), "1");
    EXPECT_EQ(amounts({.type = burn}), "5");
    EXPECT_EQ(amounts({.counterparts = {aoi.address, kim.address}}), "432");
    EXPECT_EQ(amounts({.type = transfer, .counterparts = {kim.address}}), "2");
    EXPECT_EQ(amounts({.type = mint, .counterparts = {kim.address}}), "");
}

TEST_F(Feed, is_empty_at_first_and_rejects_an_invalid_cursor) {
    EXPECT_TRUE(read_feed(*database, {}, 10)->empty());
    EXPECT_FALSE(read_feed(*database, {.before = "x"}, 10));
}

}  // namespace
}  // namespace otento::history
