// What this release is called.
#pragma once

#include <string>
#include <string_view>

namespace otento::cli {

/// "Otento/v0.1.0", also the first part of web3_clientVersion.
[[nodiscard]] std::string_view version() noexcept;

/// What `--version` prints.
[[nodiscard]] std::string version_text();

}  // namespace otento::cli
