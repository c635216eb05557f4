// Creates the wallet's tables from schema.sql.
#pragma once

#include <wallet/payments/error.hpp>

#include <string_view>

namespace otento::payments {

/// Returns the text of schema.sql, which the build embeds in the program.
[[nodiscard]] std::string_view schema_sql() noexcept;

/// Creates the tables and indexes that do not exist yet. Several wallet instances may call this
/// concurrently. Fails if a newer release has changed the schema version.
[[nodiscard]] Outcome<void> prepare_tables(sql::Database& database);

}  // namespace otento::payments
