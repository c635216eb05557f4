// Creates the wallet's tables from schema.sql and updates them with the files in migrations/.
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <span>
#include <string_view>

namespace otento::store {

/// A change to the schema: the file migrations/NNN-name.sql. Statements end with ";". A statement
/// that starts with "@sqlite" or "@postgres" runs only on that database. A released migration must
/// not change.
struct Migration {
    std::string_view name;  ///< The file name without its extension.
    std::string_view script;
};

/// Returns the text of schema.sql, which the build embeds in the program.
[[nodiscard]] std::string_view schema_sql() noexcept;
/// Returns the migrations that the build embeds in the program, sorted by name.
[[nodiscard]] std::span<const Migration> migrations() noexcept;

/// Creates the tables and applies, in one transaction, each migration that the database has not
/// recorded yet. Several wallet instances may call this concurrently. Fails if a newer release has
/// migrated the database.
[[nodiscard]] Outcome<void> apply_schema(sql::Database& database, std::span<const Migration> known);
}  // namespace otento::store
