#include <tools/attest/live_check.hpp>

#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace otento::attest {

LiveCheck::LiveCheck(Requirements requirements, std::string subject, HashReader hash_of)
    : requirements_(std::move(requirements)),
      subject_(std::move(subject)),
      hash_of_(std::move(hash_of)),
      history_(subject_, requirements_.since) {}

ToolResult<void> LiveCheck::offer(const std::optional<std::string>& note, std::string_view source,
                                  uint64_t now_s) {
    if (!newest_) {
        TRY(newest_, accept_published(requirements_, note, source, now_s));
    } else if (note && *note != newest_->note) {
        TRY(proof::Attestation next, proof::accept_checkpoint(requirements_.policy, *note, now_s));
        // A node behind a load balancer may still have an earlier checkpoint.
        const auto rank = [now_s](const proof::Attestation& one) {
            return std::tuple(one.checkpoint.tree.size,
                              proof::check_not_future(one, now_s).has_value(), one.time_s);
        };
        if (rank(next) >= rank(*newest_)) {
            newest_ = std::move(next);
        }
    }
    return proof::check_age(*newest_, requirements_.max_age_s, now_s);
}

ToolResult<void> LiveCheck::advance(uint64_t head) {
    const uint64_t since_size = history_.kept_size();
    for (;;) {
        if (!pending_ && newest_ && newest_->checkpoint.tree.size >= history_.size() &&
            (!confirmed_ || confirmed_->note != newest_->note)) {
            pending_ = newest_;
            history_.expect(pending_->checkpoint.tree);
        }
        // The tree must not pass the size of a checkpoint that is still to come, except to reach
        // the one that the auditor kept.
        const uint64_t wanted = pending_ ? pending_->checkpoint.tree.size : since_size;
        while (history_.size() < std::min(wanted, head + 1)) {
            TRY(const Hash hash, hash_of_(history_.size()));
            history_.add(hash);
        }
        TRY_VOID(history_.check_so_far());
        if (!pending_ || history_.size() < wanted) {
            return {};
        }
        confirmed_ = std::exchange(pending_, std::nullopt);
    }
}

bool LiveCheck::is_behind() const noexcept {
    return pending_ || history_.size() < history_.kept_size();
}

ToolResult<void> LiveCheck::finish(uint64_t head) {
    TRY_VOID(advance(head));
    return history_.finish();
}

ToolResult<void> LiveCheck::finish_early(uint64_t head, const Prover& prove) {
    TRY_VOID(advance(head));
    const tlog::TreeHead copy = history_.head();
    std::vector<tlog::TreeHead> expected = requirements_.since;
    if (pending_) {
        expected.insert(expected.begin(), pending_->checkpoint.tree);
    }
    for (const tlog::TreeHead& larger : expected) {
        if (larger.size <= copy.size) {
            continue;
        }
        const auto path = prove(copy.size, larger.size);
        if (!path) {
            return tool_failure(
                ATTEST_HISTORY_TRUNCATED,
                fmt::format(
                    "the source cannot show that the checkpoint of {} blocks extends {}: {}",
                    larger.size, subject_, path.error().text));
        }
        if (!tlog::verify_consistency(copy, *path, larger)) {
            return tool_failure(
                ATTEST_HISTORY_REWRITTEN,
                fmt::format("the checkpoint of {} blocks does not extend blocks 0 to {} of {}: the "
                            "history was rewritten",
                            larger.size, head, subject_));
        }
    }
    if (pending_) {
        confirmed_ = std::exchange(pending_, std::nullopt);
    }
    return {};
}

}  // namespace otento::attest
