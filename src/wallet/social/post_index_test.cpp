#include <wallet/social/post_index.hpp>

#include <wallet/payments/entries.hpp>
#include <wallet/payments/index_store.hpp>
#include <wallet/social/statistics.hpp>
#include <wallet/social/testing/social_fixture.hpp>

#include <fmt/format.h>

#include <random>
#include <set>

namespace otento::social {
namespace {

class PostIndex : public SocialFixture {
  protected:
    void SetUp() override { ASSERT_TRUE(database->set_durable(false)); }

    Overview overview(int64_t months) {
        return *read_overview(*database, months, static_cast<uint64_t>(time_ms));
    }

    /// Describes the statistics of the last three months.
    std::set<std::string> figures() {
        const Overview all = overview(3);
        std::set<std::string> out;
        for (const MonthTotal& one : all.months) {
            if (one.bonuses.count != 0 || one.givers != 0 || one.receivers != 0) {
                out.insert(fmt::format("month {} {} {} {} {}", one.month, one.givers, one.receivers,
                                       one.bonuses.count, one.bonuses.amount.to_decimal()));
            }
        }
        for (const ValueTotal& one : all.values) {
            out.insert(fmt::format("value {} {}", one.value, one.total.count));
        }
        for (const DepartmentTotal& one : all.departments) {
            if (one.given.count != 0 || one.givers != 0) {
                out.insert(fmt::format("department {} {} {}", one.department, one.givers,
                                       one.given.count));
            }
        }
        const Recognition own = *read_recognition(*database, kim);
        out.insert(fmt::format("kim {} {}", own.given_count, own.received.amount.to_decimal()));
        out.insert(fmt::format("feed {}", feed({.department = "A"}, 100).size()));
        return out;
    }

    /// Computes the same description directly from the history.
    std::set<std::string> expected_figures(int64_t utc_offset_s) {
        constexpr std::string_view SELECT = R"(
            WITH kept AS (
                SELECT p.address, k.id, k.department FROM people p
                JOIN people k ON k.id = CASE p.merged_into WHEN '' THEN p.id ELSE p.merged_into END),
            posts AS (
                SELECT g.id AS giver, r.id AS receiver, g.department, r.department AS other, tx,
                       amount, category, strftime('%Y-%m', at_ms / 1000 + $1, 'unixepoch') AS month
                FROM entries JOIN kept g ON g.address = sender JOIN kept r ON r.address = receiver
                WHERE kind = 'bonus' AND category <> 'reaction'),
            counted AS (
                SELECT * FROM posts WHERE tx NOT IN (SELECT tx FROM reversals WHERE state = 'done')),
            recent AS (SELECT * FROM counted WHERE month >= $2)
            SELECT printf('month %s %d %d %d %d', month, count(DISTINCT giver),
                          count(DISTINCT receiver), count(*), sum(amount))
            FROM recent GROUP BY month
            UNION SELECT printf('value %s %d', category, count(*)) FROM recent GROUP BY category
            UNION SELECT printf('department %s %d %d', department, count(DISTINCT giver), count(*))
            FROM recent GROUP BY department
            UNION SELECT printf('kim %d %d', total(giver = $3), total(amount * (receiver = $3)))
            FROM counted
            UNION SELECT printf('feed %d', count(*)) FROM posts WHERE 'A' IN (department, other))";
        std::set<std::string> out;
        for (const sql::Row& row :
             run(SELECT, {utc_offset_s, overview(3).months[0].month, kim.id})) {
            out.insert(row.text());
        }
        return out;
    }
};

// Changes the history, users, reversals and time zone at random while the index works in batches.
// Whenever the index is idle, it must agree with a direct computation.
TEST_F(PostIndex, agrees_with_the_history_after_random_changes) {
    std::mt19937 random(37);  // NOLINT: a fixed seed makes the test repeatable
    const auto below = [&](size_t limit) { return static_cast<int64_t>(random() % limit); };
    const auto pick = [&](const auto& all) { return all[random() % std::size(all)]; };
    std::vector<User> users{jo, kim, aoi, genki};
    for (int i = 0; i < 8; ++i) {
        users.push_back(administrator(std::to_string(i)));
    }
    const std::vector<std::string> categories{"help", "idea", "", "reaction"};
    const std::vector<std::string> departments{"A", "B", ""};
    const std::vector<std::string> states{"done", "done", "failed"};
    std::vector<std::string> transactions;
    bool tokyo = false;
    for (size_t round = 0; round < 40; ++round) {
        for (int64_t i = round == 0 ? 900 : below(round % 4 == 0 ? 250 : 6); i > 0; --i) {
            time_ms += below(DAY_MS / 4);
            transactions.push_back(add_entry("bonus", pick(users).address, pick(users).address,
                                             1 + below(9), pick(categories)));
        }
        ASSERT_TRUE(advance_post_index(*database));
        run("UPDATE people SET department = $2 WHERE id = $1", {pick(users).id, pick(departments)});
        run("INSERT INTO reversals(tx, state, reason) VALUES ($1, $2, '') "
            "ON CONFLICT (tx) DO UPDATE SET state = $2",
            {transactions[transactions.size() - 1 - random() % 20], pick(states)});
        if (round % 7 == 3) {
            block -= static_cast<uint64_t>(below(220));
            ASSERT_TRUE(payments::rewind_index(*database, block + 1));
        } else if (round % 9 == 5) {
            tokyo = !tokyo;
            run("UPDATE company SET time_zone = $1", {std::string(tokyo ? "Asia/Tokyo" : "UTC")});
        } else if (round % 10 == 9) {
            run("UPDATE people SET merged_into = $2, active = 0 WHERE id = $1",
                {users[4 + round / 10].id, kim.id});
        }
        ASSERT_TRUE(update_post_index(*database));
        if (round % 2 == 0) {
            finish_jobs();
            ASSERT_EQ(figures(), expected_figures(tokyo ? 9 * 3'600 : 0)) << "round " << round;
        }
    }
}

TEST_F(PostIndex, starts_with_the_newest_bonuses_of_an_existing_history) {
    std::string newest;
    for (int i = 0; i < 450; ++i) {
        newest = add_entry("bonus", jo.address, kim.address, 1);
    }
    ASSERT_TRUE(update_post_index(*database));
    EXPECT_EQ(feed({}, 100).front(), payments::post_id_of(newest));
    EXPECT_EQ(feed({}, 100).size(), 100u);
    EXPECT_FALSE(*update_post_index(*database)) << "requests leave old entries to the job";
    EXPECT_FALSE(*is_post_index_current(*database));
    finish_jobs();
    EXPECT_EQ(feed({}, 100).size(), 450u);
}

TEST_F(PostIndex, records_the_circulation_at_the_end_of_each_month) {
    const auto circulation = [&] {
        finish_jobs();
        std::string out;
        const Overview all = overview(4);
        for (const MonthTotal& month : std::span(all.months).first(3)) {
            out += month.circulation.to_decimal() + " ";
        }
        return out;
    };
    add_entry("transfer", {}, jo.address, 100);
    add_entry("transfer", jo.address, kim.address, 30);
    time_ms += 17 * DAY_MS - 3'600'000;  // The last hour of January in UTC.
    add_entry("made", {}, kim.address, 5);
    time_ms += DAY_MS;
    add_entry("transfer", jo.address, {}, 20);
    time_ms += 30 * DAY_MS;
    EXPECT_EQ(circulation(), "0 105 85 ");
    run("UPDATE company SET time_zone = 'Asia/Tokyo'");
    EXPECT_EQ(circulation(), "0 100 85 ");
    ASSERT_TRUE(payments::rewind_index(*database, block));
    --block;
    add_entry("transfer", jo.address, {}, 20);
    EXPECT_EQ(circulation(), "0 100 105 ") << "the replayed burn is in March";
}

}  // namespace
}  // namespace otento::social
