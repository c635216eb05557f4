#include <apps/tools/follow_policy.hpp>

#include <apps/shared/stop_signal.hpp>

#include <common/base/logger.hpp>
#include <tools/proof/report.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

constexpr uint64_t FETCH_INTERVAL_NS = 2 * NS_PER_SECOND;

/// Returns the hash of a copied block, computed from its header.
ToolResult<Hash> copied_block_hash(chain::Chain& chain, uint64_t number) {
    const auto header = chain.view()->header(number);
    if (!header || !*header) {
        return tool_failure(tool_error::TOOL_STORAGE_FAILED,
                            header ? fmt::format("the data directory lacks block {}", number)
                                   : header.error().text);
    }
    return types::header_hash(**header);
}

}  // namespace

ToolResult<std::unique_ptr<FollowPolicy>> FollowPolicy::open(const config::ToolOptions& tool,
                                                             chain::Chain& chain) {
    TRY(auto requirements, read_requirements(tool));
    if (!requirements) {
        logger::info("follow", "{}", NOT_ATTESTED_NOTICE);
        return std::unique_ptr<FollowPolicy>();
    }
    TRY(auto nodes,
        attest::open_nodes(tool.from, {.interrupted = stop_wanted, .accepts_stale = true}));
    return std::make_unique<FollowPolicy>(tool, std::move(nodes.front()), *std::move(requirements),
                                          chain);
}

FollowPolicy::FollowPolicy(const config::ToolOptions& tool, attest::NodeClient node,
                           attest::Requirements requirements, chain::Chain& chain)
    : tool_(tool),
      node_(std::move(node)),
      check_(std::move(requirements), fmt::format("the chain copied from {}", tool.from),
             [&chain](uint64_t number) { return copied_block_hash(chain, number); }) {}

ToolResult<void> FollowPolicy::fetch_checkpoint(bool required) {
    next_fetch_ns_ = clock_.monotonic_ns() + FETCH_INTERVAL_NS;
    const auto note = read_published(tool_, node_);
    if (!note && !has_checkpoint_) {
        return note.error().temporary && !required ? ToolResult<void>() : Err(note.error());
    }
    // A source that withholds its checkpoint fails the check once the last one is too old.
    const std::string& named = tool_.attest.checkpoint;
    TRY_VOID(check_.offer(note ? *note : std::nullopt, named.empty() ? tool_.from : named,
                          unix_time_s()));
    has_checkpoint_ = true;
    return {};
}

ToolResult<void> FollowPolicy::update(const follow::FollowStatus& status) {
    using follow::FollowState;
    if (status.state == FollowState::lie || status.state == FollowState::failed) {
        return {};  // The follower's own error is more specific.
    }
    const uint64_t now_ns = clock_.monotonic_ns();
    const bool done = status.state == FollowState::done;
    if (done || now_ns >= next_fetch_ns_) {
        TRY_VOID(fetch_checkpoint(status.state != FollowState::unreachable));
    }
    if (done) {
        TRY_VOID(check_.finish_early(status.number, [this](uint64_t from, uint64_t to) {
            return node_.consistency(from, to);
        }));
        return report(status.number);
    }
    TRY_VOID(check_.advance(status.number));
    if (!check_.is_behind() || status.state != FollowState::level || status.number != last_head_) {
        progress_ns_ = now_ns;
    } else if (now_ns - progress_ns_ >= tool_.wait_timeout_ms * NS_PER_MS) {
        TRY_VOID(check_.finish(status.number));
    }
    last_head_ = status.number;
    return report(status.number);
}

ToolResult<void> FollowPolicy::report(uint64_t head) {
    const auto& confirmed = check_.confirmed();
    if (!confirmed || confirmed->checkpoint.tree.size == reported_size_) {
        return {};
    }
    if (reported_size_ == 0 && !confirmed->witnessed) {
        logger::warn("follow",
                     "the policy requires no outside witness, so the operator could have signed a "
                     "second history");
    }
    reported_size_ = confirmed->checkpoint.tree.size;
    log_coverage(head);
    if (tool_.json) {
        jsonrpc::Writer out;
        proof::write_attestation(out.begin_object().key("checkpoint"), *confirmed);
        print_json(out.end_object().view());
    }
    return save_checkpoint(tool_, *confirmed);
}

void FollowPolicy::log_coverage(uint64_t head) const {
    logger::info("follow", "{}", attest::describe_coverage(reported_size_, head));
}

}  // namespace otento::apps
