#include <wallet/payments/audit_log.hpp>

#include <wallet/payments/metadata.hpp>

namespace otento::payments {
namespace {

constexpr std::string_view SELECT_AUDIT_EVENTS = R"(
    SELECT p.name, d.deed, d.at_ms
    FROM deeds d LEFT JOIN people p ON p.id = d.person
    ORDER BY d.at_ms DESC LIMIT $1)";

}  // namespace

Outcome<void> record_audit_event(sql::Database& database, const User& admin,
                                 const std::string& description) {
    TRY_VOID(database.run("INSERT INTO deeds(id, person, deed, at_ms) VALUES ($1, $2, $3, $4)",
                          {new_id(), admin.id, description, static_cast<int64_t>(now_ms())}));
    return {};
}

Outcome<std::vector<AuditEvent>> list_audit_events(sql::Database& database, int64_t limit) {
    TRY(const auto rows, database.run(SELECT_AUDIT_EVENTS, {limit}));
    std::vector<AuditEvent> out;
    for (const sql::Row& row : rows) {
        out.push_back({.admin_name = row.text(0),
                       .description = row.text(1),
                       .at_ms = static_cast<uint64_t>(row.number(2))});
    }
    return out;
}

}  // namespace otento::payments
