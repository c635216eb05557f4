#include <wallet/store/events.hpp>

#include <wallet/store/metadata.hpp>

namespace otento::store {

Outcome<void> record_events(sql::Database& database, std::span<const Event> events) {
    constexpr std::string_view INSERT = R"(
        INSERT INTO events(id, type, person, actor, subject, amount, text, at_ms, handled)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, 0) ON CONFLICT DO NOTHING)";
    const auto now = static_cast<int64_t>(now_ms());
    sql::Executions rows;
    for (const Event& event : events) {
        rows.push_back({event.id, event.type, event.user_id, event.actor_id, event.subject,
                        event.amount.to_decimal(), event.text, now});
    }
    const auto write = [&]() -> Outcome<void> {
        TRY_VOID(database.write_each(INSERT, std::move(rows)));
        return {};
    };
    return database.in_transaction() ? write() : sql::transact(database, write);
}

Outcome<void> record_event(sql::Database& database, const Event& event) {
    return record_events(database, {&event, 1});
}

}  // namespace otento::store
