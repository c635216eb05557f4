// otento proof: exports a proof of a receipt or a balance. otento verify: checks one offline.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/policy_flags.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/text/text_file.hpp>
#include <common/tlog/proof.hpp>
#include <tools/attest/proof_export.hpp>
#include <tools/attest/setup.hpp>
#include <tools/proof/error_codes.hpp>
#include <tools/proof/report.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

constexpr uint32_t CHECKPOINT_POLL_MS = 250;

/// The error says which flags are missing, invalid or in conflict.
Result<attest::ProofSubject, std::string> subject_of(const config::AttestOptions& options) {
    if (options.transaction.empty() == options.account.empty()) {
        return Err(std::string("either --tx or --account is required"));
    }
    attest::ProofSubject out{.mapping_slot = options.mapping_slot.value_or(0),
                             .block = options.block};
    if (!options.transaction.empty()) {
        out.transaction = fixed_from_hex<Hash::SIZE>(options.transaction);
        if (!out.transaction || !options.token.empty() || options.block || options.mapping_slot) {
            return Err(
                std::string("--tx takes a transaction hash of 64 hex digits, and cannot be "
                            "combined with --token, --mapping-slot or --block"));
        }
        return out;
    }
    const auto account = fixed_from_hex<Address::SIZE>(options.account);
    out.token = fixed_from_hex<Address::SIZE>(options.token);
    if (!account || (!options.token.empty() && !out.token)) {
        return Err(std::string("--account and --token each take an address of 40 hex digits"));
    }
    if (options.mapping_slot && !out.token) {
        return Err(std::string("--mapping-slot needs --token"));
    }
    out.account = *account;
    return out;
}

ToolResult<std::string> fetch_proof(const config::ToolOptions& tool,
                                    const attest::ProofSubject& subject) {
    TRY(auto nodes, attest::open_nodes(tool.from, {.interrupted = stop_wanted}));
    attest::NodeClient& node = nodes.front();
    const SystemClock clock;
    const uint64_t deadline_ns = clock.monotonic_ns() + tool.wait_timeout_ms * NS_PER_MS;
    return attest::export_proof(
        node, subject, [&] { return read_published(tool, node); },
        [&] { return clock.monotonic_ns() < deadline_ns && pause_ms(CHECKPOINT_POLL_MS); });
}

ToolResult<proof::VerifiedProof> check_proof(const config::AttestOptions& options) {
    TRY(const tlog::Policy policy, attest::read_policy(options.policy));
    const auto text = text::read_text_file(options.proof_file, tlog::PROOF_BYTES_MAX);
    if (!text) {
        return tool_failure(proof::PROOF_INVALID, text.error().message);
    }
    TRY(proof::VerifiedProof out, proof::verify_proof_file(policy, *text, unix_time_s()));
    TRY_VOID(proof::check_age(out.attestation, options.max_age_s.value_or(0), unix_time_s()));
    return out;
}

}  // namespace

int run_proof(const config::CommandLine& line) {
    const auto subject = subject_of(line.tool.attest);
    if (!subject || line.tool.from.empty()) {
        return misused(subject ? "--from is required" : subject.error(), line.command);
    }
    listen_to_stop_signals();
    const auto file = fetch_proof(line.tool, *subject);
    if (!file) {
        return report_failure(file.error());
    }
    fmt::print("{}", *file);
    return 0;
}

int run_verify(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    if (tool.attest.policy.empty()) {
        return misused("--policy is required, because a proof means nothing without trusted keys",
                       line.command);
    }
    const auto verified = check_proof(tool.attest);
    if (!verified) {
        return report_failure(verified.error(), tool.json);
    }
    if (tool.json) {
        print_json(proof::proof_json(*verified));
    } else {
        fmt::print("{}", proof::describe_proof(*verified));
    }
    return 0;
}

}  // namespace otento::apps
