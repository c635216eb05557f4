// A row of a query result, whose columns are read by name.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>
#include <wallet/messages/message.hpp>

#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace otento::sql {

/// A statement parameter or a column value: text or a 64-bit integer.
using Value = std::variant<std::string, int64_t>;
/// The names of a result's columns, which all its rows share.
using ColumnNames = std::shared_ptr<const std::vector<std::string>>;

/// Exactly one column must have the name that a function is given. Name a computed column with AS,
/// because the databases invent different names. Leave the name out for a query of one column.
class Row {
  public:
    Row(ColumnNames names, std::vector<Value> values)
        : names_(std::move(names)), values_(std::move(values)) {}

    /// Returns a column as text. NULL is returned as an empty string.
    [[nodiscard]] std::string text(std::string_view name = {}) const;
    /// Returns a column as an integer. NULL and text are returned as 0.
    [[nodiscard]] int64_t number(std::string_view name = {}) const;
    /// Like number(), for a column that is never negative, such as a count or a time.
    [[nodiscard]] uint64_t natural(std::string_view name = {}) const {
        return static_cast<uint64_t>(number(name));
    }
    [[nodiscard]] bool flag(std::string_view name = {}) const { return number(name) != 0; }
    /// Returns a column with a decimal amount, or zero for NULL.
    [[nodiscard]] uint256 amount(std::string_view name = {}) const;
    /// Returns a column with a hexadecimal address, or the zero address for NULL.
    [[nodiscard]] Address address(std::string_view name = {}) const;
    /// Returns a column with a hexadecimal hash, or the zero hash for NULL.
    [[nodiscard]] Hash hash(std::string_view name = {}) const;
    /// Returns a column that holds the result of Message::stored().
    [[nodiscard]] Message message(std::string_view name = {}) const {
        return Message::from_stored(text(name));
    }

  private:
    [[nodiscard]] const Value& at(std::string_view name) const;

    ColumnNames names_;
    std::vector<Value> values_;
};

}  // namespace otento::sql
