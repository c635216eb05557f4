#include <fleet/cloud/control.hpp>

#include <common/aws/service.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <algorithm>
#include <array>

namespace otento::cloud {
namespace {

using jsonrpc::number_of;
using jsonrpc::text_of;

constexpr size_t CONTROL_DOCUMENT_BYTES_MAX = size_t{64} << 10;
constexpr std::array<std::string_view, 6> PHASE_NAMES{"starting", "waiting", "restoring",
                                                      "syncing",  "in sync", "no leader"};
constexpr const char* REQUEST_NAME = "/request.json";

std::string report_name(const std::string& task) {
    return "/tasks/" + task + ".json";
}

ArchiveHead archive_head_of(jsonrpc::Value object) {
    return {.number = number_of<uint64_t>(object, "number"),
            .hash = std::string(text_of(object, "hash")),
            .generation = number_of<uint64_t>(object, "generation"),
            .chain_id = number_of<uint64_t>(object, "chainId")};
}

Result<jsonrpc::Document, std::string> parse_object(std::string json, std::string_view what) {
    auto document = jsonrpc::parse(std::move(json));
    if (!document || !document->root().is_object()) {
        return Err(std::string(what) + " is not a JSON object");
    }
    return *std::move(document);
}

}  // namespace

Result<std::optional<ArchiveHead>, std::string> read_archive_head(std::string output) {
    // Warnings on standard error may precede the JSON line.
    if (const size_t line = output.rfind("\n{"); line != std::string::npos) {
        output.erase(0, line + 1);
    }
    TRY(const auto document,
        parse_object(std::move(output), "the output of 'otento archive head'"));
    ArchiveHead head = archive_head_of(document.root());
    return head.hash.empty() ? std::optional<ArchiveHead>() : std::optional(std::move(head));
}

std::string_view to_string(Phase phase) noexcept {
    return PHASE_NAMES[static_cast<size_t>(phase)];
}

std::string to_json(const TaskReport& report) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("time").number(report.time_s);
    out.key("phase").string(to_string(report.phase));
    out.key("raftId").number(report.raft_id);
    out.key("voter").boolean(report.voter);
    out.key("voters").number(report.voters);
    out.key("block").number(report.head);
    out.key("archiveLagSeconds").number(report.archive_lag_s);
    out.key("diskPercent").number(report.disk_percent);
    out.key("reason").string(report.reason);
    out.key("request").string(report.request);
    out.key("problem").string(report.problem);
    out.key("missingBlocks").number(report.missing_blocks);
    out.key("warning").string(report.warning);
    return out.end_object().take();
}

Result<TaskReport, std::string> read_report(std::string json) {
    TRY(const auto document, parse_object(std::move(json), "the task's report"));
    const jsonrpc::Value root = document.root();
    const auto* const phase = std::ranges::find(PHASE_NAMES, text_of(root, "phase"));
    if (phase == PHASE_NAMES.end()) {
        return Err(std::string("the task's report names no known phase"));
    }
    return TaskReport{.time_s = number_of<uint64_t>(root, "time"),
                      .phase = static_cast<Phase>(phase - PHASE_NAMES.begin()),
                      .raft_id = number_of<uint64_t>(root, "raftId"),
                      .voter = text_of(root, "voter") == "true",
                      .voters = number_of<uint64_t>(root, "voters"),
                      .head = number_of<uint64_t>(root, "block"),
                      .archive_lag_s = number_of<uint64_t>(root, "archiveLagSeconds"),
                      .disk_percent = number_of<uint64_t>(root, "diskPercent"),
                      .reason = std::string(text_of(root, "reason")),
                      .request = std::string(text_of(root, "request")),
                      .problem = std::string(text_of(root, "problem")),
                      .missing_blocks = number_of<uint64_t>(root, "missingBlocks"),
                      .warning = std::string(text_of(root, "warning"))};
}

std::string to_json(const OperatorRequest& request) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("id").string(request.id);
    out.key("action").string(request.survivor.empty() ? "restore" : "recover");
    out.key("survivor").string(request.survivor);
    out.key("number").number(request.archive.number);
    out.key("hash").string(request.archive.hash);
    out.key("generation").number(request.archive.generation);
    out.key("chainId").number(request.archive.chain_id);
    return out.end_object().take();
}

Result<OperatorRequest, std::string> read_request(std::string json) {
    TRY(const auto document, parse_object(std::move(json), "the operator's request"));
    const jsonrpc::Value root = document.root();
    OperatorRequest out{.id = std::string(text_of(root, "id")),
                        .survivor = std::string(text_of(root, "survivor")),
                        .archive = archive_head_of(root)};
    if (out.id.empty() ||
        text_of(root, "action") != (out.survivor.empty() ? "restore" : "recover")) {
        return Err(std::string("the operator's request lacks an ID or a known action"));
    }
    return out;
}

std::optional<S3Location> read_s3_location(std::string_view url) {
    constexpr std::string_view SCHEME = "s3://";
    const size_t slash = url.find('/', SCHEME.size());
    if (!url.starts_with(SCHEME) || slash == std::string_view::npos || slash == SCHEME.size() ||
        slash + 1 == url.size()) {
        return std::nullopt;
    }
    return S3Location{.bucket = std::string(url.substr(SCHEME.size(), slash - SCHEME.size())),
                      .key = std::string(url.substr(slash + 1))};
}

aws::S3Options s3_options(const aws::Environment& environment, std::string bucket,
                          std::function<bool(uint32_t ms)> pause) {
    return {.bucket = std::move(bucket),
            .region = aws::find_region(environment).value_or("us-east-1"),
            .endpoint = aws::find_endpoint(environment, {"s3", "S3", ""}),
            .pause = std::move(pause)};
}

/// Returns the document `name`, or an empty string if it does not exist.
Result<std::string, std::string> ControlStore::get(const std::string& name) {
    const auto found = bucket_.get(prefix_ + name, CONTROL_DOCUMENT_BYTES_MAX);
    if (!found) {
        return Err(found.error().text);
    }
    return *found ? std::string(as_text(**found)) : std::string();
}

Result<void, std::string> ControlStore::put(const std::string& name, const std::string& json) {
    if (const auto written = bucket_.put(prefix_ + name, bytes_of(json)); !written) {
        return Err(written.error().text);
    }
    return {};
}

Result<void, std::string> ControlStore::put_report(const std::string& task,
                                                   const TaskReport& report) {
    return put(report_name(task), to_json(report));
}

Result<std::optional<TaskReport>, std::string> ControlStore::report(const std::string& task) {
    TRY(std::string json, get(report_name(task)));
    auto parsed = read_report(std::move(json));
    return parsed ? std::optional(*std::move(parsed)) : std::optional<TaskReport>();
}

Result<void, std::string> ControlStore::put_request(const OperatorRequest& request) {
    return put(REQUEST_NAME, to_json(request));
}

Result<std::optional<OperatorRequest>, std::string> ControlStore::request() {
    TRY(std::string json, get(REQUEST_NAME));
    auto parsed = read_request(std::move(json));
    return parsed ? std::optional(*std::move(parsed)) : std::optional<OperatorRequest>();
}

Result<void, std::string> ControlStore::remove_request() {
    if (const auto removed = bucket_.remove(prefix_ + REQUEST_NAME); !removed) {
        return Err(removed.error().text);
    }
    return {};
}

}  // namespace otento::cloud
