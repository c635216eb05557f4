#include <common/tlog/proof.hpp>

#include <common/base/base64.hpp>
#include <common/tlog/lines.hpp>
#include <common/tlog/note.hpp>

namespace otento::tlog {
namespace {

constexpr std::string_view PROOF_FIRST_LINE = "c2sp.org/tlog-proof@v1";
constexpr std::string_view EXTRA_PREFIX = "extra ";
constexpr std::string_view INDEX_PREFIX = "index ";
/// The height of a tree of TREE_SIZE_MAX entries.
constexpr size_t INCLUSION_HASHES_MAX = 63;

/// Removes the lines of the inclusion proof, and the empty line after them, from `text`.
Result<Path, Error> take_path(std::string_view& text) {
    Path path;
    while (const auto line = take_line(text)) {
        if (line->empty()) {
            return path;
        }
        const auto hash = parse_hash(*line);
        if (!hash || path.size() == INCLUSION_HASHES_MAX) {
            return malformed("the proof's inclusion path has an invalid hash or is too long");
        }
        path.push_back(*hash);
    }
    return malformed("the proof ends before its checkpoint");
}

}  // namespace

std::string format_proof(const Proof& proof) {
    std::string out = std::string(PROOF_FIRST_LINE) + '\n';
    if (proof.extra) {
        out.append(EXTRA_PREFIX).append(to_base64(*proof.extra)).push_back('\n');
    }
    out.append(INDEX_PREFIX).append(std::to_string(proof.index)).push_back('\n');
    for (const Hash& hash : proof.path) {
        out.append(to_base64(hash)).push_back('\n');
    }
    out.push_back('\n');
    out.append(proof.note);
    return out;
}

Result<Proof, Error> parse_proof(std::string_view text) {
    if (text.size() > PROOF_BYTES_MAX) {
        return malformed("the proof exceeds the limit of " + std::to_string(PROOF_BYTES_MAX) +
                         " bytes");
    }
    if (take_line(text) != PROOF_FIRST_LINE) {
        return malformed("the first line is not " + std::string(PROOF_FIRST_LINE) +
                         ", so the file is not a proof or its line endings were changed");
    }
    Proof proof;
    std::string_view line = take_line(text).value_or("");
    if (line.starts_with(EXTRA_PREFIX)) {
        proof.extra = from_base64(line.substr(EXTRA_PREFIX.size()));
        if (!proof.extra) {
            return malformed("the proof's extra line is not base64");
        }
        line = take_line(text).value_or("");
    }
    const auto index = line.starts_with(INDEX_PREFIX)
                           ? parse_decimal(line.substr(INDEX_PREFIX.size()))
                           : std::nullopt;
    if (!index) {
        return malformed("the proof has no valid index line");
    }
    proof.index = *index;
    TRY(proof.path, take_path(text));
    TRY_VOID(parse_note(text));
    proof.note = text;
    return proof;
}

Result<VerifiedCheckpoint, Error> verify_proof(const Policy& policy, const Proof& proof,
                                               BytesView entry) {
    TRY(VerifiedCheckpoint verified, verify_checkpoint(policy, proof.note));
    if (!verify_inclusion(leaf_hash(entry), proof.index, proof.path, verified.checkpoint.tree)) {
        return Err(Error{Failure::not_included,
                         "the checkpoint's tree does not have this entry at "
                         "index " +
                             std::to_string(proof.index)});
    }
    return verified;
}

}  // namespace otento::tlog
