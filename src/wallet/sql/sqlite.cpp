// The SQLite backend. This is the only file that includes SQLite.
#include <wallet/sql/database.hpp>
#include <wallet/sql/postgres.hpp>

#include <fmt/format.h>
#include <sqlite3.h>

#include <algorithm>
#include <map>

namespace otento::sql {
namespace {

/// How long a statement waits for another connection's write lock.
constexpr int BUSY_TIMEOUT_MS = 10'000;

class Sqlite final : public Database {
  public:
    explicit Sqlite(sqlite3* handle) : handle_(handle) {}
    ~Sqlite() override {
        for (const auto& [text, statement] : statements_) {
            sqlite3_finalize(statement);
        }
        sqlite3_close(handle_);
    }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        TRY(sqlite3_stmt * statement, prepare(text));
        for (size_t i = 0; i < values.size(); ++i) {
            bind(statement, static_cast<int>(i) + 1, values[i]);
        }
        std::vector<Row> out;
        int code = SQLITE_ROW;
        while ((code = sqlite3_step(statement)) == SQLITE_ROW) {
            out.push_back(row_of(statement));
        }
        auto failure = failure_of(code);
        sqlite3_reset(statement);
        sqlite3_clear_bindings(statement);
        if (code != SQLITE_DONE) {
            return Err(std::move(failure));
        }
        return out;
    }
    Dialect dialect() const noexcept override { return Dialect::sqlite; }

  private:
    Failure failure_of(int code) const {
        const int extended = sqlite3_extended_errcode(handle_);
        return {.text = fmt::format("database error: {}", sqlite3_errmsg(handle_)),
                .already_exists =
                    code == SQLITE_CONSTRAINT && (extended == SQLITE_CONSTRAINT_UNIQUE ||
                                                  extended == SQLITE_CONSTRAINT_PRIMARYKEY)};
    }
    /// Returns the prepared statement for `text`, which is cached for later calls.
    DbResult<sqlite3_stmt*> prepare(std::string_view text) {
        if (const auto known = statements_.find(text); known != statements_.end()) {
            return known->second;
        }
        // SQLite treats "$2" as a name and numbers it by first appearance. "?2" always means the
        // second value.
        std::string numbered(text);
        std::ranges::replace(numbered, '$', '?');
        sqlite3_stmt* statement = nullptr;
        const int code =
            sqlite3_prepare_v3(handle_, numbered.data(), static_cast<int>(numbered.size()),
                               SQLITE_PREPARE_PERSISTENT, &statement, nullptr);
        if (code != SQLITE_OK) {
            return Err(failure_of(code));
        }
        statements_.emplace(text, statement);
        return statement;
    }
    static void bind(sqlite3_stmt* statement, int index, const Value& value) {
        if (const auto* text = std::get_if<std::string>(&value)) {
            sqlite3_bind_text64(statement, index, text->data(), text->size(), SQLITE_TRANSIENT,
                                SQLITE_UTF8);
        } else {
            sqlite3_bind_int64(statement, index, std::get<int64_t>(value));
        }
    }
    static Row row_of(sqlite3_stmt* statement) {
        std::vector<Value> out;
        for (int i = 0; i < sqlite3_column_count(statement); ++i) {
            if (sqlite3_column_type(statement, i) == SQLITE_INTEGER) {
                out.emplace_back(int64_t{sqlite3_column_int64(statement, i)});
            } else {
                const auto* text = reinterpret_cast<const char*>(sqlite3_column_text(statement, i));
                const auto size = static_cast<size_t>(sqlite3_column_bytes(statement, i));
                out.emplace_back(std::string(text == nullptr ? "" : text, size));
            }
        }
        return Row(std::move(out));
    }

    sqlite3* handle_;
    std::map<std::string, sqlite3_stmt*, std::less<>> statements_;
};

}  // namespace

std::string Row::text(size_t column) const {
    const auto* text = std::get_if<std::string>(&values_.at(column));
    return text == nullptr ? std::to_string(std::get<int64_t>(values_[column])) : *text;
}

int64_t Row::number(size_t column) const {
    const auto* number = std::get_if<int64_t>(&values_.at(column));
    return number == nullptr ? 0 : *number;
}

Result<std::unique_ptr<Database>, std::string> open_database(const std::string& location) {
    if (is_postgres(location)) {
        return open_postgres(location);
    }
    sqlite3* handle = nullptr;
    const int code = sqlite3_open_v2(location.c_str(), &handle,
                                     SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, nullptr);
    auto out = std::make_unique<Sqlite>(handle);
    if (code != SQLITE_OK) {
        return Err(
            fmt::format("cannot open the SQLite database {}: {}", location, sqlite3_errstr(code)));
    }
    sqlite3_busy_timeout(handle, BUSY_TIMEOUT_MS);
    // WAL mode keeps readers and the writer from blocking each other. FULL syncs every commit to
    // disk.
    for (const char* setting : {"PRAGMA journal_mode=WAL", "PRAGMA synchronous=FULL"}) {
        if (const auto set = out->run(setting, {}); !set) {
            return Err(fmt::format("cannot configure the SQLite database {}: {}", location,
                                   set.error().text));
        }
    }
    return std::unique_ptr<Database>(std::move(out));
}

}  // namespace otento::sql
