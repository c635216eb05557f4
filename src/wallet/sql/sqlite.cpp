// The SQLite backend. This is the only file that includes SQLite.
#include <wallet/sql/sqlite.hpp>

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
    Sqlite(sqlite3* handle, std::shared_ptr<WriteQueue> queue)
        : handle_(handle), queue_(std::move(queue)) {}
    ~Sqlite() override {
        for (const auto& [text, statement] : statements_) {
            sqlite3_finalize(statement);
        }
        sqlite3_close(handle_);
        if (writing_) {
            queue_->leave();
        }
    }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        // After some errors, such as a full disk, SQLite rolls the transaction back by itself.
        // Later statements of that transaction must not be committed one by one.
        if (in_transaction() && sqlite3_get_autocommit(handle_) != 0) {
            return Err(Failure{.text = "database error: the transaction was aborted; retry it"});
        }
        TRY(sqlite3_stmt * statement, prepare(text));
        if (queue_ && !writing_ && sqlite3_stmt_readonly(statement) == 0) {
            queue_->enter();
            writing_ = true;
        }
        for (size_t i = 0; i < values.size(); ++i) {
            bind(statement, static_cast<int>(i) + 1, values[i]);
        }
        std::vector<Row> out;
        int code = SQLITE_ROW;
        while ((code = sqlite3_step(statement)) == SQLITE_ROW) {
            out.push_back(row_of(statement));
        }
        auto failure = code == SQLITE_DONE ? Failure{} : failure_of(code);
        sqlite3_reset(statement);
        sqlite3_clear_bindings(statement);
        if (writing_ && sqlite3_get_autocommit(handle_) != 0) {
            writing_ = false;
            queue_->leave();
        }
        if (code != SQLITE_DONE) {
            return Err(std::move(failure));
        }
        return out;
    }
    DbResult<std::vector<std::vector<Row>>> run_each(std::string_view text,
                                                     Executions executions) override {
        std::vector<std::vector<Row>> out;
        out.reserve(executions.size());
        for (std::vector<Value>& values : executions) {
            TRY(auto rows, run(text, std::move(values)));
            out.push_back(std::move(rows));
        }
        return out;
    }
    DbResult<void> set_durable(bool durable) override {
        // This pragma takes effect when it is prepared, so it cannot use the statement cache.
        const int code =
            sqlite3_exec(handle_, durable ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL",
                         nullptr, nullptr, nullptr);
        return code == SQLITE_OK ? DbResult<void>{} : Err(failure_of(code));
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
            sqlite3_bind_text64(statement, index, text->data(), text->size(), SQLITE_STATIC,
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
    const std::shared_ptr<WriteQueue> queue_;
    bool writing_ = false;  ///< True while it is this connection's turn in `queue_`.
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
    return is_postgres(location) ? open_postgres(location) : open_sqlite(location, nullptr);
}

Result<std::unique_ptr<Database>, std::string> open_sqlite(const std::string& path,
                                                           std::shared_ptr<WriteQueue> queue) {
    sqlite3* handle = nullptr;
    const int code =
        sqlite3_open_v2(path.c_str(), &handle,
                        SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX, nullptr);
    auto out = std::make_unique<Sqlite>(handle, std::move(queue));
    if (code != SQLITE_OK) {
        return Err(
            fmt::format("cannot open the SQLite database {}: {}", path, sqlite3_errstr(code)));
    }
    // Without this, a partial index makes SQLite plan a statement again for each set of values.
    sqlite3_db_config(handle, SQLITE_DBCONFIG_ENABLE_QPSG, 1, nullptr);
    sqlite3_busy_timeout(handle, BUSY_TIMEOUT_MS);
    // WAL mode keeps readers and the writer from blocking each other. FULL syncs every commit to
    // disk. A checkpoint every 40 MB instead of every 4 MB writes often changed pages less often.
    for (const char* setting :
         {"PRAGMA journal_mode=WAL", "PRAGMA synchronous=FULL", "PRAGMA wal_autocheckpoint=10000",
          "PRAGMA cache_size=-16000", "PRAGMA temp_store=MEMORY"}) {
        if (const auto set = out->run(setting, {}); !set) {
            return Err(
                fmt::format("cannot configure the SQLite database {}: {}", path, set.error().text));
        }
    }
    return std::unique_ptr<Database>(std::move(out));
}

}  // namespace otento::sql
