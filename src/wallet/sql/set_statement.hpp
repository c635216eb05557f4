// Rewrites a statement so that PostgreSQL executes it once for arrays of values. Starting an
// execution costs more than looking up or writing a row, so this makes a large batch much cheaper.
#pragma once

#include <wallet/sql/database.hpp>

#include <optional>
#include <span>

namespace otento::sql {

/// Returns `statement` for parameters that are arrays, or nothing if it has none of these forms:
///
/// - A SELECT. The result gets a last column with the number of the execution, counted from 1.
/// - `INSERT INTO … VALUES (…)` for one row, without a subquery, and optionally with
///   `ON CONFLICT DO NOTHING`.
/// - If `distinct`: any INSERT of one row, and an UPDATE with `WHERE column = $1 …` and without OR.
///
/// @param types     The PostgreSQL type of each parameter.
/// @param distinct  True if no execution reads or writes a row that another one writes.
[[nodiscard]] std::optional<std::string> set_statement(std::string_view statement,
                                                       std::span<const std::string_view> types,
                                                       bool distinct);

/// Returns one PostgreSQL array literal for each parameter of `executions`, which is not empty.
[[nodiscard]] std::vector<Value> column_arrays(std::span<const std::vector<Value>> executions);

}  // namespace otento::sql
