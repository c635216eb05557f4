// A database behind SQL that SQLite and PostgreSQL understand alike.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace otento::sql {

using Value = std::variant<std::string, int64_t>;

class Row {
  public:
    explicit Row(std::vector<Value> values) : values_(std::move(values)) {}

    /// Of a column by its place in the statement; null reads as empty or 0.
    [[nodiscard]] std::string text(size_t column) const;
    [[nodiscard]] int64_t number(size_t column) const;

  private:
    std::vector<Value> values_;
};

struct Failure {
    std::string text{};
    bool already_exists = false;  ///< A row with that key, or that table, is there already.
};

template <typename T>
using DbResult = Result<T, Failure>;

/// One connection. One thread at a time.
class Database {
  public:
    Database() = default;
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;
    virtual ~Database() = default;

    /// One statement, with $1, $2, … for the values.
    [[nodiscard]] virtual DbResult<std::vector<Row>> run(std::string_view statement,
                                                         std::vector<Value> values = {}) = 0;
    [[nodiscard]] virtual DbResult<void> begin() = 0;
    [[nodiscard]] virtual DbResult<void> commit() = 0;
    virtual void roll_back() = 0;
};

/// Does all that `work` does, or nothing: also when it gives an error.
template <typename Work>
auto transact(Database& database, const Work& work) -> decltype(work()) {
    if (auto begun = database.begin(); !begun) {
        return Err(std::move(begun.error()));
    }
    auto out = work();
    if (!out) {
        database.roll_back();
        return out;
    }
    if (auto committed = database.commit(); !committed) {
        database.roll_back();
        return Err(std::move(committed.error()));
    }
    return out;
}

/// @param place  A file, made if absent, or the URL of a PostgreSQL database. The error is a
/// sentence.
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_database(
    const std::string& location);

}  // namespace otento::sql
