#include <wallet/payments/rejections.hpp>

#include <wallet/payments/schema.hpp>

namespace otento::payments {
namespace {

constexpr int64_t HOUR_MS = 3'600'000;

}  // namespace

Outcome<void> record_rejection(sql::Database& database, std::string_view what,
                               const std::string& user) {
    const auto now = static_cast<int64_t>(now_ms());
    TRY_VOID(database.run(
        "INSERT INTO incidents(hour, what, person, count, last_ms) VALUES ($1, $2, $3, 1, $4) ON "
        "CONFLICT (hour, what, person) DO UPDATE SET count = incidents.count + 1, last_ms = "
        "excluded.last_ms",
        {now / HOUR_MS, std::string(what), user, now}));
    return {};
}

Outcome<std::vector<Rejection>> list_rejections(sql::Database& database, int64_t limit) {
    TRY(const auto rows,
        database.run("SELECT i.what, p.name, i.count, i.last_ms FROM incidents i LEFT JOIN people "
                     "p ON p.id = i.person ORDER BY i.last_ms DESC, i.what LIMIT $1",
                     {limit}));
    std::vector<Rejection> out;
    for (const sql::Row& row : rows) {
        out.push_back({.what = row.text(0),
                       .user = row.text(1),
                       .count = static_cast<uint64_t>(row.number(2)),
                       .last_ms = static_cast<uint64_t>(row.number(3))});
    }
    return out;
}

}  // namespace otento::payments
