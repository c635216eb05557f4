// The operator's settings for the autopilot. They are stored in the Raft log, so that every leader
// uses the same ones.
#pragma once

#include <common/base/result.hpp>
#include <common/base/rlp.hpp>

namespace otento::autopilot {

struct Settings {
    bool enabled = true;  ///< If false, the autopilot observes the members but changes nothing.
    /// No voter is removed if fewer than this many would remain and no replacement is ready.
    uint64_t voters_min = 3;
    /// Spares (learners on standby) are not promoted once the cluster has this many voters.
    uint64_t voters_max = 5;
    /// How long a spare (a learner on standby) must have been in sync before it becomes a voter.
    uint64_t stable_ms = 10'000;
    /// A member that is unreachable for this long is treated as permanently failed. 0 disables
    /// this.
    uint64_t forget_after_ms = 0;
    friend bool operator==(const Settings&, const Settings&) = default;
};

/// The lowest allowed non-zero `forget_after_ms`. Healthy members can be unreachable for shorter
/// times, for example during a restart or while a network switch boots.
inline constexpr uint64_t FORGET_AFTER_MS_MIN = 60'000;

/// Returns why the settings are invalid, or an empty string if they are valid.
[[nodiscard]] std::string problem_of(const Settings& settings);

/// Encodes the settings as an RLP list in the order of their fields. Later releases may append
/// items.
[[nodiscard]] Bytes encode_settings(const Settings& settings);
/// Decodes the settings. Empty input means that no operator has set them and gives the defaults.
[[nodiscard]] Result<Settings, rlp::Error> decode_settings(BytesView in);

}  // namespace otento::autopilot
