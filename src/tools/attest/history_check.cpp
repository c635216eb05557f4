#include <tools/attest/history_check.hpp>

#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::attest {

ToolResult<proof::Attestation> accept_published(const Requirements& requirements,
                                                const std::optional<std::string>& note,
                                                std::string_view source, uint64_t now_s) {
    if (!note) {
        return tool_failure(
            ATTEST_CHECKPOINT_MISSING,
            fmt::format("{} has no checkpoint: none was published, or it was removed; "
                        "--checkpoint names one that is stored elsewhere",
                        source));
    }
    TRY(proof::Attestation out, proof::accept_checkpoint(requirements.policy, *note, now_s));
    if (out.checkpoint.tree.size == 0) {
        return tool_failure(ATTEST_CHECKPOINT_MISSING,
                            fmt::format("the checkpoint of {} covers no block", source));
    }
    TRY_VOID(proof::check_age(out, requirements.max_age_s, now_s));
    return out;
}

void HistoryCheck::expect(const tlog::TreeHead& attested) {
    ASSERT(attested.size >= size());
    attested_ = attested;
    compare();
}

void HistoryCheck::add(const Hash& block_hash) {
    tree_.append(tlog::leaf_hash(block_hash));
    compare();
}

void HistoryCheck::compare() {
    const auto compare_with = [this](const tlog::TreeHead& expected, std::string_view name) {
        if (!mismatch_ && size() != 0 && expected.size == size() && expected.root != tree_.root()) {
            mismatch_ = ToolError{
                .code = ATTEST_HISTORY_REWRITTEN,
                .text = fmt::format("blocks 0 to {} of {} are not the blocks that {} commits to: "
                                    "the history was rewritten",
                                    size() - 1, subject_, name)};
        }
    };
    for (const tlog::TreeHead& kept : since_) {
        compare_with(kept, "the checkpoint in --since");
    }
    compare_with(attested_, "the attested checkpoint");
    if (const auto stored = stored_.find(size()); stored != stored_.end()) {
        compare_with({.size = size(), .root = stored->second},
                     fmt::format("its own file checkpoints/{}", size()));
    }
}

uint64_t HistoryCheck::kept_size() const noexcept {
    return since_.empty() ? 0 : std::ranges::max(since_, {}, &tlog::TreeHead::size).size;
}

ToolResult<void> HistoryCheck::check_so_far() const {
    if (mismatch_) {
        return Err(*mismatch_);
    }
    return {};
}

ToolResult<void> HistoryCheck::finish() const {
    TRY_VOID(check_so_far());
    const uint64_t since_size = kept_size();
    if (const uint64_t needed = std::max(attested_.size, since_size); size() < needed) {
        return tool_failure(
            ATTEST_HISTORY_TRUNCATED,
            fmt::format(
                "{} has {} blocks, but {} commits to {}: the history was truncated or "
                "rolled back, or this copy is incomplete",
                subject_, size(),
                size() < attested_.size ? "the attested checkpoint" : "the checkpoint in --since",
                size() < attested_.size ? attested_.size : since_size));
    }
    return {};
}

std::string describe_coverage(uint64_t attested_size, uint64_t head) {
    if (attested_size > head) {
        return fmt::format("Blocks 0 to {} are attested.", head);
    }
    if (attested_size == 0) {
        return "No block is attested.";
    }
    return fmt::format("Blocks 0 to {} are attested. Blocks {} to {} are not attested yet.",
                       attested_size - 1, attested_size, head);
}

}  // namespace otento::attest
