#include <wallet/payments/schema.hpp>

#include <wallet/payments/metadata.hpp>

#include <algorithm>
#include <utility>
#include <vector>

namespace otento::payments {
namespace {

constexpr std::string_view SCHEMA_VERSION = "1";

/// Splits an SQL script into statements and removes its comments. String literals in the script
/// must not contain ";" or "--".
std::vector<std::string> split_statements(std::string_view script) {
    std::vector<std::string> statements;
    std::string current;
    for (size_t i = 0; i < script.size(); ++i) {
        if (script.substr(i, 2) == "--") {
            i = std::min(script.find('\n', i), script.size()) - 1;
        } else if (script[i] == ';') {
            statements.push_back(std::exchange(current, {}));
        } else {
            current.push_back(script[i]);
        }
    }
    return statements;
}

sql::DbResult<void> create_tables(sql::Database& database) {
    return sql::transact(database, [&]() -> sql::DbResult<void> {
        for (const std::string& statement : split_statements(schema_sql())) {
            TRY_VOID(database.run(statement));
        }
        return {};
    });
}

}  // namespace

Outcome<void> prepare_tables(sql::Database& database) {
    auto created = create_tables(database);
    if (!created && created.error().already_exists) {
        // Another wallet instance created the tables concurrently.
        created = create_tables(database);
    }
    TRY_VOID(std::move(created));
    TRY(const std::string version, read_metadata(database, SCHEMA_VERSION_KEY));
    if (!version.empty() && version != SCHEMA_VERSION) {
        return Err(Error(DATABASE_ERROR,
                         "the database was written by a newer release; upgrade otento-wallet"));
    }
    return version.empty()
               ? write_metadata(database, SCHEMA_VERSION_KEY, std::string(SCHEMA_VERSION))
               : Outcome<void>{};
}

}  // namespace otento::payments
