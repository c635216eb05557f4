// The version of this release.
#pragma once

#include <string>
#include <string_view>

namespace otento::cli {

/// Returns the version, such as "Otento/v0.1.0". It is also the first part of web3_clientVersion.
[[nodiscard]] std::string_view version() noexcept;

/// Returns the text that `--version` prints.
[[nodiscard]] std::string version_text();

}  // namespace otento::cli
