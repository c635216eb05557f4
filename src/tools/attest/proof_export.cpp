#include <tools/attest/proof_export.hpp>

#include <common/jsonrpc/writer.hpp>
#include <common/tlog/proof.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/proof/error_codes.hpp>
#include <tools/proof/evidence.hpp>

#include <fmt/core.h>

namespace otento::attest {
namespace {

std::string evidence_request(const ProofSubject& subject, std::optional<uint64_t> block) {
    jsonrpc::Writer out;
    out.begin_object().key("evidenceOnly").boolean(true);
    if (subject.transaction) {
        return out.key("transaction").data(*subject.transaction).end_object().take();
    }
    out.key("account").data(subject.account);
    if (subject.token) {
        out.key("token").data(*subject.token).key("mappingSlot").number(subject.mapping_slot);
    }
    if (block) {
        out.key("block").number(*block);
    }
    return out.end_object().take();
}

/// Makes one attempt. Keeps the evidence in `evidence`, so that its block stays the same.
ToolResult<std::string> try_export(NodeClient& node, const ProofSubject& subject,
                                   const CheckpointReader& read_checkpoint, std::string& evidence) {
    TRY(const auto note, read_checkpoint());
    const auto checkpoint = note ? checkpoint_in(*note) : std::nullopt;
    if (!note || !checkpoint || checkpoint->tree.size == 0) {
        return tool_failure(ATTEST_CHECKPOINT_MISSING,
                            "no checkpoint is available: check that 'otento archive --attest' runs "
                            "for this node, or name an archive with --checkpoint");
    }
    const uint64_t size = checkpoint->tree.size;
    if (evidence.empty()) {
        auto fetched = node.evidence(evidence_request(subject, subject.block.value_or(size - 1)));
        if (!fetched && !subject.block && node.rejection() == "HISTORY_TOO_OLD") {
            fetched = node.evidence(evidence_request(subject, std::nullopt));
        }
        TRY(evidence, std::move(fetched));
    }
    const auto facts = proof::derive_facts(evidence);
    if (!facts) {
        return tool_failure(proof::PROOF_INVALID, fmt::format("{} sent invalid evidence: {}",
                                                              node.endpoint(), facts.error()));
    }
    if (facts->block_number >= size) {
        return Err(ToolError{
            .code = ATTEST_NOT_YET,
            .text = fmt::format("block {} is not attested yet: the newest checkpoint ends at block "
                                "{}; try again later",
                                facts->block_number, size - 1),
            .temporary = true});
    }
    TRY(tlog::Path path, node.inclusion(facts->block_number, size));
    if (!tlog::verify_inclusion(tlog::leaf_hash(facts->block_hash), facts->block_number, path,
                                checkpoint->tree)) {
        return tool_failure(ATTEST_HISTORY_REWRITTEN,
                            fmt::format("the blocks of {} are not those that the checkpoint "
                                        "commits to",
                                        node.endpoint()));
    }
    return tlog::format_proof({.extra = to_bytes(bytes_of(evidence)),
                               .index = facts->block_number,
                               .path = std::move(path),
                               .note = *note});
}

}  // namespace

ToolResult<std::string> export_proof(NodeClient& node, const ProofSubject& subject,
                                     const CheckpointReader& read_checkpoint,
                                     const std::function<bool()>& wait) {
    std::string evidence;
    for (;;) {
        auto file = try_export(node, subject, read_checkpoint, evidence);
        // A node that cannot be reached has not rejected the request, and is not waited for.
        const bool later = !file && file.error().temporary &&
                           (file.error().code == ATTEST_NOT_YET || !node.rejection().empty());
        if (!later || !wait()) {
            return file;
        }
    }
}

}  // namespace otento::attest
