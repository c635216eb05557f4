// The settings that the Raft configuration replicates to all members (Configuration::settings).
#pragma once

#include <cluster/autopilot/settings.hpp>

#include <optional>
#include <vector>

namespace otento::consensus {

struct ClusterSettings {
    /// The autopilot's settings; empty until an operator sets them.
    std::optional<autopilot::Settings> autopilot{};
    /// The Raft IDs that an operator has removed, oldest first. Their nodes cannot rejoin with a
    /// join token.
    std::vector<uint64_t> evicted_ids{};
    friend bool operator==(const ClusterSettings&, const ClusterSettings&) = default;
};

/// The number of evictions that the cluster remembers. They fit into raft::SETTINGS_BYTES_MAX.
inline constexpr size_t EVICTED_IDS_MAX = 1'000;

/// Encodes the settings as the RLP list of autopilot::encode_settings(), followed by a flag for
/// whether an operator set them and the list of evicted IDs. Release ec390ea ignores these two
/// items. Only the newest EVICTED_IDS_MAX evictions are kept.
[[nodiscard]] Bytes encode_cluster_settings(const ClusterSettings& settings);
/// Decodes the settings. Empty or malformed input gives the defaults.
[[nodiscard]] ClusterSettings decode_cluster_settings(BytesView in);

}  // namespace otento::consensus
