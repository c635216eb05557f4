#include <apps/tools/policy_flags.hpp>

#include <apps/shared/stop_signal.hpp>

#include <common/base/clock.hpp>
#include <common/text/text_file.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/attest/setup.hpp>
#include <tools/proof/report.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::apps {
namespace {

constexpr uint64_t DEFAULT_MAX_AGE_S = 3'600;

/// Returns the checkpoint in the file or archive that --checkpoint names.
ToolResult<std::optional<std::string>> read_named_checkpoint(const config::ToolOptions& tool) {
    const std::string& location = tool.attest.checkpoint;
    std::error_code error;
    if (!location.starts_with("s3://") && !std::filesystem::is_directory(location, error)) {
        TRY(std::string note, attest::read_checkpoint_file(location));
        return std::optional(std::move(note));
    }
    TRY(const auto store,
        archive::open_object_store(
            location, {.endpoint = tool.endpoint, .region = tool.region, .pause = pause_ms}));
    return attest::read_archive_checkpoint(*store);
}

}  // namespace

uint64_t unix_time_s() {
    return SystemClock().unix_ns() / NS_PER_SECOND;
}

ToolResult<std::optional<attest::Requirements>> read_requirements(const config::ToolOptions& tool) {
    const config::AttestOptions& options = tool.attest;
    if (options.policy.empty()) {
        if (!options.since.empty() || !options.checkpoint.empty() || !options.save_to.empty() ||
            options.max_age_s) {
            return tool_failure(attest::ATTEST_SETUP_INVALID,
                                "--since, --checkpoint, --save-checkpoint and --max-age need "
                                "--policy, without which no checkpoint is checked");
        }
        return std::optional<attest::Requirements>();
    }
    TRY(tlog::Policy policy, attest::read_policy(options.policy));
    attest::Requirements out{.policy = std::move(policy),
                             .max_age_s = options.max_age_s.value_or(DEFAULT_MAX_AGE_S)};
    for (const std::string& path : options.since) {
        TRY(const std::string note, attest::read_checkpoint_file(path));
        const auto kept = attest::checkpoint_in(note);
        ASSERT(kept.has_value());
        out.since.push_back(kept->tree);
    }
    return std::optional(std::move(out));
}

ToolResult<std::optional<std::string>> read_published(const config::ToolOptions& tool,
                                                      attest::NodeClient& node) {
    if (!tool.attest.checkpoint.empty()) {
        return read_named_checkpoint(tool);
    }
    TRY(attest::NodeAttestation response, node.attestation());
    return std::move(response.note);
}

ToolResult<std::optional<PolicyCheck>> begin_policy_check(const config::ToolOptions& tool,
                                                          archive::ObjectStore* store,
                                                          const std::string& subject) {
    TRY(const auto requirements, read_requirements(tool));
    if (!requirements) {
        return std::optional<PolicyCheck>();
    }
    const std::string& named = tool.attest.checkpoint;
    if (named.empty() && store == nullptr) {
        return tool_failure(attest::ATTEST_CHECKPOINT_MISSING,
                            "--policy needs --checkpoint, which names an archive or a file");
    }
    TRY(const auto note,
        named.empty() ? attest::read_archive_checkpoint(*store) : read_named_checkpoint(tool));
    TRY(proof::Attestation attestation,
        attest::accept_published(*requirements, note, named.empty() ? subject : named,
                                 unix_time_s()));
    PolicyCheck out{.attestation = std::move(attestation),
                    .history = attest::HistoryCheck(subject, requirements->since)};
    out.history.expect(out.attestation.checkpoint.tree);
    return std::optional(std::move(out));
}

ToolResult<void> finish_policy_check(const config::ToolOptions& tool,
                                     const std::optional<PolicyCheck>& check) {
    if (!check) {
        return {};
    }
    TRY_VOID(check->history.finish());
    return save_checkpoint(tool, check->attestation);
}

ToolResult<void> save_checkpoint(const config::ToolOptions& tool,
                                 const proof::Attestation& attestation) {
    const std::string& path = tool.attest.save_to;
    if (path.empty()) {
        return {};
    }
    // An auditor passes the same file to --since, and must not lose a later checkpoint.
    if (const auto note = attest::read_checkpoint_file(path)) {
        const auto kept = attest::checkpoint_in(*note);
        if (kept && kept->origin == attestation.checkpoint.origin &&
            kept->tree.size > attestation.checkpoint.tree.size) {
            return {};
        }
    }
    if (const auto written = text::write_text_file(path, attestation.note, false); !written) {
        return tool_failure(attest::ATTEST_SETUP_INVALID, written.error().message);
    }
    return {};
}

std::string describe_policy_check(const std::optional<PolicyCheck>& check, uint64_t head) {
    if (!check) {
        return fmt::format("{}\n", NOT_ATTESTED_NOTICE);
    }
    return attest::describe_coverage(check->attestation.checkpoint.tree.size, head) + "\n" +
           proof::describe_attestation(check->attestation);
}

void write_policy_check(jsonrpc::Writer& out, const std::optional<PolicyCheck>& check) {
    out.key("checkpoint");
    if (check) {
        proof::write_attestation(out, check->attestation);
    } else {
        out.null();
    }
}

}  // namespace otento::apps
