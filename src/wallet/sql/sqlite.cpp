// The SQLite backend. This is the only file that includes SQLite.
#include <wallet/sql/sqlite.hpp>

#include <common/base/inbox.hpp>
#include <wallet/sql/postgres.hpp>

#include <fmt/format.h>
#include <sqlite3.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <thread>

namespace otento::sql {

/// One connection to a SQLite file, with its prepared statements. Only one thread may use it at a
/// time.
class SqliteConnection {
  public:
    /// How long a statement waits for another process's write lock.
    static constexpr int BUSY_TIMEOUT_MS = 10'000;
    /// The size of the write-ahead log at which it is copied to the database file. With 40 MB
    /// instead of SQLite's 4 MB, pages that change often are copied less often.
    static constexpr int CHECKPOINT_PAGES = 10'000;

    explicit SqliteConnection(sqlite3* handle) : handle_(handle) {}
    SqliteConnection(const SqliteConnection&) = delete;
    SqliteConnection& operator=(const SqliteConnection&) = delete;
    ~SqliteConnection() {
        for (const auto& [text, statement] : statements_) {
            sqlite3_finalize(statement);
        }
        sqlite3_close(handle_);
    }

    static DbResult<std::unique_ptr<SqliteConnection>> open(const std::string& path) {
        // SQLite's memory statistics take a process-wide lock for each allocation.
        [[maybe_unused]] static const int CONFIGURED = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
        sqlite3* handle = nullptr;
        const int code = sqlite3_open_v2(
            path.c_str(), &handle, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX,
            nullptr);
        auto out = std::make_unique<SqliteConnection>(handle);
        if (code != SQLITE_OK) {
            return Err(Failure{.text = fmt::format("cannot open the SQLite database {}: {}", path,
                                                   sqlite3_errstr(code))});
        }
        // Without this, a partial index makes SQLite plan a statement again for each set of values.
        sqlite3_db_config(handle, SQLITE_DBCONFIG_ENABLE_QPSG, 1, nullptr);
        sqlite3_busy_timeout(handle, BUSY_TIMEOUT_MS);
        sqlite3_wal_autocheckpoint(handle, CHECKPOINT_PAGES);
        // WAL mode keeps readers and the writer from blocking each other. FULL syncs every commit
        // to disk.
        for (const char* setting : {"PRAGMA journal_mode=WAL", "PRAGMA synchronous=FULL",
                                    "PRAGMA cache_size=-16000", "PRAGMA temp_store=MEMORY"}) {
            if (const auto set = out->run(setting, {}); !set) {
                return Err(
                    Failure{.text = fmt::format("cannot configure the SQLite database {}: {}", path,
                                                set.error().text)});
            }
        }
        return out;
    }

    DbResult<std::vector<Row>> run(std::string_view text, const std::vector<Value>& values) {
        TRY(sqlite3_stmt * statement, prepare(text));
        for (size_t i = 0; i < values.size(); ++i) {
            bind(statement, static_cast<int>(i) + 1, values[i]);
        }
        std::vector<Row> out;
        int code = SQLITE_ROW;
        ColumnNames names;
        while ((code = sqlite3_step(statement)) == SQLITE_ROW) {
            names = names ? names : column_names(statement);
            out.emplace_back(names, values_of(statement));
        }
        auto failure = code == SQLITE_DONE ? Failure{} : failure_of(code);
        sqlite3_reset(statement);
        sqlite3_clear_bindings(statement);
        if (code != SQLITE_DONE) {
            return Err(std::move(failure));
        }
        return out;
    }

    /// Returns true if the statement needs the write lock.
    DbResult<bool> writes(std::string_view text) {
        TRY(sqlite3_stmt * statement, prepare(text));
        return sqlite3_stmt_readonly(statement) == 0;
    }

    DbResult<void> set_durable(bool durable) {
        if (durable == durable_) {
            return {};
        }
        // This pragma takes effect when it is prepared, so it cannot use the statement cache.
        const int code =
            sqlite3_exec(handle_, durable ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL",
                         nullptr, nullptr, nullptr);
        if (code != SQLITE_OK) {
            return Err(failure_of(code));
        }
        durable_ = durable;
        return {};
    }

    /// Copies as much of the write-ahead log to the database file as the readers allow.
    void checkpoint() {
        sqlite3_wal_checkpoint_v2(handle_, nullptr, SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    }

    /// Sends the log's size in pages to `requests` when a checkpoint is due, instead of making it.
    void delegate_checkpoints(Inbox<int>& requests) {
        const auto hook = [](void* inbox, sqlite3*, const char*, int pages) {
            if (pages >= CHECKPOINT_PAGES) {
                static_cast<void>(static_cast<Inbox<int>*>(inbox)->try_push(int{pages}));
            }
            return SQLITE_OK;
        };
        sqlite3_wal_hook(handle_, hook, &requests);
    }

    [[nodiscard]] bool in_transaction() const { return sqlite3_get_autocommit(handle_) == 0; }

  private:
    Failure failure_of(int code) const {
        const int extended = sqlite3_extended_errcode(handle_);
        return {.text = msg::database_error({.cause = sqlite3_errmsg(handle_)}),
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
        for (size_t i = 0; i + 1 < numbered.size(); ++i) {
            if (numbered[i] == '$' && numbered[i + 1] >= '1' && numbered[i + 1] <= '9') {
                numbered[i] = '?';
            }
        }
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
    /// A statement can change its columns only with the schema, so its first row decides.
    const ColumnNames& column_names(sqlite3_stmt* statement) {
        ColumnNames& known = column_names_[statement];
        if (!known || std::ssize(*known) != sqlite3_column_count(statement)) {
            std::vector<std::string> names;
            for (int i = 0; i < sqlite3_column_count(statement); ++i) {
                names.emplace_back(sqlite3_column_name(statement, i));
            }
            known = std::make_shared<const std::vector<std::string>>(std::move(names));
        }
        return known;
    }
    static std::vector<Value> values_of(sqlite3_stmt* statement) {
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
        return out;
    }

    sqlite3* handle_;
    bool durable_ = true;
    std::map<std::string, sqlite3_stmt*, std::less<>> statements_;
    std::map<sqlite3_stmt*, ColumnNames> column_names_;
};

class SqliteWriter {
  public:
    explicit SqliteWriter(std::string path) : path_(std::move(path)) {}
    SqliteWriter(const SqliteWriter&) = delete;
    SqliteWriter& operator=(const SqliteWriter&) = delete;
    ~SqliteWriter() { checkpoint_requests_.close(); }

    /// Waits for the caller's turn and returns the connection. After a success, the caller must
    /// call leave().
    DbResult<SqliteConnection*> enter(bool durable) {
        wait_for_turn();
        auto ready = connection_ ? DbResult<void>{} : connect();
        if (ready) {
            ready = connection_->set_durable(durable);
        }
        if (!ready) {
            leave();
            return Err(std::move(ready).error());
        }
        return connection_.get();
    }

    void leave() noexcept {
        ++serving_;
        serving_.notify_all();
    }

  private:
    void wait_for_turn() noexcept {
        const uint32_t ticket = next_++;
        for (uint32_t now = serving_; now != ticket; now = serving_) {
            serving_.wait(now);
        }
    }

    DbResult<void> connect() {
        TRY(checkpoint_connection_, SqliteConnection::open(path_));
        TRY(auto opened, SqliteConnection::open(path_));
        TRY_VOID(opened->run("PRAGMA cache_size=-64000", {}));
        opened->delegate_checkpoints(checkpoint_requests_);
        connection_ = std::move(opened);
        checkpointer_ = std::jthread([this] { run_checkpoints(); });
        return {};
    }

    /// Copies most of the log while writes continue. SQLite reuses the log only once all of it is
    /// copied, so the rest is copied during a turn.
    void run_checkpoints() {
        while (checkpoint_requests_.wait_for_one()) {
            static_cast<void>(checkpoint_requests_.drain());
            checkpoint_connection_->checkpoint();
            wait_for_turn();
            // Without a new commit the log may be complete. Another process could then reset it
            // during a second checkpoint, which SQLite before 3.51.3 does not handle safely.
            if (!checkpoint_requests_.drain().empty()) {
                checkpoint_connection_->checkpoint();
            }
            leave();
        }
    }

    const std::string path_;
    std::atomic<uint32_t> next_ = 0;
    std::atomic<uint32_t> serving_ = 0;
    Inbox<int> checkpoint_requests_{1};
    std::unique_ptr<SqliteConnection> connection_;
    std::unique_ptr<SqliteConnection> checkpoint_connection_;
    std::jthread checkpointer_;
};

namespace {

class Sqlite final : public Database {
  public:
    Sqlite(std::unique_ptr<SqliteConnection> own, std::shared_ptr<SqliteWriter> writer)
        : writer_(std::move(writer)), own_(std::move(own)) {}
    ~Sqlite() override {
        if (borrowed_ != nullptr) {
            static_cast<void>(borrowed_->run("ROLLBACK", {}).has_value());
            writer_->leave();
        }
    }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        TRY_VOID(check_allowed(text));
        // After some errors, such as a full disk, SQLite rolls the transaction back by itself.
        // Later statements of that transaction must not be committed one by one.
        if (in_transaction() && !current().in_transaction()) {
            return Err(Failure{.text = "database error: the transaction was aborted; retry it"});
        }
        if (writer_ && borrowed_ == nullptr) {
            TRY(const bool writes, own_->writes(text));
            if (writes) {
                TRY(borrowed_, writer_->enter(durable_));
            }
        }
        auto rows = current().run(text, values);
        if (borrowed_ != nullptr && !borrowed_->in_transaction()) {
            borrowed_ = nullptr;
            writer_->leave();
        }
        return rows;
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
    DbResult<void> write_each(std::string_view text, Executions executions) override {
        ASSERT(in_transaction());
        TRY_VOID(run_each(text, std::move(executions)));
        return {};
    }
    DbResult<void> set_durable(bool durable) override {
        durable_ = durable;
        return own_->set_durable(durable);
    }
    Dialect dialect() const noexcept override { return Dialect::sqlite; }

  private:
    SqliteConnection& current() { return borrowed_ == nullptr ? *own_ : *borrowed_; }

    const std::shared_ptr<SqliteWriter> writer_;
    const std::unique_ptr<SqliteConnection> own_;
    SqliteConnection* borrowed_ = nullptr;  ///< The writer's connection, during this one's turn.
    bool durable_ = true;
};

}  // namespace

Result<std::unique_ptr<Database>, std::string> open_database(const std::string& location) {
    return is_postgres(location) ? open_postgres(location) : open_sqlite(location, nullptr);
}

std::shared_ptr<SqliteWriter> make_sqlite_writer(std::string path) {
    return std::make_shared<SqliteWriter>(std::move(path));
}

Result<std::unique_ptr<Database>, std::string> open_sqlite(const std::string& path,
                                                           std::shared_ptr<SqliteWriter> writer) {
    auto own = SqliteConnection::open(path);
    if (!own) {
        return Err(own.error().text.english());
    }
    return std::unique_ptr<Database>(std::make_unique<Sqlite>(*std::move(own), std::move(writer)));
}

}  // namespace otento::sql
