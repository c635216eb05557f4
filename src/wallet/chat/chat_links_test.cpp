#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/testing/users_fixture.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/chat/chat_links.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>

namespace otento::chat {
namespace {

class ChatCodes : public payments::PaymentsTest {};

TEST_F(ChatCodes, links_a_chat_account_only_with_a_valid_code) {
    EXPECT_FALSE(*link_chat_account(*database, "secret", {"U1", chat_link_code("other", taro)}));
    EXPECT_FALSE(*find_chat_user(*database, "U1"));
    EXPECT_TRUE(*link_chat_account(*database, "secret", {"U1", chat_link_code("secret", taro)}));
    EXPECT_EQ((*find_chat_user(*database, "U1"))->id, taro.id);
}

class ChatLinks : public accounts::UsersTest {
  protected:
    ChatLinks() { keep_chat_links_current(); }
};

TEST_F(ChatLinks, accepts_a_chat_link_code_once) {
    const User jo = verified("jo");
    const std::string code = chat_link_code("s", jo);
    EXPECT_TRUE(*link_chat_account(*database, "s", {"U1", code, "jo"}));
    EXPECT_FALSE(*link_chat_account(*database, "s", {"U2", code}));
    EXPECT_TRUE(*link_chat_account(*database, "s", {"U3", chat_link_code("s", verified("jo"))}));
    ASSERT_TRUE(unlink_chat_account(*database, verified("kim"), "U1"));
    ASSERT_TRUE(unlink_chat_account(*database, jo, "U3"));
    const auto links = *list_chat_links(*database, jo);
    ASSERT_EQ(links.size(), 1u);
    EXPECT_EQ(links[0].label, "jo");
}

TEST_F(ChatLinks, follow_a_merge_and_end_when_the_user_is_disabled) {
    const User jo = verified("jo");
    const User kept = verified("kim");
    ASSERT_TRUE(*link_chat_account(*database, "s", {"U1", chat_link_code("s", jo)}));
    ASSERT_TRUE(accounts::apply_merge(*database, {.duplicate = jo, .kept = kept}));
    EXPECT_EQ((*find_chat_user(*database, "U1"))->id, kept.id);
    const std::string code = chat_link_code("s", kept);
    for (const bool active : {false, true}) {
        ASSERT_TRUE(users::update_user(*database, kept.id, {.active = active}));
    }
    EXPECT_FALSE(*find_chat_user(*database, "U1"));
    EXPECT_FALSE(*link_chat_account(*database, "s", {"U1", code}));
}

}  // namespace
}  // namespace otento::chat
