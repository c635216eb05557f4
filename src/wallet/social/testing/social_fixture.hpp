// A wallet database without a ledger, in which a test decides what the history contains.
#pragma once

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/social/giving.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/posts.hpp>
#include <wallet/social/supply.hpp>

#include <deque>

namespace otento::social {

class SocialFixture : public approvals::AdminFixture {
  protected:
    /// 2027-01-15T00:00:00Z.
    static constexpr int64_t JANUARY_MS = 1'799'971'200'000;
    static constexpr int64_t DAY_MS = 86'400'000;

    std::vector<sql::Row> run(std::string_view statement, std::vector<sql::Value> values = {}) {
        auto rows = database->run(statement, std::move(values));
        EXPECT_TRUE(rows) << (rows ? "" : rows.error().text.english());
        return rows ? *std::move(rows) : std::vector<sql::Row>{};
    }

    SocialFixture() { payments::on_old_bonus_linked.add(refresh_bonus); }

    /// A user, the key of their request, and what the intake has read from the ledger.
    struct Giver {
        User user;
        std::string idempotency_key;
        Outcome<payments::LedgerAllowance> allowance;
    };
    Giver giver(const User& user, const std::string& key, uint64_t allowance = 100) {
        return {user, key, payments::LedgerAllowance{.amount = allowance, .block = block}};
    }
    /// Stores bonuses in one batch, as the intake does.
    std::vector<Outcome<payments::Accepted>> give_all(const Giver& by,
                                                      const std::vector<api::Bonus>& bonuses) {
        std::deque<payments::PaymentRequest> requests;
        std::vector<payments::UserOrder> orders;
        for (const api::Bonus& one : bonuses) {
            requests.push_back({payments::Kind::bonus, one.recipients, one.amount, one.category,
                                one.message, one.idempotency_key});
            payments::UserOrder& order = orders.emplace_back(payments::UserOrder{
                {&one.giver, &requests.back()}, one.post ? &*one.post : nullptr});
            if (by.allowance) {
                order.allowance = *by.allowance;
            } else {
                order.unavailable = by.allowance.error();
            }
        }
        return payments::accept_orders(*database, signer, coin, orders).value();
    }
    Outcome<payments::Accepted> create_post(const Giver& by, const NewPost& post) {
        TRY(const api::Bonus bonus, bonus_for_post(*database, by.user, by.idempotency_key, post));
        return give_all(by, {bonus})[0];
    }
    Outcome<payments::Accepted> react(const Giver& by, const NewReaction& reaction) {
        if (reaction.amount.is_zero()) {
            TRY(std::string post, add_reaction(*database, by.user, by.idempotency_key, reaction));
            return payments::Accepted{.post = std::move(post)};
        }
        TRY(const api::Bonus bonus,
            bonus_for_reaction(*database, by.user, by.idempotency_key, reaction));
        return give_all(by, {bonus})[0];
    }

    /// Adds a block with one entry, and returns its transaction hash.
    std::string add_entry(const std::string& kind, const Address& from, const Address& to,
                          int64_t amount, const std::string& category = "") {
        std::string transaction = to_hex0x(crypto::keccak256(bytes_of(std::to_string(++time_ms))));
        run("INSERT INTO entries VALUES ($1, 0, $2, $3, $4, $5, $6, $7, $8)",
            {static_cast<int64_t>(++block), transaction, kind, to_hex0x(from), to_hex0x(to),
             std::to_string(amount), category, time_ms});
        return transaction;
    }

    /// Confirms each pending bonus in a block of its own.
    void confirm() {
        for (const sql::Row& row : run("SELECT id FROM payments WHERE state = 'sending' "
                                       "ORDER BY signer, nonce")) {
            run(R"(INSERT INTO entries
                   SELECT $2, 0, p.tx, 'bonus', s.address, r.address, p.amount, p.category, $3
                   FROM payments p, people s, people r
                   WHERE p.id = $1 AND s.id = p.person AND r.id = p.receiver)",
                {row.text(), static_cast<int64_t>(++block), ++time_ms});
            run("UPDATE payments SET state = 'done', block = $2 WHERE id = $1",
                {row.text(), static_cast<int64_t>(block)});
        }
    }

    /// Runs the background jobs until they are idle.
    void finish_jobs() {
        for (const auto job : {advance_post_index, advance_supply}) {
            Outcome<bool> more = true;
            for (int i = 0; more && *more; ++i) {
                ASSERT_LT(i, 1'000);
                more = job(*database);
            }
            ASSERT_TRUE(more) << more.error().text.english();
        }
    }

    /// Creates and confirms a post with the amount 5, and returns its ID.
    std::string thank(const User& from, const std::vector<std::string>& to) {
        const auto gift =
            create_post(giver(from, store::new_id()),
                        {.recipients = to, .amount = 5, .value = "help", .message = "Thanks"});
        EXPECT_TRUE(gift);
        confirm();
        finish_jobs();
        return gift->post;
    }

    /// Returns the IDs of all posts of a feed, which it reads in pages of `limit`.
    std::vector<std::string> feed(const FeedFilter& filter = {}, size_t limit = 2) {
        std::vector<std::string> out;
        PageRequest wanted{.limit = limit};
        do {
            const auto page = *read_post_feed(*database, jo, filter, wanted);
            for (const Post& post : page.items) {
                out.push_back(post.id);
            }
            wanted.after = page.next;
        } while (!wanted.after.empty());
        return out;
    }

    template <typename T>
    static std::string_view code_of(const Outcome<T>& outcome) {
        return outcome ? "" : outcome.error().code.name;
    }

    uint64_t block = 0;
    int64_t time_ms = JANUARY_MS;
};

}  // namespace otento::social
