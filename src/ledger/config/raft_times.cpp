// Derives the Raft election timeouts and heartbeat interval, so that a user who sets one of them
// for a slow network gets matching values for the others.
#include <ledger/config/command_line.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::config {
namespace {

constexpr uint32_t ELECTION_MIN_MS = 10;  // A busy machine can pause a thread for longer than this.
constexpr uint32_t TIME_MAX_MS = 3'600'000;  // One hour; longer failovers are not useful.

Err<Error> reject(std::string text) {
    return Err(Error{std::move(text)});
}

Result<void, Error> check(std::string_view flag, const std::optional<uint32_t>& ms,
                          uint32_t least_ms) {
    if (ms && (*ms < least_ms || *ms > TIME_MAX_MS)) {
        return reject(
            fmt::format("invalid value \"{}\" for --{}: must be from {} to {} milliseconds", *ms,
                        flag, least_ms, TIME_MAX_MS));
    }
    return {};
}

}  // namespace

Result<void, Error> settle_raft_times(CommandLine& line) {
    RaftTimes given = line.raft_times;
    for (std::optional<uint32_t>* ms :
         {&given.election_min_ms, &given.election_max_ms, &given.heartbeat_ms}) {
        if (*ms == 0) {
            ms->reset();  // As with other flags, 0 selects the default.
        }
    }
    NodeOptions& out = line.options;
    TRY_VOID(check("raftelectionmin", given.election_min_ms, ELECTION_MIN_MS));
    TRY_VOID(check("raftelectionmax", given.election_max_ms, ELECTION_MIN_MS));
    TRY_VOID(check("raftheartbeat", given.heartbeat_ms, 1));
    // Raft needs several heartbeats within the minimum timeout, and a wide timeout range so that
    // split votes are rare (Raft 5.6, 9.3). The factors 3 and 2 are the ratios between the
    // defaults.
    const uint32_t beats_ms = 3 * given.heartbeat_ms.value_or(0);
    if (given.election_min_ms) {
        out.election_timeout_min_ms = *given.election_min_ms;
    } else if (const auto max_ms = given.election_max_ms) {
        out.election_timeout_min_ms =
            std::clamp(beats_ms, std::max(*max_ms / 2, ELECTION_MIN_MS), *max_ms);
    } else {
        out.election_timeout_min_ms = std::max(out.election_timeout_min_ms, beats_ms);
    }
    out.election_timeout_max_ms = given.election_max_ms.value_or(2 * out.election_timeout_min_ms);
    out.heartbeat_ms =
        given.heartbeat_ms.value_or(std::min(out.heartbeat_ms, out.election_timeout_min_ms / 3));
    if (out.election_timeout_min_ms > out.election_timeout_max_ms) {
        return reject(
            fmt::format("--raftelectionmin {} is above --raftelectionmax {}: the minimum election "
                        "timeout must not exceed the maximum",
                        out.election_timeout_min_ms, out.election_timeout_max_ms));
    }
    if (out.heartbeat_ms >= out.election_timeout_min_ms) {
        return reject(fmt::format(
            "--raftheartbeat {} is not below the minimum election timeout of {} ms, so followers "
            "would replace every leader before its next heartbeat; set --raftelectionmin to {} or "
            "more",
            out.heartbeat_ms, out.election_timeout_min_ms, 3 * uint64_t{out.heartbeat_ms}));
    }
    return {};
}

}  // namespace otento::config
