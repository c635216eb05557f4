#include <fleet/cloud/aws_fleet.hpp>

#include <common/base/overloaded.hpp>
#include <common/jsonrpc/writer.hpp>
#include <fleet/cloud/error_codes.hpp>

#include <fmt/format.h>

namespace otento::cloud {
namespace {

constexpr uint32_t LATER_S = 5;

aws::ServiceOptions options_for(const aws::Environment& environment, const aws::ServiceName& name,
                                const std::function<bool(uint32_t)>& pause) {
    return {.region = aws::find_region(environment).value_or("us-east-1"),
            .endpoint = aws::find_endpoint(environment, name),
            .pause = pause};
}

/// Returns the value of `response`. If it is an error, stores the message in `last_error` and
/// returns nothing.
template <typename T>
std::optional<T> value_or_record(Result<T, aws::Failure> response, std::string& last_error) {
    if (!response) {
        last_error = response.error().text;
        return std::nullopt;
    }
    return *std::move(response);
}

}  // namespace

Result<FleetSettings, std::string> read_settings(const aws::Environment& environment) {
    FleetSettings out;
    Variables variables(environment);
    read_fleet_names(variables, out.tasks.fleet);
    variables.read("OTENTO_CLUSTER", out.tasks.cluster);
    variables.read("OTENTO_SERVICE", out.tasks.service);
    variables.read("OTENTO_TARGET_GROUP", out.target_group);
    std::string error = variables.error();
    if (!error.empty()) {
        return Err(std::move(error));
    }
    return out;
}

namespace {

void write_outcome(jsonrpc::Writer& out, const Outcome& outcome) {
    out.key("done").boolean(outcome.done);
    out.key("waitSeconds").number(uint64_t{outcome.wait_s});
    out.key("told").string(outcome.message);
    if (!outcome.code.empty()) {
        out.key("code").string(outcome.code);
    }
}

}  // namespace

std::string to_json(const Outcome& outcome) {
    jsonrpc::Writer out;
    write_outcome(out.begin_object(), outcome);
    return out.end_object().take();
}

std::string to_log_line(const Outcome& outcome) {
    jsonrpc::Writer out;
    write_outcome(out.begin_object(), outcome);
    if (outcome.tolerance) {
        out.key("failureTolerance").raw(std::to_string(outcome.tolerance->nodes));
        out.key("zoneTolerance").raw(std::to_string(outcome.tolerance->zones));
    }
    return out.end_object().take();
}

AwsFleet::AwsFleet(const FleetSettings& settings, const aws::Environment& environment,
                   std::function<bool(uint32_t ms)> pause, aws::CredentialSource& credentials,
                   aws::Http& http, const Clock& clock)
    : settings_(settings),
      clock_(clock),
      ecs_(aws::ECS, options_for(environment, aws::ECS, pause), credentials, http, clock),
      cloud_map_(aws::CLOUD_MAP, options_for(environment, aws::CLOUD_MAP, pause), credentials, http,
                 clock),
      balancers_(aws::BALANCERS, options_for(environment, aws::BALANCERS, pause), credentials, http,
                 clock),
      secrets_(SECRETS_MANAGER, options_for(environment, SECRETS_MANAGER, pause), credentials, http,
               clock),
      tokens_(settings.tasks.fleet, secrets_),
      registry_({.fleet = settings.tasks.fleet, .pause = pause}, cloud_map_),
      targets_(settings.target_group, balancers_) {}

Outcome AwsFleet::step() {
    std::string last_error;
    reconcile::Observation observed{
        .tasks = value_or_record(list_tasks(ecs_, settings_.tasks), last_error)};
    if (!observed.tasks) {
        return {.wait_s = LATER_S, .message = last_error, .code = FLEET_AWS_READ_FAILED.name};
    }
    observed.registry = value_or_record(registry_.list(), last_error);
    observed.balancer = value_or_record(targets_.list(), last_error);
    const auto tokens = value_or_record(tokens_.list(), last_error);
    if (!tokens) {
        // Without a token no node responds, which would look like a cluster without a leader.
        return {.wait_s = LATER_S, .message = last_error, .code = FLEET_AWS_READ_FAILED.name};
    }
    observed.members = read_members(*observed.tasks, *tokens);
    Outcome out = advance(observed, last_error);
    out.tolerance = tolerance_of(observed);
    return out;
}

std::optional<std::vector<reconcile::Member>> AwsFleet::read_members(
    std::vector<reconcile::Task>& tasks, const std::vector<std::string>& tokens) {
    const auto operator_url = [this](const reconcile::Task& task) {
        return fmt::format("http://{}:{}", task.p2p_address.host,
                           settings_.tasks.fleet.operator_port);
    };
    std::vector<std::string> urls;
    for (const reconcile::Task& task : tasks) {
        if (!task.ended) {
            urls.push_back(operator_url(task));
        }
    }
    cluster_.set_nodes(std::move(urls));
    std::vector<std::string> bearers;
    bearers.reserve(tokens.size());
    for (const std::string& token : tokens) {
        bearers.push_back(operator_bearer(token, clock_));
    }
    cluster_.set_bearers(std::move(bearers));
    auto view = cluster_.poll();
    for (reconcile::Task& task : tasks) {
        const auto found = cluster_.responses().find(operator_url(task));
        task.unjoined =
            found != cluster_.responses().end() && found->second && found->second->raft_id == 0;
    }
    return view ? std::optional(std::move(view->members)) : std::nullopt;
}

Outcome AwsFleet::advance(const reconcile::Observation& observed, const std::string& read_error) {
    const reconcile::Step next = reconcile::next_step(observed);
    if (const auto* wait = std::get_if<reconcile::Wait>(&next.action)) {
        return {.wait_s = wait->seconds, .message = next.why};
    }
    if (std::holds_alternative<reconcile::Done>(next.action)) {
        // A service that could not be read may still need changes.
        return read_error.empty() ? Outcome{.done = true, .message = next.why}
                                  : Outcome{.wait_s = LATER_S,
                                            .message = read_error,
                                            .code = FLEET_AWS_READ_FAILED.name};
    }
    const auto done = act(next.action);
    return done ? Outcome{.message = next.why}
                : Outcome{
                      .wait_s = LATER_S, .message = done.error(), .code = FLEET_STEP_FAILED.name};
}

Result<void, std::string> AwsFleet::act(const reconcile::Action& action) {
    using namespace reconcile;
    const auto to_message =
        [](const Result<void, aws::Failure>& done) -> Result<void, std::string> {
        return done ? Result<void, std::string>{} : Err(std::string(done.error().text));
    };
    return std::visit(
        Overloaded{
            [&](const PutEntry& put) { return to_message(registry_.put(put.entry)); },
            [&](const RemoveEntry& entry) { return to_message(registry_.remove(entry.task)); },
            [&](const AddTarget& target) { return to_message(targets_.add(target.address)); },
            [&](const RemoveTarget& target) { return to_message(targets_.remove(target.address)); },
            [&](const ReportFailed& member) { return cluster_.report_failed(member.raft_id); },
            [](const Done&) -> Result<void, std::string> { return {}; },
            [](const Wait&) -> Result<void, std::string> { return {}; },
        },
        action);
}

}  // namespace otento::cloud
