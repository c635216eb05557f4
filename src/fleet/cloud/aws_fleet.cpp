#include <fleet/cloud/aws_fleet.hpp>

#include <common/base/overloaded.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/jwt/sign.hpp>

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

/// What a system says, or why it says nothing.
template <typename T>
std::optional<T> known(Result<T, aws::Failure> answer, std::string& silence) {
    if (!answer) {
        silence = answer.error().text;
        return std::nullopt;
    }
    return *std::move(answer);
}

}  // namespace

Result<FleetSettings, std::string> read_settings(const aws::Environment& environment) {
    FleetSettings out;
    Variables variables(environment);
    read_fleet_names(variables, out.tasks.fleet);
    variables.read("OTENTO_CLUSTER", out.tasks.cluster);
    variables.read("OTENTO_SERVICE", out.tasks.service);
    variables.read("OTENTO_TARGET_GROUP", out.target_group);
    std::string trouble = variables.trouble();
    if (!trouble.empty()) {
        return Err(std::move(trouble));
    }
    return out;
}

std::string to_json(const Outcome& outcome) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("done").boolean(outcome.done);
    out.key("waitSeconds").number(uint64_t{outcome.wait_s});
    out.key("told").string(outcome.told);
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
      registry_({.fleet = settings.tasks.fleet, .pause = pause}, cloud_map_),
      targets_(settings.target_group, balancers_) {}

Outcome AwsFleet::step() {
    std::string silence;
    reconcile::Observation seen{.tasks = known(list_tasks(ecs_, settings_.tasks), silence)};
    if (!seen.tasks) {
        return {.wait_s = LATER_S, .told = silence};
    }
    seen.registry = known(registry_.list(), silence);
    seen.balancer = known(targets_.list(), silence);
    std::vector<std::string> urls;
    for (const reconcile::Task& task : *seen.tasks) {
        if (!task.ended) {
            urls.push_back(
                fmt::format("http://{}:{}", task.place.host, settings_.tasks.fleet.operator_port));
        }
    }
    roster_.set_nodes(std::move(urls));
    roster_.set_bearer(jwt::make_token(operator_secret(settings_.tasks.fleet),
                                       static_cast<int64_t>(clock_.unix_ns() / NS_PER_SECOND)));
    if (auto view = roster_.look()) {
        seen.members = std::move(view->members);
    }
    const reconcile::Step next = reconcile::next_step(seen);
    if (const auto* wait = std::get_if<reconcile::Wait>(&next.action)) {
        return {.wait_s = wait->seconds, .told = next.why};
    }
    if (std::holds_alternative<reconcile::Done>(next.action)) {
        // What did not answer may not agree.
        return silence.empty() ? Outcome{.done = true, .told = next.why}
                               : Outcome{.wait_s = LATER_S, .told = silence};
    }
    const auto done = act(next.action);
    return done ? Outcome{.told = next.why} : Outcome{.wait_s = LATER_S, .told = done.error()};
}

Result<void, std::string> AwsFleet::act(const reconcile::Action& action) {
    using namespace reconcile;
    const auto said = [](const Result<void, aws::Failure>& done) -> Result<void, std::string> {
        return done ? Result<void, std::string>{} : Err(std::string(done.error().text));
    };
    return std::visit(
        Overloaded{
            [&](const PutEntry& put) { return said(registry_.put(put.entry)); },
            [&](const RemoveEntry& entry) { return said(registry_.remove(entry.task)); },
            [&](const AddTarget& target) { return said(targets_.add(target.address)); },
            [&](const RemoveTarget& target) { return said(targets_.remove(target.address)); },
            [&](const ReportGone& member) { return roster_.report_gone(member.raft_id); },
            [](const Done&) -> Result<void, std::string> { return {}; },
            [](const Wait&) -> Result<void, std::string> { return {}; },
        },
        action);
}

}  // namespace otento::cloud
