// The PostgreSQL backend, which lets several wallet instances share one database.
#pragma once

#include <wallet/sql/database.hpp>

namespace otento::sql {

/// Returns true if `location` starts with postgres:// or postgresql://.
[[nodiscard]] bool is_postgres(std::string_view location) noexcept;
/// Connects to PostgreSQL. `url` has the form "postgres://USER@HOST:PORT/DATABASE".
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_postgres(const std::string& url);

}  // namespace otento::sql
