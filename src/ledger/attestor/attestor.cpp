#include <ledger/attestor/attestor.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/tlog/lines.hpp>
#include <common/tlog/proof.hpp>

#include <fmt/core.h>

namespace otento::attestor {
namespace {

Result<tlog::Checkpoint, tlog::Error> parse_signed_checkpoint(std::string_view text) {
    TRY(const tlog::Note note, tlog::parse_note(text));
    TRY(tlog::Checkpoint checkpoint, tlog::parse_checkpoint(note.text));
    if (std::ranges::find(note.signatures, checkpoint.origin, &tlog::Signature::name) ==
        note.signatures.end()) {
        return tlog::malformed("the note has no signature of its log");
    }
    if (checkpoint.tree.size == 0) {
        return tlog::malformed("the checkpoint's tree is empty");
    }
    return checkpoint;
}

}  // namespace

Attestor::Attestor(AttestorOptions options, const Clock& clock)
    : options_(std::move(options)), clock_(clock), tree_(options_.tree_path) {}

std::shared_ptr<const PublishedCheckpoint> Attestor::newest() const {
    return published_.with([](const auto& current) { return current; });
}

Result<std::string, Failure> Attestor::origin(const std::optional<std::string>& requested) const {
    tlog::Origin own = options_.origin;
    if (!requested) {
        const auto current = newest();
        return current ? current->checkpoint.origin : tlog::format_origin(own);
    }
    const auto parsed = tlog::parse_origin(*requested);
    if (!parsed || parsed->domain != own.domain || parsed->genesis != own.genesis) {
        return reject(
            Problem::origin_mismatch,
            fmt::format("the origin {} is not this node's, which is {}/{}/GENERATION; "
                        "--attest.domain sets the domain",
                        tlog::quoted_excerpt(*requested), own.domain, to_hex(own.genesis)));
    }
    own.generation = parsed->generation;
    return tlog::format_origin(own);
}

tlog::SignerKey Attestor::signer_key(const std::string& log_origin) const {
    return {tlog::member_key_name(log_origin, options_.raft_id), tlog::KeyType::cosigner,
            tlog::derive_member_seed(options_.node_key)};
}

std::optional<tlog::VerifierKey> Attestor::verifier_key(const std::string& log_origin) const {
    if (options_.raft_id == 0) {
        return std::nullopt;
    }
    return signer_key(log_origin).verifier();
}

Result<CosignedCheckpoint, Failure> Attestor::cosign(const chain::ChainView& view, uint64_t size,
                                                     const std::optional<std::string>& requested) {
    TRY(std::string log_origin, origin(requested));
    if (size == 0) {
        return reject(Problem::invalid_request, "the tree size must be at least 1");
    }
    const std::string obstacle =
        options_.raft_id == 0 ? "it is not a member of a cluster yet" : options_.obstacle();
    if (!obstacle.empty()) {
        return reject(Problem::cosigning_refused,
                      "this node does not cosign checkpoints, because " + obstacle);
    }
    TRY(const Hash root, tree_.root(view, size));
    const tlog::SignerKey key = signer_key(log_origin);
    tlog::Checkpoint checkpoint{std::move(log_origin), {size, root}};
    tlog::Signature cosignature =
        tlog::cosign_checkpoint(key, checkpoint, clock_.unix_ns() / NS_PER_SECOND);
    ++cosignatures_;
    return CosignedCheckpoint{std::move(checkpoint), std::move(cosignature), key.verifier()};
}

Result<uint64_t, Failure> Attestor::publish(const chain::ChainView& view, std::string note) {
    const auto checkpoint = parse_signed_checkpoint(note);
    if (!checkpoint) {
        return reject(Problem::invalid_request,
                      "the signed checkpoint is invalid: " + checkpoint.error().message);
    }
    TRY_VOID(origin(checkpoint->origin));
    const tlog::TreeHead& claimed = checkpoint->tree;
    TRY(const Hash root, tree_.root(view, claimed.size));
    if (root != claimed.root) {
        ++mismatches_;
        return reject(
            Problem::checkpoint_mismatch,
            fmt::format("the checkpoint has the root {} at size {}, but this node's chain "
                        "has {}: the two histories differ",
                        to_base64(claimed.root), claimed.size, to_base64(root)));
    }
    const auto arrived = std::make_shared<const PublishedCheckpoint>(
        PublishedCheckpoint{*checkpoint, std::move(note), clock_.monotonic_ns()});
    return published_.with([&](std::shared_ptr<const PublishedCheckpoint>& current) {
        if (!current || current->checkpoint.origin != checkpoint->origin ||
            (current->checkpoint.tree.size <= claimed.size && current->note != arrived->note)) {
            current = arrived;
        }
        return current->checkpoint.tree.size;
    });
}

Result<std::shared_ptr<const PublishedCheckpoint>, Failure> Attestor::published() const {
    auto current = newest();
    if (!current) {
        return reject(Problem::not_set_up,
                      "this node has received no attested checkpoint since it started: run otento "
                      "archive --attest, or wait for its next round");
    }
    return current;
}

Result<void, Failure> check_attested(const PublishedCheckpoint& attested, uint64_t number) {
    const uint64_t size = attested.checkpoint.tree.size;
    if (number >= size) {
        return reject(
            Problem::not_attested_yet,
            fmt::format("block {} is not attested yet, because the newest checkpoint ends "
                        "at block {}: retry shortly",
                        number, size - 1));
    }
    return {};
}

Result<std::string, Failure> Attestor::proof_file(const chain::ChainView& view,
                                                  const PublishedCheckpoint& attested,
                                                  const Evidence& evidence) {
    TRY_VOID(check_attested(attested, evidence.number));
    TRY(ProvenRoot proven,
        tree_.prove_inclusion(view, evidence.number, attested.checkpoint.tree.size));
    std::string file = tlog::format_proof({.extra = to_bytes(bytes_of(evidence.json)),
                                           .index = evidence.number,
                                           .path = std::move(proven.path),
                                           .note = attested.note});
    if (file.size() > tlog::PROOF_BYTES_MAX) {
        return reject(Problem::proof_too_large,
                      fmt::format("the proof would have {} bytes, but verifiers accept at most {}",
                                  file.size(), tlog::PROOF_BYTES_MAX));
    }
    return file;
}

Status Attestor::status(const chain::ChainView& view) const {
    Status out{.tree_size = tree_.ready_size(view),
               .cosignatures = cosignatures_,
               .mismatches = mismatches_};
    if (const auto current = newest()) {
        out.checkpoint_size = current->checkpoint.tree.size;
        out.checkpoint_age_s = (clock_.monotonic_ns() - current->received_ns) / NS_PER_SECOND;
    }
    return out;
}

}  // namespace otento::attestor
