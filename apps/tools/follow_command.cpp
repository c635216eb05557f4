// otento follow: copies a running GoQuorum network into a data directory, block by block.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/follow_options.hpp>
#include <apps/tools/follow_policy.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <tools/follow/cutover_files.hpp>
#include <tools/follow/follower.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

constexpr uint64_t TELL_EVERY_NS = 2'000'000'000;
constexpr uint32_t AWAY_PAUSE_MS = 1'000;

/// Tells where we are: every change of state at once, else every two seconds.
class FollowTeller {
  public:
    FollowTeller(const FollowOptions& options, const follow::Source& source)
        : options_(options), source_(source), started_ns_(clock_.monotonic_ns()) {}

    void tell(const follow::FollowStatus& status) {
        const uint64_t now_ns = clock_.monotonic_ns();
        const bool news = status.state != state_ || status.text != text_;
        const bool moved = status.number != number_ && now_ns - told_ns_ >= TELL_EVERY_NS;
        if (!news && !moved) {
            return;
        }
        state_ = status.state;
        text_ = status.text;
        number_ = status.number;
        told_ns_ = now_ns;
        log(status, now_ns);
        if (options_.json) {
            print_status(status);
        }
    }

  private:
    void log(const follow::FollowStatus& status, uint64_t now_ns) const {
        if (!status.text.empty()) {
            logger::warn("follow", "{}: {}", to_string(status.state), status.text);
            return;
        }
        const double seconds = static_cast<double>(now_ns - started_ns_) / 1e9;
        logger::info(
            "follow",
            "{}: at block {} of {}, {} blocks behind the source, {:.0f} blocks/s, fetch method: {}",
            to_string(status.state), status.number, status.source_head, status.lag(),
            seconds > 0 ? static_cast<double>(status.copied) / seconds : 0.0,
            source_.way().empty() ? "not chosen yet" : source_.way());
    }

    const FollowOptions& options_;
    const follow::Source& source_;
    SystemClock clock_;
    uint64_t started_ns_;
    uint64_t told_ns_ = 0;
    follow::FollowState state_ = follow::FollowState::failed;
    std::string text_;
    uint64_t number_ = UINT64_MAX;
};

/// `otento cutover` in another process asks us to end: at a height, or at the source's head.
void obey_request(const FollowOptions& options, follow::Follower& follower) {
    const auto request = follow::read_cutover_request(options.datadir);
    if (!request) {
        return;
    }
    const uint64_t end = request->height.value_or(follower.status().source_head);
    logger::info("follow", "stopping at block {} as requested by 'otento cutover'", end);
    follower.set_until(std::max(end, follower.status().number));
}

/// @param policy  Null without --policy.
int follow_source(const FollowOptions& options, datadir::OpenedChain& opened,
                  follow::Source& source, FollowPolicy* policy) {
    follow::Follower follower(*opened.chain, source,
                              {.until = options.height.value_or(UINT64_MAX),
                               .rules_found = rules_keeper(opened),
                               .stop = stop_wanted});
    FollowTeller teller(options, source);
    while (!stop_wanted()) {
        const follow::FollowStatus& status = follower.step();
        if (stop_wanted()) {
            break;  // Nor is the source away because we are.
        }
        teller.tell(status);
        if (const auto checked = policy != nullptr ? policy->update(status) : ToolResult<void>();
            !checked && !stop_wanted()) {
            return report_failure(checked.error(), options.json);
        }
        switch (status.state) {
            case follow::FollowState::copying:
                break;
            case follow::FollowState::level:
                pause_ms(options.poll_ms);
                break;
            case follow::FollowState::unreachable:
                pause_ms(AWAY_PAUSE_MS);
                break;
            case follow::FollowState::done:
                return 0;
            case follow::FollowState::lie:
            case follow::FollowState::failed:
                return report_failure({.code = status.code.value_or(follow::SOURCE_INCONSISTENT),
                                       .text = status.text});
        }
        obey_request(options, follower);
    }
    return 0;
}

}  // namespace

int run_follow(const config::CommandLine& line) {
    auto options = follow_options(line);
    if (!options) {
        return misused(options.error(), line.command);
    }
    listen_to_stop_signals();
    if (const auto ended = follow::read_cutover_record(options->datadir)) {
        return report_failure(
            {.code = follow::FOLLOW_ALREADY_CUT_OVER,
             .text =
                 fmt::format("the data directory {} was cut over by 'otento cutover' and can no "
                             "longer follow its source; start a node on it. Cutover record: {}",
                             options->datadir, *ended)},
            options->json);
    }
    auto transport =
        client::open_transport(options->from, {.interrupted = stop_wanted, .accepts_stale = true});
    if (!transport) {
        return report_failure(
            {.code = follow::SOURCE_UNAVAILABLE, .text = transport.error().detail}, options->json);
    }
    auto opened = open_followed_chain(*options);
    if (!opened) {
        return report_failure({.code = tool_error::TOOL_DATADIR_UNUSABLE, .text = opened.error()},
                              options->json);
    }
    chain::Chain& chain = *opened->chain;
    logger::info(
        "follow",
        "copying blocks from the node {} into the data directory {}, whose head is block {}",
        options->from, options->datadir, chain.head_number());
    const auto policy = FollowPolicy::open(line.tool, chain);
    if (!policy) {
        return report_failure(policy.error(), options->json);
    }
    follow::Source source(*std::move(transport));
    const int code = follow_source(*options, *opened, source, policy->get());
    if (*policy && code == 0) {
        (*policy)->log_coverage(chain.head_number());
    }
    if (const auto flushed = chain.flush(); !flushed) {
        logger::warn("follow",
                     "could not flush the chain to disk, so the next start will take longer: {}",
                     flushed.error().detail);
    }
    logger::info("follow", "stopped at block {} {}", chain.head_number(),
                 to_hex0x(chain.head()->hash));
    logger::flush();
    return code;
}

}  // namespace otento::apps
