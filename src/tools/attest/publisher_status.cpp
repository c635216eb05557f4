#include <tools/attest/publisher_status.hpp>

#include <common/jsonrpc/writer.hpp>
#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::attest {
namespace {

void write_status_error(jsonrpc::Writer& out, const std::optional<ToolError>& error) {
    if (error) {
        out.key("text").string(error->text);
        out.key("code").string(error->code.name);
    }
}

void write_cosigners(jsonrpc::Writer& out, const std::vector<CosignerStatus>& cosigners) {
    out.begin_array();
    for (const CosignerStatus& cosigner : cosigners) {
        out.begin_object();
        out.key("name").string(cosigner.name);
        out.key("cosigned").boolean(cosigner.asked && !cosigner.error);
        out.key("conflict").boolean(cosigner.conflict);
        out.key("durationMs").number(cosigner.duration_ms);
        write_status_error(out, cosigner.error ? cosigner.error : cosigner.delivery_error);
        out.end_object();
    }
    out.end_array();
}

std::string label_value(std::string_view text) {
    std::string out;
    for (const char c : text) {
        out += c == '\n' ? "\\n" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
    }
    return out;
}

std::string gauge_header(std::string_view name, std::string_view help) {
    return fmt::format("# HELP otento_publisher_{0} {1}\n# TYPE otento_publisher_{0} gauge\n", name,
                       help);
}

std::string plain_gauge(std::string_view name, std::string_view help, uint64_t value) {
    return gauge_header(name, help) + fmt::format("otento_publisher_{} {}\n", name, value);
}

/// Returns the gauges of the members or of the witnesses. `role` is also the name of their label.
std::string cosigner_gauges(std::string_view role, const std::vector<CosignerStatus>& cosigners) {
    std::string out;
    const auto add = [&](std::string_view suffix, std::string_view help, auto value_of) {
        const std::string name = fmt::format("{}_{}", role, suffix);
        out += gauge_header(name, help);
        for (const CosignerStatus& cosigner : cosigners) {
            if (cosigner.asked) {
                out += fmt::format("otento_publisher_{}{{{}=\"{}\"}} {}\n", name, role,
                                   label_value(cosigner.name), value_of(cosigner));
            }
        }
    };
    add("up", "1 if it cosigned the latest checkpoint that it was asked to cosign.",
        [](const CosignerStatus& one) { return one.error ? 0 : 1; });
    add("conflict", "1 if it has another history than the archive.",
        [](const CosignerStatus& one) { return one.conflict ? 1 : 0; });
    add("duration_seconds", "Duration of the latest request to it.",
        [](const CosignerStatus& one) { return static_cast<double>(one.duration_ms) / 1000; });
    return out;
}

}  // namespace

bool is_conflict(const ErrorCode& code) {
    return code == ATTEST_MEMBER_CONFLICT || code == ATTEST_WITNESS_CONFLICT ||
           code == ATTEST_HISTORY_REWRITTEN || code == ATTEST_HISTORY_TRUNCATED;
}

std::vector<ToolError> PublisherStatus::problems() const {
    std::vector<ToolError> out;
    const auto add = [&out](const std::optional<ToolError>& one) {
        if (one && std::ranges::find(out, one->text, &ToolError::text) == out.end()) {
            out.push_back(*one);
        }
    };
    for (const auto* const cosigners : {&members, &witnesses}) {
        for (const CosignerStatus& cosigner : *cosigners) {
            add(cosigner.error);
            add(cosigner.delivery_error);
        }
    }
    add(error);
    return out;
}

std::string status_json(const PublisherStatus& status) {
    const bool alarm = status.archive_conflict ||
                       std::ranges::any_of(status.members, &CosignerStatus::conflict) ||
                       std::ranges::any_of(status.witnesses, &CosignerStatus::conflict);
    const auto witnesses_down = std::ranges::count_if(
        status.witnesses, [](const CosignerStatus& one) { return one.error.has_value(); });
    jsonrpc::Writer out;
    out.begin_object().key("attestation").begin_object();
    out.key("state").string(alarm ? "conflict" : status.error ? "waiting" : "published");
    out.key("archivedSize").number(status.archived_size);
    out.key("size").number(status.attested_size);
    out.key("time").number(status.attested_time_s);
    out.key("witnessesDown").number(static_cast<uint64_t>(witnesses_down));
    write_status_error(out, status.error);
    write_cosigners(out.key("members"), status.members);
    write_cosigners(out.key("witnesses"), status.witnesses);
    return out.end_object().end_object().take();
}

std::string status_metrics(const PublisherStatus& status) {
    return plain_gauge("archive_size", "Number of archived blocks that the publisher has read.",
                       status.archived_size) +
           plain_gauge("archive_conflict", "1 if the archive contradicts its own earlier content.",
                       status.archive_conflict ? 1 : 0) +
           plain_gauge("checkpoint_size", "Number of blocks in the newest attested checkpoint.",
                       status.attested_size) +
           plain_gauge("checkpoint_timestamp_seconds", "Unix time of that checkpoint; 0 if none.",
                       status.attested_time_s) +
           cosigner_gauges("member", status.members) + cosigner_gauges("witness", status.witnesses);
}

}  // namespace otento::attest
