#include <wallet/shop/redemption_store.hpp>

#include <wallet/payments/admin_operations.hpp>
#include <wallet/shop/error_codes.hpp>

#include <fmt/format.h>

#include <array>

namespace otento::shop {
namespace {

constexpr std::array<std::string_view, 6> REDEMPTION_STATUSES{"paying",    "failed",    "open",
                                                              "fulfilled", "refunding", "refunded"};

// LEFT JOIN makes the database start with the redemptions.
constexpr std::string_view SELECT_REDEMPTIONS = R"(
    SELECT {}, r.created_ms, r.id, r.person, r.reward, r.reward_name, r.reward_emoji, r.price,
           r.note, b.state, b.failure, b.tx, r.holds_item, m.state, m.failure, m.tx,
           r.refund_attempts, r.refund_key, r.refunded_by, r.reason,
           (SELECT count(*) FROM lost_transactions l WHERE l.ref = r.refund_reference
                AND l.sender = (SELECT address FROM people WHERE id = 'office')),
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
constexpr std::string_view SELECT_LOST_REFUNDS = R"(
    SELECT r.id FROM lost_transactions l CROSS JOIN redemptions r
    WHERE r.refund_reference = l.ref)";

Redemption redemption_of(const sql::Row& row) {
    const auto text = [&](size_t i) { return row.text(payments::USER_COLUMN_COUNT + i); };
    const auto number = [&](size_t i) { return row.number(payments::USER_COLUMN_COUNT + i); };
    const auto payment = [&](size_t i) -> std::optional<RedemptionPayment> {
        const auto state = payment_state_from(text(i));
        if (!state) {
            return std::nullopt;
        }
        return RedemptionPayment{
            .state = *state, .failure = text(i + 1), .transaction = text(i + 2)};
    };
    return {.position = {.created_ms = number(0), .id = text(1)},
            .account_id = text(2),
            .user = payments::user_from_row(row),
            .reward_id = text(3),
            .reward_name = text(4),
            .reward_emoji = text(5),
            .price = payments::stored_amount(text(6)),
            .note = text(7),
            .payment = payment(8).value_or(RedemptionPayment{}),
            .holds_item = number(11) != 0,
            .refund = payment(12),
            .refund_attempts = number(15),
            .refund_key = text(16),
            .refunded_by = text(17),
            .reason = text(18),
            .has_lost_refund = number(19) != 0,
            .stored_status = redemption_status_from(text(20)).value_or(RedemptionStatus::paying),
            .paid_ms = number(21),
            .fulfilled_ms = number(22),
            .refunded_ms = number(23)};
}

Outcome<std::vector<std::string>> select_ids(sql::Database& database, std::string_view query) {
    TRY(const auto rows, database.run(query));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text(0));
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
        database.run(fmt::format(SELECT_REDEMPTIONS, payments::USER_COLUMNS, condition),
                     std::move(values)));
    std::vector<Redemption> out;
    std::ranges::transform(rows, std::back_inserter(out), redemption_of);
    return out;
}

Outcome<Redemption> read_redemption(sql::Database& database, const std::string& id) {
    TRY(auto found, select_redemptions(database, "r.id = $1", {id}));
    if (found.empty()) {
        return Err(Error(REDEMPTION_NOT_FOUND, "no redemption has this ID"));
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

Outcome<std::vector<std::string>> find_lost_refunds(sql::Database& database) {
    return select_ids(database, SELECT_LOST_REFUNDS);
}

}  // namespace otento::shop
