#include <tools/attest/publisher.hpp>

#include <common/base/printable.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/attest/setup.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <numeric>

namespace otento::attest {
namespace {

/// How often a step repeats a request or an attempt that collided with another publisher's.
constexpr int COLLISION_TRIES_MAX = 4;

void record_outcome(CosignerStatus& status, std::optional<ToolError> error) {
    status.asked = true;
    status.conflict = error && (status.conflict || is_conflict(error->code));
    status.error = std::move(error);
}

/// Returns the first error among `cosigners` that reports another history, or else `otherwise`.
ToolError conflict_or(const std::vector<CosignerStatus>& cosigners, ToolError otherwise) {
    for (const CosignerStatus& cosigner : cosigners) {
        if (cosigner.error && is_conflict(cosigner.error->code)) {
            return *cosigner.error;
        }
    }
    return otherwise;
}

/// Returns the member's cosignature on `checkpoint`.
ToolResult<tlog::Signature> request_cosignature(NodeClient& node,
                                                const tlog::Checkpoint& checkpoint) {
    auto cosigned = node.cosign(checkpoint.origin, checkpoint.tree.size);
    if (!cosigned && node.rejection() == "COSIGNING_REFUSED") {
        if (const auto block = node.halted_at(); block && *block < checkpoint.tree.size) {
            return tool_failure(ATTEST_MEMBER_CONFLICT,
                                fmt::format("the member {} has halted at block {} of the archive",
                                            node.endpoint(), *block));
        }
    }
    TRY(MemberCosignature response, std::move(cosigned));
    if (response.checkpoint != checkpoint) {
        return tool_failure(
            ATTEST_MEMBER_CONFLICT,
            fmt::format("the member {} has other blocks than the archive", node.endpoint()));
    }
    return std::move(response.signature);
}

}  // namespace

Publisher::Publisher(archive::ObjectStore& store, std::vector<NodeClient> nodes, const Clock& clock,
                     PublisherOptions options)
    : store_(store),
      nodes_(std::move(nodes)),
      clock_(clock),
      options_(std::move(options)),
      tree_(store) {
    for (const NodeClient& node : nodes_) {
        status_.members.push_back({.name = node.endpoint()});
    }
    for (const tlog::Witness& witness : options_.policy.witnesses) {
        if (!witness.is_member && !witness.url.empty()) {
            witnesses_.push_back(witness);
            status_.witnesses.push_back({.name = witness.name});
        }
    }
    witness_sizes_.resize(witnesses_.size());
}

const PublisherStatus& Publisher::step() {
    auto done = read_archive();
    if (done || is_conflict(done.error().code) || done.error().code == archive::ARCHIVE_DAMAGED) {
        status_.archive_conflict = !done;
    }
    const auto failed = [](const CosignerStatus& one) { return one.error.has_value(); };
    const bool due = tree_.size() != published_size_ || status_.error ||
                     std::ranges::any_of(status_.members, failed) ||
                     std::ranges::any_of(status_.witnesses, failed) ||
                     clock_.monotonic_ns() - published_ns_ >= options_.refresh_ms * NS_PER_MS;
    if (done && due) {
        done = publish();
        for (int tries = 1; !done && overtaken_ && tries < COLLISION_TRIES_MAX; ++tries) {
            done = publish();
        }
    }
    status_.error = done ? std::nullopt : std::optional(done.error());
    status_.archived_size = tree_.size();
    if (newest_) {
        status_.attested_size = newest_->checkpoint.tree.size;
        status_.attested_time_s =
            std::max(status_.attested_time_s, newest_->time_s.value_or(uint64_t{0}));
    }
    if (newest_ && options_.deliver) {
        deliver(newest_->note);
    }
    return status_;
}

ToolResult<void> Publisher::read_archive() {
    // The checkpoint is read first, because another publisher may replace it with a larger one.
    TRY(const auto note, read_archive_checkpoint(store_));
    TRY_VOID(tree_.update(options_.stop));
    if (tree_.size() == 0) {
        return tool_failure(archive::ARCHIVE_NOT_FOUND, "the archive has no blocks yet");
    }
    TRY_VOID(check_log_genesis(options_.key, tree_.genesis()));
    const auto stored = note ? signed_by(options_.key.verifier(), *note) : std::nullopt;
    if (!stored) {
        return {};
    }
    if (stored->tree.size > tree_.size()) {
        return tool_failure(
            ATTEST_HISTORY_TRUNCATED,
            fmt::format("the archive {} has {} blocks, but its checkpoint covers {}", store_.name(),
                        tree_.size(), stored->tree.size));
    }
    TRY(const Hash root, tree_.root(stored->tree.size));
    if (root != stored->tree.root) {
        return tool_failure(
            ATTEST_HISTORY_REWRITTEN,
            fmt::format("the blocks of the archive {} do not match its checkpoint", store_.name()));
    }
    if (!newest_ || newest_->checkpoint.tree.size <= stored->tree.size) {
        // A checkpoint that was published under an earlier policy may not satisfy this one.
        if (auto accepted = proof::accept_checkpoint(options_.policy, *note, now_s());
            accepted && proof::check_not_future(*accepted, now_s())) {
            newest_ = *std::move(accepted);
        }
    }
    return {};
}

ToolResult<void> Publisher::publish() {
    overtaken_ = false;
    const uint64_t size = tree_.size();
    TRY(const Hash root, tree_.root(size));
    const tlog::Checkpoint checkpoint{.origin = options_.key.verifier().name,
                                      .tree = {.size = size, .root = root}};
    tlog::Note note{.text = tlog::format_checkpoint(checkpoint), .signatures = {}};
    TRY_VOID(collect_members(checkpoint, note));
    // The log signs only now, because a witness that has seen this tree accepts no other branch.
    const tlog::Note submitted{.text = note.text,
                               .signatures = {tlog::sign_checkpoint(options_.key, checkpoint)}};
    note.signatures.insert(note.signatures.begin(), submitted.signatures.front());
    TRY_VOID(collect_witnesses(size, submitted, note));
    auto accepted = proof::accept_checkpoint(options_.policy, tlog::format_note(note), now_s());
    if (!accepted) {
        ToolError error{.code = ATTEST_WITNESS_UNAVAILABLE,
                        .text = "too few witnesses have cosigned the checkpoint"};
        const auto failed = std::ranges::find_if(
            status_.witnesses, [](const CosignerStatus& one) { return one.error.has_value(); });
        if (failed != status_.witnesses.end()) {
            error = failed->error.value_or(error);
        }
        return Err(conflict_or(status_.witnesses, std::move(error)));
    }
    TRY_VOID(proof::check_not_future(*accepted, now_s()));
    return store(*std::move(accepted));
}

ToolResult<void> Publisher::collect_members(const tlog::Checkpoint& checkpoint, tlog::Note& note) {
    std::vector<std::optional<tlog::Signature>> signatures(nodes_.size());
    options_.for_each(nodes_.size(), [&](size_t i) {
        const uint64_t started_ns = clock_.monotonic_ns();
        auto signature = request_cosignature(nodes_[i], checkpoint);
        status_.members[i].duration_ms = (clock_.monotonic_ns() - started_ns) / NS_PER_MS;
        record_outcome(status_.members[i],
                       signature ? std::nullopt : std::optional(signature.error()));
        if (signature) {
            signatures[i] = *std::move(signature);
        }
    });
    size_t conflicts = 0;
    for (size_t i = 0; i < nodes_.size(); ++i) {
        conflicts += status_.members[i].conflict ? 1U : 0U;
        const auto& signature = signatures[i];
        if (!signature) {
            continue;
        }
        // A line that imitates a key of the policy would invalidate the whole checkpoint. Two
        // endpoints may also lead to the same member.
        const auto same_key = [&signature](const tlog::Signature& other) {
            return other.name == signature->name && other.key_id == signature->key_id;
        };
        if (tlog::find_cosigners(options_.policy,
                                 {.text = note.text, .signatures = {*signature}}) &&
            std::ranges::none_of(note.signatures, same_key)) {
            note.signatures.push_back(*signature);
        }
    }
    const auto pinned = tlog::find_cosigners(options_.policy, note);
    if (tlog::requires_members(options_.policy)
            ? pinned && tlog::member_threshold_met(options_.policy, *pinned)
            : note.signatures.size() > conflicts) {
        return {};
    }
    return Err(conflict_or(
        status_.members,
        {.code = ATTEST_TOO_FEW_MEMBERS,
         .text = fmt::format("too few members have cosigned the checkpoint: {} of the {} nodes in "
                             "--from did, and the policy names {} of those",
                             note.signatures.size(), nodes_.size(), pinned ? pinned->size() : 0),
         .temporary = true}));
}

ToolResult<void> Publisher::collect_witnesses(uint64_t size, const tlog::Note& submitted,
                                              tlog::Note& note) {
    std::vector<size_t> pending(witnesses_.size());
    std::iota(pending.begin(), pending.end(), size_t{0});
    for (int tries = 0; tries < COLLISION_TRIES_MAX && !pending.empty(); ++tries) {
        std::vector<std::string> bodies;
        for (const size_t index : pending) {
            TRY(const tlog::Path path, tree_.prove_consistency(witness_sizes_[index], size));
            bodies.push_back(format_submission(witness_sizes_[index], path, submitted));
        }
        std::vector<WitnessResponse> responses(pending.size(), net::HttpClientResponse{});
        options_.for_each(pending.size(), [&](size_t i) {
            const uint64_t started_ns = clock_.monotonic_ns();
            responses[i] = options_.post(submission_url(witnesses_[pending[i]]), bodies[i]);
            status_.witnesses[pending[i]].duration_ms =
                (clock_.monotonic_ns() - started_ns) / NS_PER_MS;
        });
        std::vector<size_t> again;
        for (size_t i = 0; i < pending.size(); ++i) {
            const size_t index = pending[i];
            auto reply = read_witness_response(witnesses_[index], note.text, responses[i]);
            if (!reply) {
                record_outcome(status_.witnesses[index], reply.error());
            } else if (auto* const signature = std::get_if<tlog::Signature>(&*reply)) {
                record_outcome(status_.witnesses[index], std::nullopt);
                witness_sizes_[index] = size;
                note.signatures.push_back(std::move(*signature));
            } else {
                TRY(const bool resubmit,
                    correct_witness_size(index, std::get<uint64_t>(*reply), size));
                if (resubmit) {
                    again.push_back(index);
                }
            }
        }
        pending = std::move(again);
    }
    for (const size_t index : pending) {
        record_outcome(status_.witnesses[index],
                       ToolError{.code = ATTEST_WITNESS_UNAVAILABLE,
                                 .text = fmt::format("the witness {} keeps reporting another size",
                                                     printable(witnesses_[index].name))});
    }
    return {};
}

ToolResult<bool> Publisher::correct_witness_size(size_t index, uint64_t known, uint64_t size) {
    if (known > tree_.size()) {
        TRY_VOID(tree_.update(options_.stop));  // Another publisher may have seen newer blocks.
    }
    // A witness that rejects its own size has the same number of blocks and another root.
    if (known > tree_.size() || (known == size && witness_sizes_[index] == size)) {
        record_outcome(
            status_.witnesses[index],
            ToolError{.code = ATTEST_WITNESS_CONFLICT,
                      .text = fmt::format("the witness {} has cosigned a history of {} blocks that "
                                          "the archive does not contain; after a restore to an "
                                          "earlier block, create a log key with a higher "
                                          "--generation",
                                          printable(witnesses_[index].name), known)});
        return false;
    }
    witness_sizes_[index] = known;
    overtaken_ = overtaken_ || known > size;
    return known <= size;
}

ToolResult<void> Publisher::store(proof::Attestation attestation) {
    const uint64_t size = attestation.checkpoint.tree.size;
    const BytesView content = bytes_of(attestation.note);
    if (size != published_size_) {
        TRY_VOID(store_.create(fmt::format("{}/{}", CHECKPOINTS_FOLDER, size), content));
    }
    // Another publisher may have stored a larger checkpoint while this one waited for a witness.
    TRY(const auto note, read_archive_checkpoint(store_));
    const auto stored = note ? signed_by(options_.key.verifier(), *note) : std::nullopt;
    if (!stored || stored->tree.size <= size) {
        TRY_VOID(store_.replace(CHECKPOINT_FILE, content));
    }
    published_size_ = size;
    published_ns_ = clock_.monotonic_ns();
    status_.attested_time_s = attestation.time_s.value_or(now_s());
    newest_ = std::move(attestation);
    return {};
}

void Publisher::deliver(const std::string& note) {
    options_.for_each(nodes_.size(), [&](size_t i) {
        CosignerStatus& member = status_.members[i];
        const auto delivered = nodes_[i].publish(note);
        member.delivery_error = delivered ? std::nullopt : std::optional(delivered.error());
    });
}

}  // namespace otento::attest
