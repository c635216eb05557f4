// Databases on a PostgreSQL server, for wallets that run more than once.
#pragma once

#include <wallet/sql/database.hpp>

namespace otento::sql {

[[nodiscard]] bool is_postgres(std::string_view location) noexcept;
/// @param url  "postgres://USER@HOST:PORT/DATABASE"
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_postgres(const std::string& url);

}  // namespace otento::sql
