// Tests the way from entries and events to notifications and claimed messages, on SQLite.
#include <wallet/notify/collector.hpp>

#include <common/base/hex.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/notify/outbox.hpp>
#include <wallet/notify/webhooks.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

namespace otento::notify {
namespace {

using store::Event;

class CollectorTest : public approvals::AdminFixture {
  protected:
    void add_entry(int64_t block, const std::string& tx, const std::string& kind, int64_t at_ms) {
        ASSERT_TRUE(
            database->run("INSERT INTO entries VALUES ($1, (SELECT count(*) FROM entries), $2, $3, "
                          "$4, $5, '5', '', $6)",
                          {block, tx, kind, to_hex0x(kim.address), to_hex0x(jo.address), at_ms}));
    }
    void add_event(const std::string& id, std::string_view type, const std::string& user_id) {
        ASSERT_TRUE(store::record_event(*database, {.id = id,
                                                    .type = std::string(type),
                                                    .user_id = user_id,
                                                    .actor_id = aoi.id,
                                                    .subject = "s",
                                                    .text = "t"}));
    }
    /// Handles one batch, and returns true if the queue has more.
    bool collect_once(Queue queue) {
        const Batch batch = *read_batch(*database, queue, 0);
        EXPECT_TRUE(store_batch(*database, batch, options, coin));
        return batch.has_more;
    }
    void collect() {
        for (const Queue queue :
             {Queue::bonuses, Queue::transfers, Queue::single_events, Queue::bulk_events}) {
            while (collect_once(queue)) {
            }
        }
    }
    /// Returns the subjects of a user's notifications, oldest first.
    std::string subjects(const users::User& user) {
        const auto all = *list_notifications(*database, user.id, INT64_MAX, 100);
        std::string out;
        for (const Notification& notification : all) {
            out.insert(0, notification.subject);
        }
        return out;
    }
    std::optional<Delivery> claim(const std::string& destination = EMAIL_DESTINATION) {
        return *sql::transact(*database, [&] { return claim_delivery(*database, destination); });
    }
    int64_t count(std::string_view table) {
        return database->run(fmt::format("SELECT count(*) FROM {}", table))->front().number();
    }

    Options options{.smtp = {.url = "smtp://127.0.0.1"}};
};

TEST_F(CollectorTest, a_batch_that_two_instances_read_is_stored_once) {
    add_entry(1, "a", "bonus", 10);
    const Batch stale = *read_batch(*database, Queue::bonuses, 0);
    add_entry(2, "b", "bonus", 20);
    collect();
    ASSERT_TRUE(store_batch(*database, stale, options, coin));
    EXPECT_EQ(subjects(jo), "ab");
    EXPECT_EQ(count("deliveries"), 2);
    EXPECT_TRUE(read_batch(*database, Queue::bonuses, 0)->activities.empty());
}

TEST_F(CollectorTest, follows_a_restored_ledger_that_has_grown_past_the_cursor) {
    add_entry(1, "a", "transfer", 10);
    add_entry(5, "b", "transfer", 20);
    collect();
    ASSERT_TRUE(database->run("DELETE FROM entries WHERE block > 1"));
    add_entry(2, "c", "transfer", 30);
    add_entry(6, "b", "transfer", 40);
    add_entry(7, "d", "transfer", 50);
    add_entry(7, "d", "transfer", 50);
    collect();
    EXPECT_EQ(subjects(jo), "abcdd");
}

TEST_F(CollectorTest, an_upgrade_starts_after_the_existing_history) {
    add_entry(1, "a", "bonus", 10);
    add_entry(2, "b", "transfer", 20);
    const auto all = store::migrations();
    const std::string_view script =
        std::ranges::find(all, "450-notifications", &store::Migration::name)->script;
    ASSERT_TRUE(database->run("DELETE FROM notification_cursors"));
    for (size_t at = 0; (at = script.find("INSERT INTO notification_cursors", at)) != script.npos;
         ++at) {
        ASSERT_TRUE(database->run(script.substr(at, script.find(';', at) - at)));
    }
    add_entry(3, "c", "bonus", 30);
    collect();
    EXPECT_EQ(subjects(jo), "c");
}

TEST_F(CollectorTest, a_renewal_for_many_users_delays_no_other_message) {
    std::vector<Event> renewals;
    for (int64_t i = 0; i < 2 * BATCH_SIZE + 1; ++i) {
        renewals.push_back({.id = std::to_string(i),
                            .type = std::string(store::ALLOWANCE_RENEWED),
                            .user_id = kim.id});
    }
    ASSERT_TRUE(store::record_events(*database, renewals));
    add_event("request", store::PAYMENT_REQUESTED, jo.id);
    EXPECT_TRUE(collect_once(Queue::bulk_events));
    EXPECT_FALSE(collect_once(Queue::single_events));
    EXPECT_EQ(count("notifications"), BATCH_SIZE + 1);
    EXPECT_EQ((*find_notification(*database, claim()->notification))->user_id, jo.id);
    EXPECT_TRUE(claim()->bulk);
}

TEST_F(CollectorTest, notifies_other_admins_and_kept_accounts_but_no_disabled_user) {
    add_event("report", store::POST_REPORTED, "");
    ASSERT_TRUE(database->run("UPDATE people SET active = 0 WHERE id = $1", {kim.id}));
    add_event("disabled", store::POST_HIDDEN, kim.id);
    collect();
    ASSERT_TRUE(database->run("UPDATE people SET merged_into = $2 WHERE id = $1", {kim.id, jo.id}));
    add_event("merged", store::POST_HIDDEN, kim.id);
    add_entry(1, "sweep", "transfer", 10);
    collect();
    EXPECT_EQ(
        fmt::format("{}|{}|{}|{}", subjects(aoi), subjects(genki), subjects(kim), subjects(jo)),
        "|s||s");
}

TEST_F(CollectorTest, a_claim_excludes_other_instances_until_it_expires) {
    add_entry(1, "a", "bonus", 10);
    collect();
    EXPECT_EQ(read_pending_work(*database)->due_destinations,
              std::vector<std::string>{EMAIL_DESTINATION});
    const Delivery first = claim().value();
    EXPECT_FALSE(claim());
    EXPECT_TRUE(read_pending_work(*database)->due_destinations.empty());
    ASSERT_TRUE(database->run("UPDATE deliveries SET due_ms = due_ms - $1",
                              {static_cast<int64_t>(CLAIM_MS)}));
    const Delivery second = claim().value();
    EXPECT_EQ(second.id, first.id);
    ASSERT_TRUE(sql::transact(*database, [&] {
        return record_attempt(*database, second, {Attempt::Status::unavailable, "down", 600'000});
    }));
    add_entry(2, "b", "bonus", 20);
    collect();
    EXPECT_FALSE(claim()) << "Retry-After applies to all messages of the destination";
    EXPECT_EQ(read_outbox_status(*database, "")->last_error, "down");
}

TEST_F(CollectorTest, webhooks_get_their_topics_and_one_event_for_a_reversal) {
    const Webhook webhook =
        *create_webhook(*database, {.url = "https://hooks.example/", .topics = {"payment"}}, false);
    add_entry(1, "a", "bonus", 10);
    add_event("one party", store::PAYMENT_REVERSED, jo.id);
    add_event("other party", store::PAYMENT_REVERSED, kim.id);
    collect();
    EXPECT_TRUE(
        claim(webhook.id)
            ->payload.ends_with(R"("data":{"transaction":"s","amount":"0","symbol":"SUN"}})"));
    EXPECT_FALSE(claim(webhook.id));
}

TEST_F(CollectorTest, rejects_invalid_webhooks) {
    for (const char* url :
         {"", "hooks.example", "http://hooks.example/", "ftp://hooks.example/",
          "https://a:b@hooks.example/", "https://hooks.example/a b", "https://[::1]/"}) {
        EXPECT_FALSE(create_webhook(*database, {.url = url, .topics = {"bonus"}}, false)) << url;
    }
    EXPECT_FALSE(
        create_webhook(*database, {.url = "http://hooks.example/", .topics = {"bonus"}}, true));
    EXPECT_FALSE(create_webhook(*database, {.url = "https://hooks.example/"}, false));
    EXPECT_FALSE(
        create_webhook(*database, {.url = "https://hooks.example/", .topics = {"x"}}, false));
    for (size_t i = 0; i <= WEBHOOKS_MAX; ++i) {
        EXPECT_EQ(
            create_webhook(*database, {.url = "https://hooks.example/", .topics = {"bonus"}}, false)
                .has_value(),
            i < WEBHOOKS_MAX);
    }
}

TEST_F(CollectorTest, deletes_messages_after_30_days_and_the_rest_after_90) {
    add_event("handled", store::POST_HIDDEN, jo.id);
    collect();
    add_event("unhandled", store::POST_HIDDEN, jo.id);
    const auto left_after = [&](uint64_t days) {
        EXPECT_TRUE(delete_expired(*database, store::now_ms() + days * 86'400'000));
        return fmt::format("{} {} {}", count("deliveries"), count("notifications"),
                           count("events"));
    };
    EXPECT_EQ(left_after(29), "1 1 2");
    EXPECT_EQ(left_after(31), "0 1 2");
    EXPECT_EQ(left_after(89), "0 1 2");
    EXPECT_EQ(left_after(91), "0 0 1");
}

}  // namespace
}  // namespace otento::notify
