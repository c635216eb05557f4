// The manifest from which an administrator creates the wallet's Slack app:
// https://docs.slack.dev/reference/app-manifest
#pragma once

#include <wallet/payments/company.hpp>

namespace otento::notify {

/// Returns the manifest as JSON. `public_url` ends with a slash.
[[nodiscard]] std::string slack_manifest(const payments::Coin& coin,
                                         const payments::Company& company,
                                         const std::string& public_url);

}  // namespace otento::notify
