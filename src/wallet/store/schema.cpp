#include <wallet/store/schema.hpp>

#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace otento::store {
namespace {

/// The version of a database that has only the tables of schema.sql.
constexpr std::string_view BASE_SCHEMA_VERSION = "1";
/// The version of a database that records its migrations. Releases without migrations reject it.
constexpr std::string_view SCHEMA_VERSION = "2";

/// Returns true if `statement` ends inside the body of a SQLite trigger, which contains ";".
bool is_inside_trigger(std::string_view statement) {
    return statement.starts_with("@sqlite CREATE TRIGGER") && !statement.ends_with("END");
}

/// Splits an SQL script into statements and removes its comments.
std::vector<std::string> split_statements(std::string_view script) {
    std::vector<std::string> statements;
    std::string current;
    bool quoted = false;
    for (size_t i = 0; i < script.size(); ++i) {
        quoted = quoted != (script[i] == '\'');
        if (!quoted && script.substr(i, 2) == "--") {
            i = std::min(script.find('\n', i), script.size()) - 1;
        } else if (!quoted && script[i] == ';' && !is_inside_trigger(current)) {
            statements.push_back(std::exchange(current, {}));
        } else if (!current.empty() || (script[i] != ' ' && script[i] != '\n')) {
            current.push_back(script[i]);
        }
    }
    return statements;
}

sql::DbResult<void> run_script(sql::Database& database, std::string_view script) {
    const std::string_view own =
        database.dialect() == sql::Dialect::sqlite ? "@sqlite" : "@postgres";
    for (const std::string& statement : split_statements(script)) {
        if (statement.starts_with(own)) {
            TRY_VOID(database.run(statement.substr(own.size())));
        } else if (!statement.starts_with('@')) {
            TRY_VOID(database.run(statement));
        }
    }
    return {};
}

Error written_by_newer_release() {
    return {DATABASE_ERROR, msg::database_too_new()};
}

/// Makes other wallet instances wait until the current transaction ends, and lets its statements
/// take as long as a large table requires. SQLite transactions already behave this way.
sql::DbResult<void> lock_schema(sql::Database& database) {
    return run_script(database, R"(
        @postgres SET LOCAL statement_timeout = 0;
        @postgres SELECT pg_advisory_xact_lock(hashtext('otento-wallet schema'));)");
}

Outcome<void> apply_migrations(sql::Database& database, std::span<const Migration> known) {
    TRY(const auto rows, database.run("SELECT name FROM migrations"));
    std::vector<std::string> applied;
    for (const sql::Row& row : rows) {
        applied.push_back(row.text());
        if (std::ranges::count(known, applied.back(), &Migration::name) == 0) {
            return Err(written_by_newer_release());
        }
    }
    for (const Migration& migration : known) {
        if (std::ranges::count(applied, migration.name) != 0) {
            continue;
        }
        if (const auto ran = run_script(database, migration.script); !ran) {
            return fail(DATABASE_ERROR,
                        msg::migration_failed({.cause = ran.error().text, .name = migration.name}));
        }
        TRY_VOID(database.run("INSERT INTO migrations(name, at_ms) VALUES ($1, $2)",
                              {std::string(migration.name), static_cast<int64_t>(now_ms())}));
    }
    return {};
}

}  // namespace

Outcome<void> apply_schema(sql::Database& database, std::span<const Migration> known) {
    return sql::transact(database, [&]() -> Outcome<void> {
        TRY_VOID(lock_schema(database));
        TRY_VOID(run_script(database, R"(
            CREATE TABLE IF NOT EXISTS marks(name TEXT PRIMARY KEY, value TEXT NOT NULL);
            CREATE TABLE IF NOT EXISTS migrations(name TEXT PRIMARY KEY, at_ms BIGINT NOT NULL);)"));
        TRY(const std::string version, read_metadata(database, SCHEMA_VERSION_KEY));
        if (version.empty() || version == BASE_SCHEMA_VERSION) {
            TRY_VOID(run_script(database, schema_sql()));
            TRY_VOID(write_metadata(database, SCHEMA_VERSION_KEY, std::string(SCHEMA_VERSION)));
        } else if (version != SCHEMA_VERSION) {
            return Err(written_by_newer_release());
        }
        // Every backup must contain the secret, because payments' references depend on it.
        TRY_VOID(init_metadata(database, SHARED_SECRET_KEY, new_id() + new_id()));
        return apply_migrations(database, known);
    });
}

}  // namespace otento::store
