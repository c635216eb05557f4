// Checks a growing copy of a chain against the checkpoints that its source keeps publishing.
#pragma once

#include <tools/attest/history_check.hpp>

#include <functional>

namespace otento::attest {

/// Not thread-safe.
class LiveCheck {
  public:
    /// Returns the hash of a block of the copy.
    using HashReader = std::function<ToolResult<Hash>(uint64_t number)>;
    /// Returns an untrusted consistency proof between two sizes.
    using Prover = std::function<ToolResult<tlog::Path>(uint64_t old_size, uint64_t new_size)>;

    /// @param subject  Names the copy in errors.
    LiveCheck(Requirements requirements, std::string subject, HashReader hash_of);

    /// Takes the source's current checkpoint. Fails if the policy rejects it, or if the newest
    /// checkpoint so far is too old. A source that has lost its checkpoint passes until then.
    [[nodiscard]] ToolResult<void> offer(const std::optional<std::string>& note,
                                         std::string_view source, uint64_t now_s);
    /// Compares the blocks up to `head` with the checkpoints. Fails if they contradict one.
    [[nodiscard]] ToolResult<void> advance(uint64_t head);
    /// Fails unless the copy, which is complete at `head`, has reached the checkpoints.
    [[nodiscard]] ToolResult<void> finish(uint64_t head);
    /// Checks a copy that ends at `head` on purpose. If a checkpoint is larger, proofs from `prove`
    /// must show that it extends the copy.
    [[nodiscard]] ToolResult<void> finish_early(uint64_t head, const Prover& prove);

    /// Returns whether a checkpoint covers more blocks than the copy had at the last advance().
    [[nodiscard]] bool is_behind() const noexcept;
    /// Returns the newest checkpoint that the copy is known to match.
    [[nodiscard]] const std::optional<proof::Attestation>& confirmed() const noexcept {
        return confirmed_;
    }

  private:
    const Requirements requirements_;
    const std::string subject_;
    const HashReader hash_of_;
    HistoryCheck history_;
    std::optional<proof::Attestation> newest_;
    std::optional<proof::Attestation> pending_;  ///< The next checkpoint that the copy must reach.
    std::optional<proof::Attestation> confirmed_;
};

}  // namespace otento::attest
