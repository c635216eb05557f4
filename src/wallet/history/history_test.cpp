#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/testing/users_fixture.hpp>
#include <wallet/history/merged_history.hpp>
#include <wallet/payments/testing/engine_fixture.hpp>

namespace otento::history {
namespace {

class History : public payments::EngineTest {};

TEST_F(History, pages_and_filters_the_history) {
    ASSERT_TRUE(index(transfer_log(1, {}, ann.address, 100)));
    ASSERT_TRUE(index(transfer_log(2, ann.address, ben.address, 30)));
    ASSERT_TRUE(index(transfer_log(3, ann.address, {}, 5)));
    const auto types = [&](const HistoryFilter& filter, int64_t limit) {
        const auto entries = *read_history(*database, ann, filter, limit);
        std::string out;
        for (const Entry& entry : entries) {
            out += entry.type + " ";
        }
        return out;
    };
    EXPECT_EQ(types({}, 2), "burn transfer ");
    EXPECT_EQ(types({.before = "2.0"}, 2), "mint ");
    EXPECT_EQ(types({.from_ms = 2'000, .to_ms = 3'000}, 9), "transfer ");
    EXPECT_EQ(types({.from_ms = 1'001, .to_ms = 9'000}, 9), "burn transfer ");
    EXPECT_EQ(types({.from_ms = 9'000}, 9), "");
}

class MergedHistory : public accounts::UsersTest {};

TEST_F(MergedHistory, pages_through_the_history_of_merged_accounts) {
    const User kept = verified("kept");
    const User duplicate = verified("duplicate");
    const User other = verified("other");
    ASSERT_TRUE(accounts::apply_merge(*database, {duplicate, kept}));
    int64_t block = 7;
    const auto add = [&](const char* kind, const User& from, const User& to) {
        ASSERT_TRUE(database->run(
            "INSERT INTO entries(block, position, tx, kind, sender, receiver, amount, category, "
            "at_ms) "
            "VALUES ($1, 0, '', $2, $3, $4, '1', '', 1)",
            {++block, std::string(kind), to_hex0x(from.address), to_hex0x(to.address)}));
    };
    add("transfer", other, duplicate);
    add("bonus", kept, duplicate);
    add("transfer", duplicate, other);
    add("transfer", duplicate, kept);
    add("transfer", other, kept);
    for (const int64_t limit : {1, 2, 9}) {
        std::string seen;
        HistoryFilter filter;
        for (auto page = *read_merged_history(*database, kept, filter, limit); !page.empty();
             page = *read_merged_history(*database, kept, filter, limit)) {
            for (const Entry& entry : page) {
                seen += (entry.outgoing ? " -" : " +") + entry.cursor;
            }
            filter.before = page.back().cursor;
        }
        EXPECT_EQ(seen, " +12.0 -10.0 +9.0 +8.0") << limit;
    }
}

}  // namespace
}  // namespace otento::history
