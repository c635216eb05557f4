// The PostgreSQL backend. This is the only file that includes libpq.
#include <wallet/sql/postgres.hpp>

#include <fmt/format.h>
#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

namespace otento::sql {
namespace {

// The SQLSTATE codes unique_violation, duplicate_table and duplicate_object. CREATE TABLE IF NOT
// EXISTS can fail with any of them when another connection creates the table concurrently.
constexpr std::array<std::string_view, 3> ALREADY_EXISTS_STATES{"23505", "42P07", "42710"};
/// The PostgreSQL type OIDs of int8, int2 and int4.
constexpr std::array<Oid, 3> INTEGER_TYPES{20, 21, 23};

using PgResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

/// The most statements that one connection keeps prepared.
constexpr size_t PREPARED_MAX = 512;

/// The settings of each session. The timeouts apply only if the server, the role and the URL set
/// none. A prepared statement keeps its plan until the table is analyzed again, so a sequential
/// scan that was chosen for a small table would be used long after the table has grown. The same
/// holds for joins that read a whole index. Every query is written for index lookups in nested
/// loops.
constexpr const char* SESSION_SETTINGS = R"(
    SELECT set_config(name, '120000', false) FROM pg_settings
    WHERE name IN ('statement_timeout', 'idle_in_transaction_session_timeout') AND setting = '0';
    SET enable_seqscan = off;
    SET enable_hashjoin = off;
    SET enable_mergejoin = off;
    SET enable_bitmapscan = off;
    SET jit = off)";

/// The values of a statement in the form that libpq takes.
class Parameters {
  public:
    /// Fails if a value contains a NUL byte. libpq would truncate it, so that it could match a
    /// different value.
    DbResult<void> assign(std::vector<Value>& values) {
        pointers_.clear();
        for (Value& value : values) {
            if (const auto* number = std::get_if<int64_t>(&value)) {
                value = std::to_string(*number);
            }
            const std::string& text = std::get<std::string>(value);
            if (text.contains('\0')) {
                return Err(Failure{.text = "PostgreSQL cannot store text that contains a NUL byte; "
                                           "remove it from the input"});
            }
            pointers_.push_back(text.c_str());
        }
        return {};
    }
    [[nodiscard]] int size() const { return static_cast<int>(pointers_.size()); }
    [[nodiscard]] const char* const* data() const { return pointers_.data(); }

  private:
    std::vector<const char*> pointers_;
};

/// A statement and the values of each of its executions.
struct PipelineStep {
    std::string text{};
    Executions executions{};
};

class Postgres final : public Database {
  public:
    explicit Postgres(PGconn* connection) : connection_(connection) {}
    ~Postgres() override { PQfinish(connection_); }

    DbResult<void> configure_session() {
        // Suppress notices such as "relation already exists, skipping".
        PQsetNoticeProcessor(connection_, [](void*, const char*) {}, nullptr);
        TRY_VOID(rows_of({PQexec(connection_, SESSION_SETTINGS), PQclear}));
        return durable_ ? DbResult<void>{} : apply_durability();
    }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        Parameters parameters;
        TRY_VOID(parameters.assign(values));
        // A savepoint sends all earlier writes, so a rollback covers every write that is unsent.
        if (text.starts_with("ROLLBACK")) {
            unsent_.clear();
        }
        if (!unsent_.empty()) {
            TRY(auto results, run_pipeline({std::string(text), {std::move(values)}}));
            return std::move(results.front());
        }
        TRY_VOID(ensure_connected());
        auto rows = execute(text, parameters);
        // A statement that changes nothing can be repeated if the connection broke under it.
        if (!rows && !in_transaction() && PQstatus(connection_) != CONNECTION_OK &&
            changes_nothing(text)) {
            TRY_VOID(ensure_connected());
            return execute(text, parameters);
        }
        return rows;
    }

    DbResult<std::vector<std::vector<Row>>> run_each(std::string_view text,
                                                     Executions executions) override {
        if (executions.size() > 1) {
            TRY_VOID(check_values(executions));
            TRY_VOID(ensure_connected());
            return run_pipeline({std::string(text), std::move(executions)});
        }
        std::vector<std::vector<Row>> out;
        if (!executions.empty()) {
            TRY(auto rows, run(text, std::move(executions.front())));
            out.push_back(std::move(rows));
        }
        return out;
    }

    DbResult<void> write_each(std::string_view text, Executions executions) override {
        ASSERT(in_transaction());
        TRY_VOID(check_values(executions));
        if (!executions.empty()) {
            unsent_.push_back({std::string(text), std::move(executions)});
        }
        return {};
    }

    DbResult<void> set_durable(bool durable) override {
        durable_ = durable;
        TRY_VOID(ensure_connected());
        return apply_durability();
    }
    Dialect dialect() const noexcept override { return Dialect::postgres; }

  private:
    static bool changes_nothing(std::string_view text) {
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \n")));
        return text.starts_with("SELECT") || text == "BEGIN";
    }

    static DbResult<void> check_values(Executions& executions) {
        Parameters parameters;
        for (std::vector<Value>& values : executions) {
            TRY_VOID(parameters.assign(values));
        }
        return {};
    }

    DbResult<void> apply_durability() {
        TRY_VOID(rows_of({PQexec(connection_, durable_ ? "RESET synchronous_commit"
                                                       : "SET synchronous_commit = off"),
                          PQclear}));
        return {};
    }

    /// Reconnects if the server has closed the connection. Never reconnects inside a transaction:
    /// its earlier statements are lost, so it must fail.
    DbResult<void> ensure_connected() {
        if (in_transaction()) {
            return {};
        }
        // A server sends nothing on an idle connection unless it is about to close it.
        pollfd socket{.fd = PQsocket(connection_), .events = POLLIN, .revents = 0};
        if (PQstatus(connection_) == CONNECTION_OK &&
            PQpipelineStatus(connection_) == PQ_PIPELINE_OFF && ::poll(&socket, 1, 0) <= 0) {
            return {};
        }
        prepared_.clear();
        PQreset(connection_);
        return PQstatus(connection_) == CONNECTION_OK ? configure_session()
                                                      : Err(failure_of(nullptr));
    }

    /// Returns the name under which `text` is prepared, or an empty string if the cache is full.
    DbResult<std::string> prepare(std::string_view text) {
        if (const auto known = prepared_.find(text); known != prepared_.end()) {
            return known->second;
        }
        if (prepared_.size() >= PREPARED_MAX) {
            return std::string();
        }
        std::string name = fmt::format("s{}", prepared_.size());
        TRY_VOID(
            rows_of({PQprepare(connection_, name.c_str(), std::string(text).c_str(), 0, nullptr),
                     PQclear}));
        prepared_.emplace(text, name);
        return name;
    }

    DbResult<std::vector<Row>> execute(std::string_view text, const Parameters& parameters) {
        // Statements without values include schema changes, which run only once.
        TRY(const std::string name,
            parameters.size() == 0 ? DbResult<std::string>(std::string()) : prepare(text));
        const PgResult result(
            name.empty() ? PQexecParams(connection_, std::string(text).c_str(), parameters.size(),
                                        nullptr, parameters.data(), nullptr, nullptr, 0)
                         : PQexecPrepared(connection_, name.c_str(), parameters.size(),
                                          parameters.data(), nullptr, nullptr, 0),
            PQclear);
        // PostgreSQL accepts COMMIT for a transaction in which a statement failed, and rolls back.
        if (text == "COMMIT" && result &&
            std::string_view(PQcmdStatus(result.get())) == "ROLLBACK") {
            return Err(Failure{.text = "database error: the transaction was aborted; retry it"});
        }
        return rows_of(result);
    }

    /// Queues one execution in the pipeline. `name` is empty if the statement is not prepared.
    bool send(const std::string& name, const std::string& text, std::vector<Value>& values) {
        Parameters one;
        if (!one.assign(values)) {
            return false;
        }
        return (name.empty() ? PQsendQueryParams(connection_, text.c_str(), one.size(), nullptr,
                                                 one.data(), nullptr, nullptr, 0)
                             : PQsendQueryPrepared(connection_, name.c_str(), one.size(),
                                                   one.data(), nullptr, nullptr, 0)) == 1;
    }

    /// Sends the unsent writes and `last` before it reads the first result (libpq's pipeline mode).
    /// Returns the rows of each execution of `last`. The server skips everything after an error.
    DbResult<std::vector<std::vector<Row>>> run_pipeline(PipelineStep last) {
        const size_t wanted = last.executions.size();
        std::vector<PipelineStep> steps = std::exchange(unsent_, {});
        steps.push_back(std::move(last));
        std::vector<std::string> names(steps.size());
        for (size_t i = 0; i < steps.size(); ++i) {
            if (!steps[i].executions.front().empty()) {
                TRY(names[i], prepare(steps[i].text));
            }
        }
        size_t count = 0;
        bool sent = PQenterPipelineMode(connection_) == 1;
        for (size_t i = 0; i < steps.size(); ++i) {
            for (std::vector<Value>& values : steps[i].executions) {
                sent = sent && send(names[i], steps[i].text, values);
                ++count;
            }
        }
        if (!sent || PQpipelineSync(connection_) != 1) {
            return Err(failure_of(nullptr));
        }
        std::vector<std::vector<Row>> out;
        std::optional<Failure> failure;
        for (size_t i = 0; i < count && PQstatus(connection_) == CONNECTION_OK; ++i) {
            auto rows = rows_of({PQgetResult(connection_), PQclear});
            PQclear(PQgetResult(connection_));  // A null pointer ends each execution's results.
            if (rows && i + wanted >= count) {
                out.push_back(*std::move(rows));
            } else if (!rows && !failure) {
                failure = std::move(rows).error();
            }
        }
        PQclear(PQgetResult(connection_));  // The result of the synchronization point.
        if (PQexitPipelineMode(connection_) != 1 || failure || out.size() != wanted) {
            return Err(failure ? *std::move(failure) : failure_of(nullptr));
        }
        return out;
    }

    Failure failure_of(const PGresult* result) const {
        if (PQstatus(connection_) != CONNECTION_OK) {
            return {.text =
                        "database error: there is no connection to PostgreSQL; check that the "
                        "server is running, and retry"};
        }
        const char* const code = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        const char* const message = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
        return {.text = fmt::format("database error: {}",
                                    message == nullptr ? PQerrorMessage(connection_) : message),
                .already_exists =
                    code != nullptr && std::ranges::count(ALREADY_EXISTS_STATES, code) != 0};
    }

    DbResult<std::vector<Row>> rows_of(const PgResult& result) const {
        const ExecStatusType status = PQresultStatus(result.get());
        if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
            return Err(failure_of(result.get()));
        }
        std::vector<Row> out;
        for (int row = 0; row < PQntuples(result.get()); ++row) {
            out.push_back(row_of(result.get(), row));
        }
        return out;
    }

    static Row row_of(const PGresult* result, int row) {
        std::vector<Value> out;
        for (int column = 0; column < PQnfields(result); ++column) {
            const std::string_view text(PQgetvalue(result, row, column),
                                        static_cast<size_t>(PQgetlength(result, row, column)));
            int64_t number = 0;
            if (std::ranges::find(INTEGER_TYPES, PQftype(result, column)) != INTEGER_TYPES.end() &&
                std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc()) {
                out.emplace_back(number);
            } else {
                out.emplace_back(std::string(text));
            }
        }
        return Row(std::move(out));
    }

    PGconn* connection_;
    bool durable_ = true;
    std::vector<PipelineStep> unsent_;  ///< The writes that wait for the next statement.
    /// The names of the prepared statements, by their text.
    std::map<std::string, std::string, std::less<>> prepared_;
};

}  // namespace

bool is_postgres(std::string_view location) noexcept {
    return location.starts_with("postgres://") || location.starts_with("postgresql://");
}

Result<std::unique_ptr<Database>, std::string> open_postgres(const std::string& url) {
    // libpq waits without limit by default. Parameters in the URL override these, as it is last.
    const char* const keywords[] = {
        "connect_timeout",  "tcp_user_timeout",          "keepalives_idle", "keepalives_interval",
        "keepalives_count", "fallback_application_name", "dbname",          nullptr};
    const char* const values[] = {"5", "20000",         "10",        "5",
                                  "3", "otento-wallet", url.c_str(), nullptr};
    PGconn* const connection = PQconnectdbParams(keywords, values, 1);
    auto out = std::make_unique<Postgres>(connection);
    if (PQstatus(connection) != CONNECTION_OK) {
        std::string reason = PQerrorMessage(connection);
        std::ranges::replace(reason, '\n', ' ');
        return Err("cannot connect to PostgreSQL: " + reason);
    }
    if (const auto configured = out->configure_session(); !configured) {
        return Err("cannot configure the PostgreSQL session: " + configured.error().text);
    }
    return std::unique_ptr<Database>(std::move(out));
}

}  // namespace otento::sql
