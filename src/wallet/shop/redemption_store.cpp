#include <wallet/shop/redemption_store.hpp>

#include <wallet/approvals/admin_operations.hpp>
#include <wallet/shop/error_codes.hpp>

#include <fmt/format.h>

#include <array>

namespace otento::shop {
namespace {

constexpr std::array<std::string_view, 6> REDEMPTION_STATUSES{"paying",    "failed",    "open",
                                                              "fulfilled", "refunding", "refunded"};

// LEFT JOIN makes the database start with the redemptions.
constexpr std::string_view SELECT_REDEMPTIONS = R"(
    SELECT {}, r.created_ms, r.id AS redemption, r.person, r.reward, r.reward_name, r.reward_emoji, r.price,
           r.note, b.state AS burn_state, b.failure AS burn_failure, b.tx AS burn_tx, r.holds_item,
           m.state AS refund_state, m.failure AS refund_failure, m.tx AS refund_tx,
           r.refund_attempts, r.refund_key, r.refunded_by, r.reason,
           (SELECT count(*) FROM lost_transactions l WHERE l.ref = r.refund_reference
                AND l.sender = (SELECT address FROM people WHERE id = 'office')) AS lost_refunds,
           r.status, r.paid_ms, r.fulfilled_ms, r.refunded_ms
    FROM redemptions r
    LEFT JOIN people a ON a.id = r.person
    LEFT JOIN people p ON p.id = CASE WHEN a.merged_into = '' THEN a.id ELSE a.merged_into END
    LEFT JOIN payments b ON b.id = r.payment
    LEFT JOIN payments m ON m.id = r.refund
    WHERE {})";

constexpr std::string_view SELECT_FINISHED = R"(
    SELECT id FROM redemptions r
    WHERE status IN ('paying', 'refunding') AND 'sending' <> (
        SELECT state FROM payments
        WHERE id = CASE WHEN r.status = 'paying' THEN r.payment ELSE r.refund END)
    LIMIT 20)";

// CROSS JOIN makes SQLite start with the lost transactions, of which there are usually none.
constexpr std::string_view SELECT_RESTORED = R"(
    SELECT r.id FROM lost_transactions l CROSS JOIN redemptions r
    WHERE r.refund_reference = l.ref
    UNION SELECT id FROM redemptions r WHERE status IN ('open', 'fulfilled', 'refunded') AND (
        (SELECT state FROM payments WHERE id = r.payment) <> 'done'
        OR (status = 'refunded' AND (SELECT state FROM payments WHERE id = r.refund) <> 'done')))";

Redemption redemption_of(const sql::Row& row) {
    const auto payment = [&](const std::string& prefix) -> std::optional<RedemptionPayment> {
        const auto state = payment_state_from(row.text(prefix + "_state"));
        if (!state) {
            return std::nullopt;
        }
        return RedemptionPayment{.state = *state,
                                 .failure = row.message(prefix + "_failure"),
                                 .transaction = row.text(prefix + "_tx")};
    };
    return {.position = {.created_ms = row.number("created_ms"), .id = row.text("redemption")},
            .account_id = row.text("person"),
            .user = users::user_from_row(row),
            .reward_id = row.text("reward"),
            .reward_name = row.text("reward_name"),
            .reward_emoji = row.text("reward_emoji"),
            .price = row.amount("price"),
            .note = row.text("note"),
            .payment = payment("burn").value_or(RedemptionPayment{}),
            .holds_item = row.flag("holds_item"),
            .refund = payment("refund"),
            .refund_attempts = row.number("refund_attempts"),
            .refund_key = row.text("refund_key"),
            .refunded_by = row.text("refunded_by"),
            .reason = row.text("reason"),
            .has_lost_refund = row.flag("lost_refunds"),
            .stored_status =
                redemption_status_from(row.text("status")).value_or(RedemptionStatus::paying),
            .paid_ms = row.number("paid_ms"),
            .fulfilled_ms = row.number("fulfilled_ms"),
            .refunded_ms = row.number("refunded_ms")};
}

Outcome<std::vector<std::string>> select_ids(sql::Database& database, std::string_view query) {
    TRY(const auto rows, database.run(query));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text());
    }
    return out;
}

}  // namespace

std::string_view to_string(RedemptionStatus status) noexcept {
    return REDEMPTION_STATUSES[static_cast<size_t>(status)];
}

std::optional<RedemptionStatus> redemption_status_from(std::string_view name) noexcept {
    const auto found = std::ranges::find(REDEMPTION_STATUSES, name);
    if (found == REDEMPTION_STATUSES.end()) {
        return std::nullopt;
    }
    return static_cast<RedemptionStatus>(found - REDEMPTION_STATUSES.begin());
}

RedemptionStatus Redemption::status() const noexcept {
    using enum RedemptionStatus;
    if (payment.state != Payment::State::done) {
        return payment.state == Payment::State::sending ? paying : failed;
    }
    if (refund && refund->state != Payment::State::failed) {
        return refund->state == Payment::State::sending ? refunding : refunded;
    }
    return has_lost_refund ? refunded : fulfilled_ms != 0 ? fulfilled : open;
}

bool Redemption::is_settled() const noexcept {
    return status() == stored_status;
}

Outcome<std::vector<Redemption>> select_redemptions(sql::Database& database,
                                                    std::string_view condition,
                                                    std::vector<sql::Value> values) {
    TRY(const auto rows,
        database.run(fmt::format(SELECT_REDEMPTIONS, users::USER_COLUMNS, condition),
                     std::move(values)));
    std::vector<Redemption> out;
    std::ranges::transform(rows, std::back_inserter(out), redemption_of);
    return out;
}

Outcome<Redemption> read_redemption(sql::Database& database, const std::string& id) {
    TRY(auto found, select_redemptions(database, "r.id = $1", {id}));
    if (found.empty()) {
        return fail(REDEMPTION_NOT_FOUND, msg::redemption_not_found());
    }
    return std::move(found.front());
}

Outcome<Redemption> lock_redemption(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run(database.locking("SELECT 1 FROM redemptions WHERE id = $1"), {id}));
    return read_redemption(database, id);
}

Outcome<std::vector<std::string>> find_finished_redemptions(sql::Database& database) {
    return select_ids(database, SELECT_FINISHED);
}

Outcome<std::vector<std::string>> find_restored_redemptions(sql::Database& database) {
    return select_ids(database, SELECT_RESTORED);
}

}  // namespace otento::shop
