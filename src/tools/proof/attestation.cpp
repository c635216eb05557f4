#include <tools/proof/attestation.hpp>

#include <common/base/utc_time.hpp>
#include <tools/proof/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::proof {
namespace {

/// How far a cosigner's clock may be ahead of the verifier's.
constexpr uint64_t CLOCK_SKEW_MAX_S = 300;

/// Returns the latest time by which a quorum had cosigned. A time in the future says nothing about
/// the checkpoint's age, so it counts only if the quorum needs it, and then becomes the result.
std::optional<uint64_t> quorum_time_s(const tlog::Policy& policy,
                                      std::vector<tlog::Cosigner> cosigners, uint64_t now_s) {
    std::ranges::sort(cosigners, std::greater<>(), [now_s](const tlog::Cosigner& cosigner) {
        return std::pair(cosigner.time_s <= now_s + CLOCK_SKEW_MAX_S, cosigner.time_s);
    });
    for (size_t count = 0; count <= cosigners.size(); ++count) {
        if (tlog::quorum_met(policy, std::span(cosigners).first(count))) {
            return count == 0 ? std::nullopt : std::optional(cosigners[count - 1].time_s);
        }
    }
    return std::nullopt;
}

bool requires_outside_witness(const tlog::Policy& policy) {
    std::vector<tlog::Cosigner> members;
    for (size_t i = 0; i < policy.witnesses.size(); ++i) {
        if (policy.witnesses[i].is_member) {
            members.push_back({.witness = i});
        }
    }
    return !tlog::quorum_met(policy, members);
}

}  // namespace

ToolResult<Attestation> accept_checkpoint(const tlog::Policy& policy, std::string note,
                                          uint64_t now_s) {
    const auto verified = tlog::verify_checkpoint(policy, note);
    if (!verified) {
        return tool_failure(ATTEST_CHECKPOINT_REJECTED,
                            "the policy rejects the checkpoint: " + verified.error().message);
    }
    Attestation out{.note = std::move(note),
                    .checkpoint = verified->checkpoint,
                    .time_s = quorum_time_s(policy, verified->cosigners, now_s),
                    .witnessed = requires_outside_witness(policy)};
    for (const tlog::Cosigner& cosigner : verified->cosigners) {
        const tlog::Witness& witness = policy.witnesses[cosigner.witness];
        out.cosigners.push_back(
            {.name = witness.key.name, .time_s = cosigner.time_s, .is_member = witness.is_member});
    }
    return out;
}

ToolResult<void> check_not_future(const Attestation& attestation, uint64_t now_s) {
    const uint64_t time_s = attestation.time_s.value_or(now_s);
    if (time_s <= now_s + CLOCK_SKEW_MAX_S) {
        return {};
    }
    return tool_failure(
        ATTEST_CHECKPOINT_STALE,
        fmt::format("the checkpoint's age is unknown, because a cosignature that it needs is dated "
                    "{} s in the future: correct the clock of the cosigner or of this machine",
                    time_s - now_s));
}

ToolResult<void> check_age(const Attestation& attestation, uint64_t max_age_s, uint64_t now_s) {
    if (max_age_s != 0) {
        TRY_VOID(check_not_future(attestation, now_s));
    }
    const uint64_t time_s = attestation.time_s.value_or(now_s);
    if (max_age_s == 0 || time_s >= now_s || now_s - time_s <= max_age_s) {
        return {};
    }
    return tool_failure(
        ATTEST_CHECKPOINT_STALE,
        fmt::format("the checkpoint was cosigned at {}, {} s ago, but --max-age is {} s: newer "
                    "blocks may be hidden, or the publisher has stopped",
                    utc_time_text(time_s), now_s - time_s, max_age_s));
}

}  // namespace otento::proof
