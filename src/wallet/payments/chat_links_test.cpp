#include <wallet/payments/chat_links.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>
#include <wallet/payments/testing/users_fixture.hpp>
#include <wallet/payments/user_changes.hpp>

namespace otento::payments {
namespace {

class ChatCodes : public PaymentsTest {};

TEST_F(ChatCodes, links_a_chat_account_only_with_a_valid_code) {
    EXPECT_FALSE(*link_chat_account(*database, "secret", {"U1", chat_link_code("other", taro)}));
    EXPECT_FALSE(*find_chat_user(*database, "U1"));
    EXPECT_TRUE(*link_chat_account(*database, "secret", {"U1", chat_link_code("secret", taro)}));
    EXPECT_EQ((*find_chat_user(*database, "U1"))->id, taro.id);
}

class ChatLinks : public UsersTest {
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

}  // namespace
}  // namespace otento::payments
