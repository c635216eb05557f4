#include <fleet/cloud/ecs_tasks.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::cloud {
namespace {

using jsonrpc::elements_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr size_t DESCRIBED_MAX = 100;  // Maximum number of tasks in one DescribeTasks call.

/// Returns an ECS timestamp field in Unix milliseconds, or 0 if it is invalid. ECS sends seconds
/// with a fraction, sometimes in exponent notation.
uint64_t timestamp_ms(Value object, std::string_view key) {
    const std::string_view text = text_of(object, key);
    double seconds = 0;
    std::from_chars(text.data(), text.data() + text.size(), seconds);
    return seconds > 0 && seconds < 1e11 ? static_cast<uint64_t>(seconds * 1000) : 0;
}

/// Returns the task's private IPv4 address, or an empty string if it has none.
std::string address_of(Value task) {
    for (const Value attachment : elements_of(task, "attachments")) {
        for (const Value detail : elements_of(attachment, "details")) {
            if (text_of(detail, "name") == "privateIPv4Address") {
                return std::string(text_of(detail, "value"));
            }
        }
    }
    return {};
}

Result<void, aws::Failure> add_names(aws::Service& ecs, const TasksOptions& options,
                                     std::string_view status, std::vector<std::string>& out) {
    std::string next;  // Pagination token. It is empty after the last page.
    do {
        jsonrpc::Writer body;
        body.begin_object();
        body.key("cluster").string(options.cluster);
        body.key("serviceName").string(options.service);
        body.key("desiredStatus").string(status);
        if (!next.empty()) {
            body.key("nextToken").string(next);
        }
        body.end_object();
        TRY(const auto response, ecs.call("ListTasks", body.view()));
        for (const Value name : elements_of(response.root(), "taskArns")) {
            out.emplace_back(name.text());
        }
        const std::string_view more = text_of(response.root(), "nextToken");
        next = more == next ? std::string_view{} : more;
    } while (!next.empty());
    return {};
}

}  // namespace

Result<std::vector<reconcile::Task>, aws::Failure> list_tasks(aws::Service& ecs,
                                                              const TasksOptions& options) {
    std::vector<std::string> names;
    TRY_VOID(add_names(ecs, options, "RUNNING", names));
    TRY_VOID(add_names(ecs, options, "STOPPED", names));
    std::vector<reconcile::Task> out;
    for (size_t begin = 0; begin < names.size(); begin += DESCRIBED_MAX) {
        jsonrpc::Writer body;
        body.begin_object().key("cluster").string(options.cluster).key("tasks").begin_array();
        for (size_t i = begin; i < std::min(names.size(), begin + DESCRIBED_MAX); ++i) {
            body.string(names[i]);
        }
        body.end_array().end_object();
        // Tasks that no longer exist are listed under "failures", with HTTP status 200.
        TRY(const auto response, ecs.call("DescribeTasks", body.view()));
        if (!response.root().find("tasks")) {
            return Err(aws::Failure{.text = "the DescribeTasks response from ECS has no task list",
                                    .temporary = true});
        }
        for (const Value task : elements_of(response.root(), "tasks")) {
            const std::string host = address_of(task);
            if (host.empty()) {
                continue;  // The task has no network interface yet, or never had one.
            }
            const std::string_view name = text_of(task, "taskArn");
            out.push_back({.id = std::string(name.substr(name.rfind('/') + 1)),
                           .p2p_address = {.host = host, .port = options.fleet.p2p_port},
                           .address = fmt::format("{}:{}", host, options.fleet.http_port),
                           .started_ms = timestamp_ms(task, "createdAt"),
                           .leaving = text_of(task, "desiredStatus") == "STOPPED",
                           .ended = text_of(task, "lastStatus") == "STOPPED",
                           .zone = std::string(text_of(task, "availabilityZone"))});
        }
    }
    return out;
}

Result<uint32_t, aws::Failure> desired_count(aws::Service& ecs, const TasksOptions& options) {
    jsonrpc::Writer body;
    body.begin_object().key("cluster").string(options.cluster);
    body.key("services").begin_array().string(options.service).end_array().end_object();
    TRY(const auto response, ecs.call("DescribeServices", body.view()));
    const std::vector<Value> services = elements_of(response.root(), "services");
    if (services.empty()) {
        return Err(aws::Failure{.text = fmt::format("the ECS cluster {} has no service {}",
                                                    options.cluster, options.service)});
    }
    return jsonrpc::number_of<uint32_t>(services.front(), "desiredCount");
}

Result<void, aws::Failure> protect_task(aws::Service& ecs, const TasksOptions& options,
                                        const std::string& task, uint32_t minutes) {
    jsonrpc::Writer body;
    body.begin_object().key("cluster").string(options.cluster);
    body.key("tasks").begin_array().string(task).end_array();
    body.key("protectionEnabled").boolean(minutes != 0);
    if (minutes != 0) {
        body.key("expiresInMinutes").number(uint64_t{minutes});
    }
    TRY(const auto response, ecs.call("UpdateTaskProtection", body.end_object().view()));
    // ECS reports a task that it cannot protect with HTTP status 200.
    const std::vector<Value> failures = elements_of(response.root(), "failures");
    if (!failures.empty()) {
        return Err(aws::Failure{.text = fmt::format("ECS did not change the task's protection: {}",
                                                    text_of(failures.front(), "reason"))});
    }
    return {};
}

}  // namespace otento::cloud
