// The PostgreSQL backend. This is the only file that includes libpq.
#include <wallet/sql/postgres.hpp>

#include <wallet/sql/set_statement.hpp>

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
/// The SQLSTATE code read_only_sql_transaction, which a former primary server returns.
constexpr std::string_view READ_ONLY_STATE = "25006";
/// The SQLSTATE codes duplicate_prepared_statement and invalid_sql_statement_name.
constexpr std::array<std::string_view, 2> SHARED_SESSION_STATES{"42P05", "26000"};
/// The PostgreSQL type OIDs of int8, int2 and int4.
constexpr std::array<Oid, 3> INTEGER_TYPES{20, 21, 23};
constexpr Oid TEXT_TYPE = 25;

using PgResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

/// The most statements that one connection keeps prepared.
constexpr size_t PREPARED_MAX = 512;
/// The number of executions from which one statement for arrays is cheaper.
constexpr size_t SET_EXECUTIONS_MIN = 4;
/// The most executions in one such statement. An UPDATE searches the array of keys for each row.
constexpr size_t SET_EXECUTIONS_MAX = 250;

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
    bool distinct = false;  ///< True if the step comes from write_distinct().
};

/// A statement that the server has parsed.
struct Prepared {
    std::string name{};
    /// The results of set_statement() without and with `distinct`, once they have been needed.
    std::optional<std::array<std::optional<std::string>, 2>> set_forms{};
};

/// How a step is sent.
struct SentStep {
    std::string name{};  ///< The name of the prepared statement, or empty.
    /// If it is not empty, each of these executions replaces SET_EXECUTIONS_MAX of the step's.
    Executions arrays{};
};

Executions arrays_for(std::span<const std::vector<Value>> executions) {
    Executions out;
    for (size_t first = 0; first < executions.size(); first += SET_EXECUTIONS_MAX) {
        out.push_back(column_arrays(
            executions.subspan(first, std::min(SET_EXECUTIONS_MAX, executions.size() - first))));
    }
    return out;
}

class Postgres final : public Database {
  public:
    explicit Postgres(PGconn* connection) : connection_(connection) {}
    ~Postgres() override { PQfinish(connection_); }

    DbResult<void> configure_session() {
        // Suppress notices such as "relation already exists, skipping".
        PQsetNoticeProcessor(connection_, [](void*, const char*) {}, nullptr);
        TRY_VOID(rows_of({PQexec(connection_, SESSION_SETTINGS), PQclear}));
        return {};
    }

    DbResult<std::vector<Row>> run(std::string_view text, std::vector<Value> values) override {
        TRY_VOID(check_allowed(text));
        if (text == "BEGIN") {
            TRY_VOID(ensure_connected());
            begin_unsent_ = true;
            if (!durable_) {
                // A setting of the session could reach another client of a connection pooler.
                unsent_.push_back({"SET LOCAL synchronous_commit = off", Executions(1)});
            }
            return std::vector<Row>{};
        }
        // A savepoint sends all earlier writes, so a rollback covers every write that is unsent.
        if (text.starts_with("ROLLBACK")) {
            unsent_.clear();
            if (std::exchange(begin_unsent_, false)) {
                return std::vector<Row>{};
            }
        }
        Executions one(1);
        one.front() = std::move(values);
        TRY(auto results, run_each(text, std::move(one)));
        return std::move(results.front());
    }

    DbResult<ExecutionResults> run_each(std::string_view text, Executions executions) override {
        std::vector<Statement> one;
        one.push_back({text, std::move(executions)});
        TRY(auto results, run_together(std::move(one)));
        return std::move(results.front());
    }

    DbResult<std::vector<ExecutionResults>> run_together(
        std::vector<Statement> statements) override {
        for (Statement& statement : statements) {
            TRY_VOID(check_allowed(statement.text));
            TRY_VOID(check_values(statement.executions));
        }
        if (std::ranges::all_of(statements, &Executions::empty, &Statement::executions)) {
            return std::vector<ExecutionResults>(statements.size());
        }
        TRY_VOID(ensure_connected());
        const bool starts_transaction = begin_unsent_;
        std::vector<PipelineStep> steps = std::exchange(unsent_, {});
        // If the connection breaks, the server discards a transaction that was not committed.
        bool repeatable = starts_transaction || !in_transaction();
        for (Statement& statement : statements) {
            repeatable = repeatable && (starts_transaction ? statement.text != "COMMIT"
                                                           : is_query(statement.text));
            steps.push_back({std::string(statement.text), std::move(statement.executions)});
        }
        auto results = run_pipeline(steps);
        if (!results && repeatable && PQstatus(connection_) != CONNECTION_OK) {
            TRY_VOID(reconnect());
            begin_unsent_ = starts_transaction;
            results = run_pipeline(steps);
        }
        if (results) {
            results->erase(results->begin(), results->end() - std::ssize(statements));
        }
        return results;
    }

    DbResult<void> write_each(std::string_view text, Executions executions) override {
        return queue_write({std::string(text), std::move(executions)});
    }

    DbResult<void> write_distinct(std::string_view text, Executions executions) override {
        return queue_write({std::string(text), std::move(executions), true});
    }

    DbResult<void> set_durable(bool durable) override {
        durable_ = durable;
        return {};
    }
    Dialect dialect() const noexcept override { return Dialect::postgres; }

  private:
    DbResult<void> queue_write(PipelineStep step) {
        ASSERT(in_transaction());
        TRY_VOID(check_values(step.executions));
        if (!step.executions.empty()) {
            unsent_.push_back(std::move(step));
        }
        return {};
    }

    static bool is_query(std::string_view text) {
        text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \n")));
        return text.starts_with("SELECT");
    }

    static DbResult<void> check_values(Executions& executions) {
        Parameters parameters;
        for (std::vector<Value>& values : executions) {
            TRY_VOID(parameters.assign(values));
        }
        return {};
    }

    /// Reconnects if the server has closed the connection or accepts no writes. Never reconnects
    /// inside a transaction: its earlier statements are lost, so it must fail.
    DbResult<void> ensure_connected() {
        if (in_transaction()) {
            return {};
        }
        // A server sends nothing on an idle connection unless it is about to close it.
        pollfd socket{.fd = PQsocket(connection_), .events = POLLIN, .revents = 0};
        if (!is_read_only_ && PQstatus(connection_) == CONNECTION_OK &&
            PQpipelineStatus(connection_) == PQ_PIPELINE_OFF && ::poll(&socket, 1, 0) <= 0) {
            return {};
        }
        return reconnect();
    }

    DbResult<void> reconnect() {
        prepared_.clear();
        is_read_only_ = false;
        PQreset(connection_);
        return PQstatus(connection_) == CONNECTION_OK ? configure_session()
                                                      : Err(failure_of(nullptr));
    }

    /// Returns the prepared form of `text`, or null if the cache is full.
    DbResult<Prepared*> prepare(const std::string& text) {
        if (const auto known = prepared_.find(text); known != prepared_.end()) {
            return &known->second;
        }
        if (prepared_.size() >= PREPARED_MAX) {
            return nullptr;
        }
        // An error in the statement must abort the transaction, so that must have started.
        if (std::exchange(begin_unsent_, false)) {
            TRY_VOID(rows_of({PQexec(connection_, "BEGIN"), PQclear}));
        }
        std::string name = fmt::format("s{}", prepared_.size());
        TRY_VOID(
            rows_of({PQprepare(connection_, name.c_str(), text.c_str(), 0, nullptr), PQclear}));
        return &prepared_.emplace(text, Prepared{.name = std::move(name)}).first->second;
    }

    /// Asks the server for the types of a statement's parameters, and derives its forms for arrays.
    DbResult<void> find_set_forms(const std::string& text, Prepared& prepared) {
        const PgResult description(PQdescribePrepared(connection_, prepared.name.c_str()), PQclear);
        TRY_VOID(rows_of(description));
        prepared.set_forms.emplace();
        std::vector<std::string_view> types;
        for (int i = 0; i < PQnparams(description.get()); ++i) {
            const Oid type = PQparamtype(description.get(), i);
            if (type != TEXT_TYPE && std::ranges::count(INTEGER_TYPES, type) == 0) {
                return {};
            }
            types.emplace_back(type == TEXT_TYPE ? "text" : "bigint");
        }
        *prepared.set_forms = {set_statement(text, types, false), set_statement(text, types, true)};
        return {};
    }

    /// Prepares a step. If it is sent as one statement for arrays, the result has their values.
    DbResult<SentStep> prepare_step(const PipelineStep& step) {
        // Other statements without values include schema changes, which run only once.
        if (step.executions.empty() || (step.executions.front().empty() && !is_query(step.text))) {
            return SentStep{};
        }
        TRY(Prepared* const prepared, prepare(step.text));
        if (prepared == nullptr) {
            return SentStep{};
        }
        if (step.executions.size() >= SET_EXECUTIONS_MIN) {
            if (!prepared->set_forms) {
                TRY_VOID(find_set_forms(step.text, *prepared));
            }
            if (const auto& text = (*prepared->set_forms)[step.distinct ? 1 : 0]) {
                TRY(const Prepared* const for_arrays, prepare(*text));
                if (for_arrays != nullptr) {
                    return SentStep{.name = for_arrays->name,
                                    .arrays = arrays_for(step.executions)};
                }
            }
        }
        return SentStep{.name = prepared->name};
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

    /// Returns the rows of the pipeline's next execution. Keeps the first error in `failure`.
    std::vector<Row> receive(std::optional<Failure>& failure, bool is_commit = false) {
        const PgResult result(PQgetResult(connection_), PQclear);
        auto rows = rows_of(result);
        PQclear(PQgetResult(connection_));  // A null pointer ends each execution's results.
        // PostgreSQL accepts COMMIT for a transaction in which a statement failed, and rolls back.
        if (rows && is_commit && std::string_view(PQcmdStatus(result.get())) == "ROLLBACK") {
            rows = Err(Failure{.text = "database error: the transaction was aborted; retry it"});
        }
        if (!rows && !failure) {
            failure = rows.error();
        }
        return rows ? *std::move(rows) : std::vector<Row>{};
    }

    /// Sends all steps before it reads the first result (libpq's pipeline mode). The server skips
    /// everything after an error.
    DbResult<std::vector<ExecutionResults>> run_pipeline(std::vector<PipelineStep>& steps) {
        std::vector<SentStep> forms;
        for (const PipelineStep& step : steps) {
            TRY(forms.emplace_back(), prepare_step(step));
        }
        const bool begins = std::exchange(begin_unsent_, false);
        std::vector<Value> no_values;
        bool sent =
            PQenterPipelineMode(connection_) == 1 && (!begins || send("", "BEGIN", no_values));
        for (size_t i = 0; i < steps.size(); ++i) {
            for (std::vector<Value>& values :
                 forms[i].arrays.empty() ? steps[i].executions : forms[i].arrays) {
                sent = sent && send(forms[i].name, steps[i].text, values);
            }
        }
        if (!sent || PQpipelineSync(connection_) != 1) {
            return Err(failure_of(nullptr));
        }
        std::optional<Failure> failure;
        if (begins) {
            receive(failure);
        }
        std::vector<ExecutionResults> out;
        for (size_t i = 0; i < steps.size(); ++i) {
            ExecutionResults& results = out.emplace_back(steps[i].executions.size());
            if (forms[i].arrays.empty()) {
                std::ranges::generate(results,
                                      [&] { return receive(failure, steps[i].text == "COMMIT"); });
                continue;
            }
            for (size_t first = 0; first < results.size(); first += SET_EXECUTIONS_MAX) {
                for (Row& row : receive(failure)) {
                    const auto execution = row.natural("execution");
                    results.at(first + execution - 1).push_back(std::move(row));
                }
            }
        }
        PQclear(PQgetResult(connection_));  // The result of the synchronization point.
        if (PQexitPipelineMode(connection_) != 1 || failure) {
            return Err(failure ? *std::move(failure) : failure_of(nullptr));
        }
        return out;
    }

    Failure failure_of(const PGresult* result) {
        if (PQstatus(connection_) != CONNECTION_OK) {
            return {.text =
                        "database error: there is no connection to PostgreSQL; check that the "
                        "server is running, and retry"};
        }
        const char* const code = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        const char* const message = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
        is_read_only_ = is_read_only_ || (code != nullptr && code == READ_ONLY_STATE);
        if (code != nullptr && std::ranges::count(SHARED_SESSION_STATES, code) != 0) {
            return {.text = msg::database_pooler()};
        }
        return {.text = msg::database_error(
                    {.cause = message == nullptr ? PQerrorMessage(connection_) : message}),
                .already_exists =
                    code != nullptr && std::ranges::count(ALREADY_EXISTS_STATES, code) != 0};
    }

    DbResult<std::vector<Row>> rows_of(const PgResult& result) {
        const ExecStatusType status = PQresultStatus(result.get());
        if (status != PGRES_TUPLES_OK && status != PGRES_COMMAND_OK) {
            return Err(failure_of(result.get()));
        }
        std::vector<Row> out;
        if (PQntuples(result.get()) == 0) {
            return out;
        }
        const auto names = std::make_shared<std::vector<std::string>>();
        for (int column = 0; column < PQnfields(result.get()); ++column) {
            names->emplace_back(PQfname(result.get(), column));
        }
        for (int row = 0; row < PQntuples(result.get()); ++row) {
            out.emplace_back(names, values_of(result.get(), row));
        }
        return out;
    }

    static std::vector<Value> values_of(const PGresult* result, int row) {
        std::vector<Value> out;
        out.reserve(static_cast<size_t>(PQnfields(result)));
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
        return out;
    }

    PGconn* connection_;
    bool durable_ = true;
    bool is_read_only_ = false;  ///< True if the server has rejected a write as a standby does.
    bool begin_unsent_ = false;  ///< True if BEGIN waits for the next statement.
    std::vector<PipelineStep> unsent_;  ///< The writes that wait for the next statement.
    /// The prepared statements, by their text.
    std::map<std::string, Prepared, std::less<>> prepared_;
};

}  // namespace

bool is_postgres(std::string_view location) noexcept {
    return location.starts_with("postgres://") || location.starts_with("postgresql://");
}

Result<std::unique_ptr<Database>, std::string> open_postgres(const std::string& url) {
    // libpq waits without limit by default. Parameters in the URL override these, as it is last.
    const char* const keywords[] = {
        "connect_timeout",      "tcp_user_timeout", "keepalives_idle",
        "keepalives_interval",  "keepalives_count", "fallback_application_name",
        "target_session_attrs", "dbname",           nullptr};
    const char* const values[] = {"5",          "20000",     "10",   "5", "3", "otento-wallet",
                                  "read-write", url.c_str(), nullptr};
    PGconn* const connection = PQconnectdbParams(keywords, values, 1);
    auto out = std::make_unique<Postgres>(connection);
    if (PQstatus(connection) != CONNECTION_OK) {
        std::string reason = PQerrorMessage(connection);
        std::ranges::replace(reason, '\n', ' ');
        return Err("cannot connect to PostgreSQL: " + reason);
    }
    if (const auto configured = out->configure_session(); !configured) {
        return Err("cannot configure the PostgreSQL session: " + configured.error().text.english());
    }
    return std::unique_ptr<Database>(std::move(out));
}

}  // namespace otento::sql
