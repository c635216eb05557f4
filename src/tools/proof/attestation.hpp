// A checkpoint that satisfies a policy, with the parties that cosigned it and its age.
#pragma once

#include <common/tlog/policy.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::proof {

/// A verified cosignature.
struct NamedCosigner {
    std::string name;  ///< The name of the key.
    uint64_t time_s = 0;
    bool is_member = false;
};

struct Attestation {
    std::string note;  ///< The signed checkpoint.
    tlog::Checkpoint checkpoint;
    std::vector<NamedCosigner> cosigners = {};
    /// The latest Unix time since which enough parties for the quorum have cosigned. A member
    /// therefore cannot make a witness's old cosignature look new. Empty if the quorum is "none".
    std::optional<uint64_t> time_s = {};
    /// Whether the policy requires an outside witness, without which a second history can exist.
    bool witnessed = false;
};

/// Verifies the signed checkpoint `note` against `policy`. It does not check the age.
[[nodiscard]] ToolResult<Attestation> accept_checkpoint(const tlog::Policy& policy,
                                                        std::string note, uint64_t now_s);

/// Fails if the quorum needs a cosignature that is dated more than five minutes after `now_s`.
[[nodiscard]] ToolResult<void> check_not_future(const Attestation& attestation, uint64_t now_s);

/// Fails if the attestation is older than `max_age_s` at the Unix time `now_s`. A limit of 0, and
/// an attestation without a time, always pass.
[[nodiscard]] ToolResult<void> check_age(const Attestation& attestation, uint64_t max_age_s,
                                         uint64_t now_s);

}  // namespace otento::proof
