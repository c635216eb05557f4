// The options and the chain that `otento follow` and `otento cutover` share.
#pragma once

#include <apps/shared/commands.hpp>

#include <server/datadir/datadir.hpp>
#include <tools/follow/follower.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::apps {

struct FollowOptions {
    std::string from;  ///< Endpoint of the source.
    std::string datadir;
    std::string genesis;                  ///< For a data directory without chain.
    std::optional<uint64_t> height = {};  ///< --until, --height.
    uint32_t poll_ms = 250;
    uint32_t quiet_ms = 2'000;
    uint32_t patience_ms = 60'000;
    bool leave_behind = false;
    bool json = false;
};

/// The error says what is missing.
[[nodiscard]] Result<FollowOptions, std::string> follow_options(const config::CommandLine& line);

/// The error is a sentence.
[[nodiscard]] Result<datadir::OpenedChain, std::string> open_followed_chain(
    const FollowOptions& options);
/// Keeps rules that were found out. For follow::FollowOptions::rules_found; `opened` outlives it.
[[nodiscard]] std::function<Result<void, std::string>(const types::ChainConfig&)> rules_keeper(
    datadir::OpenedChain& opened);

/// One JSON line on standard output.
void print_status(const follow::FollowStatus& status);

}  // namespace otento::apps
