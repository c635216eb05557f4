// otento-fleet explain, restore and recover: the operator's commands for a stack on AWS. They use
// only AWS APIs, so they also work from outside the stack's VPC.
#include <fleet/fleet_commands/cloud_commands.hpp>

#include <common/base/printable.hpp>
#include <common/base/random.hpp>
#include <common/jsonrpc/writer.hpp>
#include <fleet/cloud/diagnosis.hpp>
#include <fleet/cloud/error_codes.hpp>
#include <fleet/cloud/stack.hpp>
#include <fleet/fleet_commands/task_services.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::fleet_commands {
namespace {

using cloud::StackState;

constexpr uint32_t STACK_POLL_MS = 2'000;
/// Number of polls for which a request waits while tasks start or stop: at least five minutes.
constexpr int SETTLE_POLLS_MAX = 150;
constexpr int READ_FAILURES_MAX = 5;

Err<std::string> stack_error(const ErrorCode& code, std::string_view message) {
    return Err(fmt::format("{}: {}", code.name, message));
}

template <typename T>
Result<T, std::string> with_text(Result<T, aws::Failure> result) {
    if (!result) {
        return Err(result.error().text);
    }
    return *std::move(result);
}

struct StackView {
    cloud::Stack stack{};
    cloud::StackFacts facts{};
    cloud::Diagnosis diagnosis{};
};

class StackClient {
  public:
    explicit StackClient(const FleetOptions& options)
        : name_(options.arguments.at(0)), stop_(options.stop) {
        stop_.install();
    }

    /// Reads the stack until `is_final` accepts what it sees. A read may fail while the archiver
    /// merges files, so only repeated failures end the wait.
    Result<StackView, std::string> read_until(
        const std::function<bool(const StackView&)>& is_final) {
        std::string printed;
        for (int failures = 0;;) {
            auto view = read();
            failures = view ? 0 : failures + 1;
            if (!view && (!bucket_ || failures == READ_FAILURES_MAX)) {
                return stack_error(cloud::FLEET_STACK_UNREADABLE,
                                   fmt::format("cannot read the stack {} in {}: {}", name_,
                                               region(), view.error()));
            }
            if (view && is_final(*view)) {
                return view;
            }
            if (view && view->diagnosis.summary != printed) {
                printed = view->diagnosis.summary;
                fmt::print(stderr, "{}\n", printable(printed));
                for (const std::string& command : view->diagnosis.commands) {
                    fmt::print(stderr, "Next step: {}\n", printable(command));
                }
            }
            if (!stop_.pause_ms(STACK_POLL_MS)) {
                return Err(
                    std::string("interrupted; 'otento-fleet explain' shows whether the tasks have "
                                "received a request"));
            }
        }
    }

    /// Stores a request. The stack must have been read before.
    Result<void, std::string> submit(const cloud::OperatorRequest& request) {
        ASSERT(bucket_ != nullptr);
        return cloud::ControlStore(*bucket_, "control").put_request(request);
    }

  private:
    [[nodiscard]] std::string region() const {
        return aws::find_region(environment_).value_or("us-east-1");
    }

    aws::Service service(const aws::ServiceName& name) {
        return {name,
                {.region = region(),
                 .endpoint = aws::find_endpoint(environment_, name),
                 .pause = stop_.pause_ms},
                credentials_,
                *http_,
                clock_};
    }

    Result<StackView, std::string> read() {
        StackView out;
        TRY(const Bytes xml,
            with_text(stacks_.call_form("DescribeStacks", {{"StackName", name_}})));
        TRY(out.stack, cloud::read_stack(xml));
        if (!bucket_) {
            bucket_ = std::make_unique<aws::S3>(
                cloud::s3_options(environment_, out.stack.bucket, stop_.pause_ms), credentials_,
                *http_, clock_);
        }
        cloud::ControlStore control(*bucket_, "control");
        const cloud::TasksOptions names{.cluster = out.stack.cluster, .service = out.stack.service};
        out.facts = {.name = name_, .cluster = out.stack.cluster};
        TRY(out.facts.desired, with_text(cloud::desired_count(ecs_, names)));
        TRY(const auto tasks, with_text(cloud::list_tasks(ecs_, names)));
        for (const reconcile::Task& task : tasks) {
            if (task.ended) {
                continue;
            }
            TRY(auto report, control.report(task.id));
            const uint64_t now_s = clock_.unix_ns() / NS_PER_SECOND;
            if (report && report->time_s + cloud::REPORT_AGE_MAX_S < now_s) {
                report.reset();
            }
            out.facts.tasks.push_back({.task = task, .report = std::move(report)});
        }
        TRY(out.facts.request, control.request());
        TRY(out.facts.archive, query_archive_head("s3://" + out.stack.bucket + "/ledger"));
        out.diagnosis = cloud::diagnose(out.facts);
        out.diagnosis.warnings.insert(out.diagnosis.warnings.end(), out.stack.warnings.begin(),
                                      out.stack.warnings.end());
        return out;
    }

    const std::string name_;
    const StopSignal stop_;
    const aws::Environment environment_ = aws::process_environment();
    const SystemClock clock_;
    const std::unique_ptr<aws::Http> http_ = aws::make_http();
    aws::CredentialSource credentials_{environment_, clock_, *http_};
    aws::Service stacks_ = service(cloud::CLOUD_FORMATION);
    aws::Service ecs_ = service(aws::ECS);
    std::unique_ptr<aws::S3> bucket_;
};

void print_stack_json(const StackView& view) {
    jsonrpc::Writer out;
    const auto list = [&out](std::string_view key, const std::vector<std::string>& texts) {
        out.key(key).begin_array();
        for (const std::string& text : texts) {
            out.string(text);
        }
        out.end_array();
    };
    out.begin_object();
    out.key("state").string(to_string(view.diagnosis.state));
    out.key("summary").string(view.diagnosis.summary);
    out.key("advice").string(view.diagnosis.advice);
    list("commands", view.diagnosis.commands);
    list("warnings", view.diagnosis.warnings);
    out.key("stackStatus").string(view.stack.status);
    out.key("archiveBlock")
        .raw(view.facts.archive ? std::to_string(view.facts.archive->number) : "null");
    out.key("tasks").begin_array();
    for (const auto& [task, report] : view.facts.tasks) {
        out.begin_object().key("id").string(task.id).key("zone").string(task.zone);
        out.key("stopping").boolean(task.leaving);
        out.key("report").raw(report ? cloud::to_json(*report) : "null").end_object();
    }
    fmt::print("{}\n", out.end_array().end_object().view());
}

void print_stack(const StackView& view, bool json) {
    if (json) {
        print_stack_json(view);
        return;
    }
    const auto line = [](const std::string& text) { fmt::print("{}\n", printable(text)); };
    line(fmt::format("State: {}. {}", to_string(view.diagnosis.state), view.diagnosis.summary));
    line(fmt::format("Stack: {}", view.stack.status));
    line(view.facts.archive ? fmt::format("Archive: block {}, hash {}", view.facts.archive->number,
                                          view.facts.archive->hash)
                            : "Archive: empty");
    // A waiting node's own advice is for operators who start nodes by hand.
    const bool all_lost = view.diagnosis.state == StackState::all_lost;
    for (const auto& [task, report] : view.facts.tasks) {
        line(fmt::format("Task {} in {}{}: {}", task.id, task.zone,
                         task.leaving ? " (stopping)" : "",
                         report ? fmt::format("{}, {}block {} ({})", to_string(report->phase),
                                              report->voter ? "voter, " : "", report->head,
                                              all_lost ? "waiting for a restore" : report->reason)
                                : "no recent report"));
    }
    for (const std::string& warning : view.diagnosis.warnings) {
        line("Warning: " + warning);
    }
    line("Next step: " + view.diagnosis.advice);
    for (const std::string& command : view.diagnosis.commands) {
        line("    " + command);
    }
}

/// Returns why a task could not carry out the request `id`, or an empty string if none has failed.
std::string failure_of(const StackView& view, const std::string& id) {
    for (const auto& [task, report] : view.facts.tasks) {
        if (report && report->request == id && !report->problem.empty()) {
            return fmt::format("task {} reports: {}", task.id, report->problem);
        }
    }
    return {};
}

/// Requests a restore or recovery, if the stack is in the state `required`.
Result<void, std::string> request_for_stack(const FleetOptions& options, StackState required) {
    const std::string_view action = required == StackState::all_lost ? "restore" : "recovery";
    StackClient client(options);
    int polls = 0;
    TRY(const StackView before, client.read_until([&polls](const StackView& view) {
        const StackState state = view.diagnosis.state;
        return (state != StackState::starting && state != StackState::unknown) ||
               ++polls == SETTLE_POLLS_MAX;
    }));
    if (before.diagnosis.state != required || !before.facts.archive) {
        print_stack(before, options.json);
        return stack_error(
            cloud::FLEET_REQUEST_REJECTED,
            fmt::format("a {} needs an archive and the state {}, but the stack's state is {}; "
                        "nothing has changed",
                        action, to_string(required), to_string(before.diagnosis.state)));
    }
    const cloud::OperatorRequest request{.id = fmt::format("{:016x}", random_seed()),
                                         .survivor = before.diagnosis.survivor,
                                         .archive = *before.facts.archive};
    if (const auto submitted = client.submit(request); !submitted) {
        return stack_error(cloud::FLEET_REQUEST_FAILED, submitted.error());
    }
    fmt::print(stderr, "{} The {} has been requested.\n", printable(before.diagnosis.summary),
               action);
    // Once the request has been taken up or has lost its task, an outage needs a new decision.
    const auto needs_operator = [](const StackView& view) {
        return !view.diagnosis.commands.empty();
    };
    TRY(const StackView after, client.read_until([&](const StackView& view) {
        return !options.wait || view.diagnosis.state == StackState::healthy ||
               needs_operator(view) || !failure_of(view, request.id).empty();
    }));
    print_stack(after, options.json);
    const std::string failure = failure_of(after, request.id);
    if (!failure.empty() || needs_operator(after)) {
        return stack_error(cloud::FLEET_REQUEST_FAILED,
                           fmt::format("the {} did not finish: {}", action,
                                       failure.empty() ? after.diagnosis.summary : failure));
    }
    return {};
}

}  // namespace

Result<void, std::string> explain_stack(const FleetOptions& options) {
    TRY(const StackView view, StackClient(options).read_until([&options](const StackView& seen) {
        return !options.wait || seen.diagnosis.state == StackState::healthy;
    }));
    print_stack(view, options.json);
    return {};
}

Result<void, std::string> restore_stack(const FleetOptions& options) {
    return request_for_stack(options, StackState::all_lost);
}

Result<void, std::string> recover_stack(const FleetOptions& options) {
    return request_for_stack(options, StackState::majority_lost);
}

}  // namespace otento::fleet_commands
