// The PostgreSQL backend. This is the only file that includes libpq.
#include <wallet/sql/postgres.hpp>

#include <fmt/format.h>
#include <libpq-fe.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace otento::sql {
namespace {

// The SQLSTATE codes unique_violation, duplicate_table and duplicate_object. CREATE TABLE IF NOT
// EXISTS can fail with any of them when another connection creates the table concurrently.
constexpr std::array<std::string_view, 3> ALREADY_EXISTS_STATES{"23505", "42P07", "42710"};
/// The PostgreSQL type OIDs of int8, int2 and int4.
constexpr std::array<Oid, 3> INTEGER_TYPES{20, 21, 23};

using PgResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

class Postgres final : public Database {
  public:
    explicit Postgres(PGconn* connection) : connection_(connection) {}
    ~Postgres() override { PQfinish(connection_); }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        std::vector<std::string> texts;
        for (const Value& value : values) {
            const auto* number = std::get_if<int64_t>(&value);
            texts.push_back(number == nullptr ? std::get<std::string>(value)
                                              : std::to_string(*number));
        }
        // Reconnect if the server has restarted. Never reconnect inside a transaction: its earlier
        // statements are lost, so it must fail.
        if (!in_transaction() && PQstatus(connection_) != CONNECTION_OK) {
            PQreset(connection_);
        }
        std::vector<const char*> pointers;
        for (const std::string& one : texts) {
            // libpq truncates a string at its first NUL byte, so it could match a different value.
            if (one.find('\0') != std::string::npos) {
                return Err(Failure{.text = "PostgreSQL cannot store text that contains a NUL byte; "
                                           "remove it from the input"});
            }
            pointers.push_back(one.c_str());
        }
        const PgResult result(
            PQexecParams(connection_, std::string(text).c_str(), static_cast<int>(pointers.size()),
                         nullptr, pointers.data(), nullptr, nullptr, 0),
            PQclear);
        const ExecStatusType status = PQresultStatus(result.get());
        if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
            const char* const code = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
            return Err(Failure{
                .text = fmt::format("database error: {}", PQerrorMessage(connection_)),
                .already_exists =
                    code != nullptr && std::ranges::count(ALREADY_EXISTS_STATES, code) != 0});
        }
        std::vector<Row> out;
        for (int row = 0; row < PQntuples(result.get()); ++row) {
            out.push_back(row_of(result.get(), row));
        }
        return out;
    }
    Dialect dialect() const noexcept override { return Dialect::postgres; }

  private:
    static Row row_of(const PGresult* result, int row) {
        std::vector<Value> out;
        for (int column = 0; column < PQnfields(result); ++column) {
            const std::string_view text(PQgetvalue(result, row, column),
                                        static_cast<size_t>(PQgetlength(result, row, column)));
            int64_t number = 0;
            if (std::ranges::find(INTEGER_TYPES, PQftype(result, column)) != INTEGER_TYPES.end() &&
                std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc()) {
                out.emplace_back(number);
            } else {
                out.emplace_back(std::string(text));
            }
        }
        return Row(std::move(out));
    }

    PGconn* connection_;
};

}  // namespace

bool is_postgres(std::string_view location) noexcept {
    return location.starts_with("postgres://") || location.starts_with("postgresql://");
}

Result<std::unique_ptr<Database>, std::string> open_postgres(const std::string& url) {
    PGconn* const connection = PQconnectdb(url.c_str());
    auto out = std::make_unique<Postgres>(connection);
    if (PQstatus(connection) != CONNECTION_OK) {
        std::string reason = PQerrorMessage(connection);
        std::ranges::replace(reason, '\n', ' ');
        return Err("cannot connect to PostgreSQL: " + reason);
    }
    // Suppress notices such as "relation already exists, skipping".
    PQsetNoticeProcessor(connection, [](void*, const char*) {}, nullptr);
    return std::unique_ptr<Database>(std::move(out));
}

}  // namespace otento::sql
