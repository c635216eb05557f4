#include <common/cli/version.hpp>

#include <fmt/core.h>

namespace otento::cli {

std::string_view version() noexcept {
    return "Otento/v" OTENTO_VERSION;
}

std::string version_text() {
    // GoQuorum's scripts parse the "Quorum Version" line to decide which flags they can use.
    constexpr std::string_view QUORUM_VERSION = "24.4.0";
    return fmt::format("{}\nQuorum Version: {}\n", version(), QUORUM_VERSION);
}

}  // namespace otento::cli
