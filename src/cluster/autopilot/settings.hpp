// What an operator may choose about the autopilot. The log keeps it, so that every leader has it.
#pragma once

#include <common/base/result.hpp>
#include <common/base/rlp.hpp>

namespace otento::autopilot {

struct Settings {
    bool enabled = true;          ///< False: nothing is decided, only watched.
    uint64_t voters_min = 3;      ///< Nobody is forgotten if fewer voters would stay.
    uint64_t voters_max = 5;      ///< Spares beyond these stay spares.
    uint64_t stable_ms = 10'000;  ///< For how long a spare has been in sync before it votes.
    /// Silence of this length counts as death; 0: silence alone never does.
    uint64_t forget_after_ms = 0;
    friend bool operator==(const Settings&, const Settings&) = default;
};

/// Shorter silences happen to healthy members: a restart, a switch that boots.
inline constexpr uint64_t FORGET_AFTER_MS_MIN = 60'000;

/// Empty, or what is wrong with them.
[[nodiscard]] std::string problem_of(const Settings& settings);

/// RLP list in the order above. Later releases may add to it.
[[nodiscard]] Bytes encode_settings(const Settings& settings);
/// Nothing at all stands for the defaults: nobody has chosen.
[[nodiscard]] Result<Settings, rlp::Error> decode_settings(BytesView in);

}  // namespace otento::autopilot
