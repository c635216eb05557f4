// Implements otento_forks, otento_scheduleFork and otento_cancelFork, which show and change the
// fork schedule that the ledger records.
#include <common/base/ascii.hpp>
#include <common/jsonrpc/decode.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>
#include <server/rpc/methods/fork_effects.hpp>

#include <fmt/core.h>

#include <thread>

namespace otento::rpc {
namespace {

using chain::RuleChange;

constexpr uint64_t RECORD_TIMEOUT_NS = 15 * NS_PER_SECOND;
constexpr std::chrono::milliseconds RECORD_POLL_INTERVAL{20};

struct ForkRequest {
    std::optional<evm::Fork> fork{};
    std::optional<uint64_t> time{};
    std::optional<uint64_t> block{};
    bool seconds = false;
    bool caps_gas = false;
    bool dry_run = false;
};

Result<ForkRequest, jsonrpc::Cause> decode_fork_request(jsonrpc::Value value) {
    const std::string wanted = R"(want an object such as {"fork": "osaka", "time": 1798761600})";
    if (!value.is_object()) {
        return jsonrpc::cause(wanted);
    }
    ForkRequest out;
    for (auto member = value.begin(); member != value.end(); ++member) {
        const std::string key(member.key());
        const auto is = [&key](std::string_view name) { return equal_ignoring_case(key, name); };
        if (is("fork")) {
            TRY(const std::string name, jsonrpc::decode_text(*member));
            out.fork = evm::fork_from_name(name);
            if (!out.fork) {
                return jsonrpc::cause(fmt::format("unknown fork \"{}\"; the newest is {}", name,
                                                  to_string(evm::Fork::osaka)));
            }
        } else if (is("time") || is("block")) {
            TRY((is("time") ? out.time : out.block),
                jsonrpc::decode_number64(*member, key + ": expected a number"));
        } else if (is("seconds") || is("capGas") || is("dryRun")) {
            TRY((is("seconds")  ? out.seconds
                 : is("capGas") ? out.caps_gas
                                : out.dry_run),
                jsonrpc::decode_bool(*member));
        } else {
            return jsonrpc::cause(fmt::format("unknown field \"{}\": {}", key, wanted));
        }
    }
    if (!out.fork) {
        return jsonrpc::cause("the field \"fork\" is missing: " + wanted);
    }
    return out;
}

/// Returns the number and time that a block would have if the leader created it now.
chain::BlockMoment next_moment(const Context& context) {
    const chain::BlockMoment head =
        chain::moment_of(context.view->config(), context.view->head()->block->header);
    return {head.number + 1, std::max(head.seconds, context.clock.unix_ns() / NS_PER_SECOND)};
}

void write_change_fields(const RuleChange& change, Writer& out) {
    out.key("fork").string(to_string(change.to));
    out.key("switchesRules").boolean(change.action == RuleChange::Action::switch_rules);
    out.key(change.by_time ? "time" : "block").number(change.at);
}

/// Returns why this node may not know the cluster's current schedule, or an empty string.
std::string readiness_problem(const Context& context) {
    const Readiness own = context.backend.readiness();
    return own.ready ? "" : "this node is not ready: " + own.reason;
}

Result<void, Error> otento_forks(Context& context, const Params&, Writer& out) {
    const types::ChainConfig& config = context.view->config();
    const chain::BlockMoment next = next_moment(context);
    const auto rules = execution::rules_at_second(config, next.number, next.seconds);
    const types::RuleSet rule_set = config.rule_set_at(next.number);
    out.begin_object();
    out.key("rules").string(rule_set == types::RuleSet::classic  ? "goquorum"
                            : rule_set == types::RuleSet::otento ? "otento"
                                                                 : "ethereum");
    out.key("fork").string(to_string(rules.fork()));
    out.key("lastFork").string(to_string(chain::last_fork(config)));
    out.key("timestamps")
        .string(config.time_units_at(next.number) == 1 ? "seconds" : "nanoseconds");
    out.key("transactionGasLimit")
        .number(std::min(rules.tx_gas_max, context.view->head()->block->header.gas_limit));
    if (const std::string problem = readiness_problem(context); !problem.empty()) {
        out.key("warning").string("the schedule may be outdated, because " + problem);
    }
    out.key("changes").begin_array();
    for (const RuleChange& change : chain::scheduled_changes(config)) {
        out.begin_object();
        write_change_fields(change, out);
        out.key("inForce").boolean(chain::is_in_force(change, next));
        out.end_object();
    }
    out.end_array().end_object();
    return {};
}

Err<Error> rejected_change(std::string_view action, std::string_view cause) {
    return Err(coded_error(error_codes::RULE_CHANGE_FAILED,
                           fmt::format("cannot {} the fork: {}", action, cause)));
}

/// Returns why a request does not fit the kind of change that the chain needs, or an empty string.
std::string request_problem(const ForkRequest& request, const RuleChange& change) {
    if (change.by_time ? request.block.has_value() : request.time.has_value()) {
        return change.by_time ? "it starts at a time, so give a time instead of a block number"
                              : "it starts at a block, so give a block number instead of a time";
    }
    if (request.time == 0 || request.block == 0) {
        return "the activation is not in the future";
    }
    if (request.seconds && change.action != RuleChange::Action::switch_rules) {
        return "the unit of timestamps can change only at the switch from GoQuorum's rules";
    }
    return request.caps_gas && change.to < evm::Fork::osaka ? "the gas cap is a rule of osaka" : "";
}

/// Has the leader record `change`, and returns the record once this node has applied its block.
Result<RuleChange, std::string> record_change(Context& context, const RuleChange& change) {
    const uint64_t deadline_ns =
        std::min(context.deadline_ns, context.clock.monotonic_ns() + RECORD_TIMEOUT_NS);
    const auto records = [&context] { return context.backend.view()->config().rule_changes; };
    context.backend.request_rule_change(chain::encode_rule_change(change));
    while (records().size() <= change.sequence && context.clock.monotonic_ns() < deadline_ns) {
        std::this_thread::sleep_for(RECORD_POLL_INTERVAL);
    }
    context.backend.request_rule_change({});
    if (records().size() <= change.sequence) {
        return Err(std::string(
            "the leader did not record the change in time. It may still do so: check the schedule "
            "with 'otento fork status' or otento_forks"));
    }
    const RuleChange recorded = *chain::decode_rule_change(records()[change.sequence]);
    RuleChange expected = change;
    expected.at = change.at == 0 ? recorded.at : change.at;
    if (recorded != expected) {
        return Err(std::string("another rule change was recorded at the same time"));
    }
    return recorded;
}

Result<void, Error> otento_schedule_fork(Context& context, const Params& params, Writer& out) {
    TRY(const ForkRequest request, params.required(0, decode_fork_request));
    const types::ChainConfig& config = context.view->config();
    const chain::BlockMoment next = next_moment(context);
    RuleChange change = chain::plan_rule_change(config, next, *request.fork);
    change.at = request.time.value_or(request.block.value_or(0));
    change.seconds = request.seconds;
    change.caps_gas = request.caps_gas;
    for (const std::string& problem :
         {readiness_problem(context), request_problem(request, change),
          chain::rule_change_obstacle(config, next, chain::with_activation(change, next)),
          context.backend.rule_change_objection()}) {
        if (!problem.empty()) {
            return rejected_change("schedule", problem);
        }
    }
    const auto recorded =
        request.dry_run ? chain::with_activation(change, next) : record_change(context, change);
    if (!recorded) {
        return rejected_change("schedule", recorded.error());
    }
    out.begin_object();
    write_change_fields(*recorded, out);
    out.key("recorded").boolean(!request.dry_run);
    out.key("effects").begin_array();
    for (const std::string& effect : effects_of(change, config)) {
        out.string(effect);
    }
    out.end_array().end_object();
    return {};
}

Result<void, Error> otento_cancel_fork(Context& context, const Params&, Writer& out) {
    const types::ChainConfig& config = context.view->config();
    const RuleChange cancel{.sequence = static_cast<uint32_t>(config.rule_changes.size()),
                            .action = RuleChange::Action::cancel};
    for (const std::string& problem :
         {readiness_problem(context),
          chain::rule_change_obstacle(config, next_moment(context), cancel)}) {
        if (!problem.empty()) {
            return rejected_change("cancel", problem);
        }
    }
    if (const auto recorded = record_change(context, cancel); !recorded) {
        return rejected_change("cancel", recorded.error());
    }
    out.begin_object();
    write_change_fields(chain::scheduled_changes(config).back(), out);
    out.end_object();
    return {};
}

}  // namespace

void add_fork_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_forks",
                   .reads = Reads::nothing,
                   .signature = "-> current rules and recorded changes",
                   .summary = "Returns the rules of the next block, and the forks that the ledger "
                              "has recorded.",
                   .sync = otento_forks});
    out.push_back({.name = "otento_scheduleFork",
                   .reads = Reads::nothing,
                   .signature = "request -> activation and effects",
                   .summary = "Records a fork, or the switch from GoQuorum's rules, in the ledger; "
                              "with dryRun it only checks the request and describes the effects.",
                   .sync = otento_schedule_fork,
                   .slow = true,
                   .changes_cluster = true});
    out.push_back({.name = "otento_cancelFork",
                   .reads = Reads::nothing,
                   .signature = "-> the cancelled fork",
                   .summary = "Cancels the fork that the ledger has recorded, if it is not in "
                              "force yet.",
                   .sync = otento_cancel_fork,
                   .slow = true,
                   .changes_cluster = true});
}

}  // namespace otento::rpc
