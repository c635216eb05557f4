#include <wallet/payments/history.hpp>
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
    EXPECT_TRUE(payments::read_history(*database, genki, {}, 1)->at(0).hidden);
    EXPECT_TRUE(payments::read_feed(*database, {}, 9)->empty());
    finish_jobs();
    EXPECT_EQ(social::find_post(*database, aoi, post)->bonuses.size(), 2u);
    EXPECT_EQ(feed(), std::vector<std::string>{});
}

TEST_F(Feed, leaves_reactions_out_of_the_feed) {
    const std::string post = thank(jo, {kim.id, genki.id});
    ASSERT_TRUE(react(giver(kim, "key"), {.post = post, .emoji = "❤", .amount = 3}));
    confirm();
    EXPECT_EQ(payments::read_feed(*database, {}, 9)->size(), 2u);
}

}  // namespace
}  // namespace otento::history
