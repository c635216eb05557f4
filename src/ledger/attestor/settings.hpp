// A node's attestation settings, from --attest.domain and --attest.policy.
#pragma once

#include <common/base/result.hpp>
#include <common/tlog/origin.hpp>
#include <common/tlog/policy.hpp>

#include <memory>
#include <string>

namespace otento::attestor {

struct Settings {
    /// The node cosigns under this domain and genesis hash only. The generation is a default.
    tlog::Origin origin;
    /// The policy that a fetched state must satisfy; null if there is none.
    std::shared_ptr<const tlog::Policy> policy;
};

struct SettingsFlags {
    std::string domain;       ///< Empty for the policy's domain, or else tlog::DEFAULT_DOMAIN.
    std::string policy_path;  ///< Empty if the node has no policy.
};

/// Validates the flags and reads the policy. Every log of the policy must belong to the chain with
/// the genesis hash `genesis`, and its quorum must require members.
[[nodiscard]] Result<Settings, std::string> load_settings(const SettingsFlags& flags,
                                                          const Hash& genesis);

}  // namespace otento::attestor
