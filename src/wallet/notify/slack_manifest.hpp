// The manifest from which an administrator creates the wallet's Slack app:
// https://docs.slack.dev/reference/app-manifest
#pragma once

#include <wallet/users/company.hpp>

namespace otento::notify {

/// Returns the manifest as JSON. `public_url` ends with a slash.
[[nodiscard]] std::string slack_manifest(const store::Coin& coin, const users::Company& company,
                                         const std::string& public_url);

}  // namespace otento::notify
