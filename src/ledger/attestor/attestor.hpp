// A node's part in tamper-evident history: it cosigns checkpoints of its own chain, keeps the
// newest published checkpoint, and makes proof files.
#pragma once

#include <common/base/clock.hpp>
#include <common/tlog/note.hpp>
#include <common/tlog/origin.hpp>
#include <ledger/attestor/block_tree.hpp>
#include <ledger/attestor/evidence.hpp>
#include <ledger/attestor/status.hpp>

#include <functional>
#include <memory>

namespace otento::attestor {

struct AttestorOptions {
    tlog::Origin origin;   ///< See Settings::origin.
    Hash node_key;         ///< The private key from which the cosigning key is derived.
    uint64_t raft_id = 0;  ///< 0 if the node is not a member.
    std::string tree_path;
    /// Returns why the node must not vouch for its chain at present, or an empty string. Any thread
    /// may call it.
    std::function<std::string()> obstacle;
};

struct CosignedCheckpoint {
    tlog::Checkpoint checkpoint;
    tlog::Signature cosignature;
    tlog::VerifierKey key;
};

/// A checkpoint that matches this node's chain. The node has not verified its signatures.
struct PublishedCheckpoint {
    tlog::Checkpoint checkpoint;
    std::string note;
    uint64_t received_ns = 0;  ///< The monotonic time at which this note first arrived.
};

/// Thread-safe. It reads only immutable views, so it never delays the ledger thread.
class Attestor {
  public:
    Attestor(AttestorOptions options, const Clock& clock);

    /// Returns `requested` if it is an origin of this node's domain and chain. Without a request,
    /// returns the origin of the published checkpoint, or else the configured one.
    [[nodiscard]] Result<std::string, Failure> origin(
        const std::optional<std::string>& requested) const;
    /// Returns this member's key for a result of origin(), or nothing if it is not a member.
    [[nodiscard]] std::optional<tlog::VerifierKey> verifier_key(
        const std::string& log_origin) const;

    /// Builds the checkpoint of the first `size` blocks and cosigns it.
    [[nodiscard]] Result<CosignedCheckpoint, Failure> cosign(
        const chain::ChainView& view, uint64_t size, const std::optional<std::string>& requested);

    /// Keeps the signed checkpoint `note` if it matches the chain, unless a larger one with the
    /// same origin is already here. Returns the size of the checkpoint that it then has.
    [[nodiscard]] Result<uint64_t, Failure> publish(const chain::ChainView& view, std::string note);
    /// Returns the newest published checkpoint. A view that is taken afterwards has all its blocks.
    [[nodiscard]] Result<std::shared_ptr<const PublishedCheckpoint>, Failure> published() const;

    /// Returns the proof file that links `evidence` to `attested`, a result of published().
    [[nodiscard]] Result<std::string, Failure> proof_file(const chain::ChainView& view,
                                                          const PublishedCheckpoint& attested,
                                                          const Evidence& evidence);

    [[nodiscard]] BlockTree& tree() noexcept { return tree_; }
    [[nodiscard]] Status status(const chain::ChainView& view) const;

  private:
    [[nodiscard]] tlog::SignerKey signer_key(const std::string& log_origin) const;
    [[nodiscard]] std::shared_ptr<const PublishedCheckpoint> newest() const;

    const AttestorOptions options_;
    const Clock& clock_;
    BlockTree tree_;
    Guarded<std::shared_ptr<const PublishedCheckpoint>> published_;
    std::atomic<uint64_t> cosignatures_ = 0;
    std::atomic<uint64_t> mismatches_ = 0;
};

/// Fails with Problem::not_attested_yet unless the tree of `attested` contains block `number`.
[[nodiscard]] Result<void, Failure> check_attested(const PublishedCheckpoint& attested,
                                                   uint64_t number);

}  // namespace otento::attestor
