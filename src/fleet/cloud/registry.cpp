#include <fleet/cloud/registry.hpp>

#include <common/base/backoff.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::cloud {
namespace {

using jsonrpc::elements_of;
using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr Backoff OPERATION_BACKOFF{.first_ms = 1'000, .max_ms = 5'000};
constexpr unsigned OPERATION_POLLS_MAX =
    20;  // With the pauses above, this waits for about 90 seconds.

}  // namespace

Result<std::vector<reconcile::Entry>, aws::Failure> Registry::list() {
    std::vector<reconcile::Entry> out;
    std::string next;
    do {
        jsonrpc::Writer body;
        body.begin_object().key("ServiceId").string(options_.fleet.registry);
        if (!next.empty()) {
            body.key("NextToken").string(next);
        }
        body.end_object();
        TRY(const auto response, cloud_map_.call("ListInstances", body.view()));
        if (!response.root().find("Instances")) {
            return Err(aws::Failure{
                .text = "the ListInstances response from Cloud Map has no instance list",
                .temporary = true});
        }
        for (const Value instance : elements_of(response.root(), "Instances")) {
            if (const auto found = instance.find("Attributes")) {
                out.push_back({.task = std::string(text_of(instance, "Id")),
                               .p2p_address = {.host = std::string(text_of(*found, "IP")),
                                               .port = number_of<uint16_t>(*found, "p2pPort")},
                               .raft_id = number_of<uint64_t>(*found, "raftId"),
                               .key = std::string(text_of(*found, "publicKey")),
                               .voter = text_of(*found, "role") == "voter"});
            }
        }
        const std::string_view more = text_of(response.root(), "NextToken");
        next = more == next ? std::string_view{} : more;
    } while (!next.empty());
    return out;
}

Result<void, aws::Failure> Registry::put(const reconcile::Entry& entry) {
    jsonrpc::Writer body;
    body.begin_object();
    body.key("ServiceId").string(options_.fleet.registry);
    body.key("InstanceId").string(entry.task);
    body.key("Attributes").begin_object();
    for (const auto& [name, value] : attributes_of(entry, options_.fleet)) {
        body.key(name).string(value);
    }
    body.end_object().end_object();
    return finish("RegisterInstance", body.view());
}

Result<void, aws::Failure> Registry::remove(const std::string& task) {
    jsonrpc::Writer body;
    body.begin_object();
    body.key("ServiceId").string(options_.fleet.registry);
    body.key("InstanceId").string(task);
    body.end_object();
    auto done = finish("DeregisterInstance", body.view());
    if (!done && done.error().code == "InstanceNotFound") {
        return {};
    }
    return done;
}

Result<void, aws::Failure> Registry::finish(std::string_view call, std::string_view body) {
    TRY(const auto response, cloud_map_.call(call, body));
    return await(std::string(text_of(response.root(), "OperationId")));
}

Result<void, aws::Failure> Registry::await(const std::string& operation) {
    const std::string body = fmt::format(R"({{"OperationId":"{}"}})", operation);
    for (unsigned poll = 0; poll < OPERATION_POLLS_MAX; ++poll) {
        TRY(const auto response, cloud_map_.call("GetOperation", body));
        const auto state = response.root().find("Operation");
        const std::string_view status = state ? text_of(*state, "Status") : std::string_view{};
        if (status == "SUCCESS") {
            return {};
        }
        if (status == "FAIL") {
            return Err(aws::Failure{
                .text = fmt::format("Cloud Map could not update the node registry: {} {}",
                                    text_of(*state, "ErrorCode"), text_of(*state, "ErrorMessage")),
                .temporary = true});
        }
        if (!options_.pause ||
            !options_.pause(static_cast<uint32_t>(OPERATION_BACKOFF.delay_ms(poll)))) {
            break;
        }
    }
    return Err(
        aws::Failure{.text = "Cloud Map has not finished updating the node registry: retry later",
                     .temporary = true});
}

}  // namespace otento::cloud
