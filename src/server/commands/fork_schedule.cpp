#include <server/commands/fork_schedule.hpp>

#include <common/base/clock.hpp>
#include <common/base/printable.hpp>
#include <common/base/utc_time.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/jwt/sign.hpp>
#include <server/backend/operator_access.hpp>
#include <server/commands/node_client.hpp>

#include <fmt/core.h>

#include <ctime>

namespace otento::commands {
namespace {

constexpr uint32_t FORK_CALL_TIMEOUT_MS = 30'000;

/// Calls one method, and describes its result with `describe`.
Result<ForkReport, std::string> call_fork_method(
    const std::string& endpoint, const config::ForkOptions& options, std::string_view method,
    std::string_view params, const std::function<std::string(jsonrpc::Value)>& describe) {
    std::string bearer;
    if (!options.jwt_secret.empty()) {
        TRY(const Hash secret, backend::read_jwt_secret(options.jwt_secret));
        bearer = jwt::make_token(secret, std::time(nullptr));
    }
    TRY(const auto node, open_node(endpoint, FORK_CALL_TIMEOUT_MS, bearer));
    const auto response = client::call(*node, method, params);
    if (response) {
        jsonrpc::Writer json;
        copy_value(response->result(), json);
        return ForkReport{.text = describe(response->result()), .json = json.take()};
    }
    std::string_view advice;
    if (response.error().stable_code == "OPERATOR_TOKEN_REQUIRED") {
        advice = "; give the operator secret with --jwtsecret FILE, or use the IPC socket";
    } else if (response.error().code == jsonrpc::METHOD_NOT_FOUND) {
        advice = "; the node must have this release, and its --http.api must include otento";
    }
    return call_failure(*node, response.error(), advice);
}

std::string change_name(jsonrpc::Value change) {
    const std::string fork = printable_field(change, "fork");
    return printable_field(change, "switchesRules") == "true" ? "Otento's rules with " + fork
                                                              : fork;
}

std::string change_start(jsonrpc::Value change) {
    return change.find("time") ? utc_time_text(jsonrpc::number_of<uint64_t>(change, "time"))
                               : "block " + printable_field(change, "block");
}

std::string describe_forks(jsonrpc::Value forks) {
    const auto field = [forks](std::string_view key) { return printable_field(forks, key); };
    std::string out = fmt::format(
        "rules       {}, {}\ntimestamps  {}\ngas limit   {} for one transaction\n", field("rules"),
        field("fork"), field("timestamps"), field("transactionGasLimit"));
    bool pending = false;
    for (const jsonrpc::Value change : jsonrpc::elements_of(forks, "changes")) {
        pending = printable_field(change, "inForce") != "true";
        out += fmt::format("{:<12}{} from {}\n", pending ? "scheduled" : "in force",
                           change_name(change), change_start(change));
    }
    if (!pending && field("lastFork") != field("fork")) {
        out += fmt::format("scheduled   {}, by this node's genesis file\n", field("lastFork"));
    }
    if (forks.find("warning")) {
        out += fmt::format("warning     {}\n", field("warning"));
    }
    return out;
}

}  // namespace

Result<ForkReport, std::string> fetch_forks(const std::string& endpoint,
                                            const config::ForkOptions& options) {
    return call_fork_method(endpoint, options, "otento_forks", "", describe_forks);
}

Result<ForkReport, std::string> schedule_fork(const std::string& endpoint,
                                              const config::ForkOptions& options) {
    jsonrpc::Writer request;
    request.begin_object().key("fork").string(options.name);
    if (options.time_ns) {
        request.key("time").number(*options.time_ns / NS_PER_SECOND);
    }
    if (options.block) {
        request.key("block").number(*options.block);
    }
    request.key("seconds").boolean(options.seconds);
    request.key("capGas").boolean(options.caps_gas);
    request.key("dryRun").boolean(!options.confirmed);
    request.end_object();
    const auto describe = [&options](jsonrpc::Value change) {
        std::string out = fmt::format("{} {} from {}:\n", options.confirmed ? "Scheduled" : "Plan:",
                                      change_name(change), change_start(change));
        for (const jsonrpc::Value effect : jsonrpc::elements_of(change, "effects")) {
            out += fmt::format("  - {}\n", printable(effect.text()));
        }
        out += options.now ? "A fork that is in force cannot be undone.\n"
                           : "'otento fork cancel' withdraws it until then. Afterwards it cannot "
                             "be undone.\n";
        return options.confirmed
                   ? out
                   : out +
                         "Nothing has been changed. Repeat the command with --confirm to "
                         "schedule it.\n";
    };
    return call_fork_method(endpoint, options, "otento_scheduleFork", request.take(), describe);
}

Result<ForkReport, std::string> cancel_fork(const std::string& endpoint,
                                            const config::ForkOptions& options) {
    return call_fork_method(endpoint, options, "otento_cancelFork", "", [](jsonrpc::Value change) {
        return fmt::format("Cancelled {}, which was scheduled for {}.\n", change_name(change),
                           change_start(change));
    });
}

}  // namespace otento::commands
