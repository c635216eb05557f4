// Checks a sequence of block hashes against an attested checkpoint, and against the checkpoints
// that the auditor kept.
#pragma once

#include <tools/proof/attestation.hpp>

#include <map>

namespace otento::attest {

/// What an auditor demands of a history.
struct Requirements {
    tlog::Policy policy;
    /// Checkpoints that the auditor kept, which the history must contain. Their signatures and
    /// origins do not matter, so they still apply after the policy has changed.
    std::vector<tlog::TreeHead> since = {};
    uint64_t max_age_s = 0;  ///< Maximum age of the checkpoint; 0 allows any age.
};

/// Verifies the signatures and the age of the checkpoint that `source` has published.
/// @param note  The signed checkpoint; empty if `source` has none, which is an error.
[[nodiscard]] ToolResult<proof::Attestation> accept_published(
    const Requirements& requirements, const std::optional<std::string>& note,
    std::string_view source, uint64_t now_s);

/// Rebuilds the tree from block 0, and compares it with each checkpoint as it reaches its size.
class HistoryCheck {
  public:
    /// @param subject  Names the blocks in errors, such as "the archive /srv/archive".
    HistoryCheck(std::string subject, std::vector<tlog::TreeHead> since)
        : subject_(std::move(subject)), since_(std::move(since)) {}

    /// Sets the attested tree that the blocks must form. Its size must be at least size().
    void expect(const tlog::TreeHead& attested);
    /// Adds a checkpoint from the archive's own folder, which the blocks must not contradict.
    void compare_also(const tlog::TreeHead& stored) { stored_[stored.size] = stored.root; }
    /// Adds the hash of block number size(). The caller must have computed it from the header.
    void add(const Hash& block_hash);

    /// Fails if the blocks so far contradict a checkpoint.
    [[nodiscard]] ToolResult<void> check_so_far() const;
    /// Fails unless the blocks match all checkpoints and reach their sizes.
    [[nodiscard]] ToolResult<void> finish() const;

    /// Returns the size of the largest checkpoint that the auditor kept, or 0.
    [[nodiscard]] uint64_t kept_size() const noexcept;
    [[nodiscard]] uint64_t size() const noexcept { return tree_.size(); }
    [[nodiscard]] tlog::TreeHead head() const { return tree_.head(); }

  private:
    void compare();

    std::string subject_;
    std::vector<tlog::TreeHead> since_;
    std::map<uint64_t, Hash> stored_;  ///< Roots by size.
    tlog::TreeHead attested_;
    tlog::RootBuilder tree_;
    std::optional<ToolError> mismatch_;
};

/// Returns the sentence that says which of the blocks up to `head` a checkpoint attests.
[[nodiscard]] std::string describe_coverage(uint64_t attested_size, uint64_t head);

}  // namespace otento::attest
