#include <server/lifecycle/attestation.hpp>

#include <common/sources/source_check.hpp>
#include <server/backend/error_codes.hpp>

namespace otento::lifecycle {

std::string cosigning_obstacle(const runtime::LedgerHost& ledger, const GenerationWatch& generation,
                               std::string exclusion) {
    sources::Source self{.name = "this node"};
    if (const auto status = ledger.status(); status->state == consensus::LedgerState::halted) {
        self.unready_code = backend::HALTED.name;
        self.unready_reason = "it has halted: " + status->reason;
    } else if (generation.is_superseded()) {
        self.unready_code = backend::SUPERSEDED.name;
        self.unready_reason = SUPERSEDED_MESSAGE;
    } else if (!exclusion.empty()) {
        self.unready_code = backend::NOT_A_MEMBER.name;
        self.unready_reason = std::move(exclusion);
    }
    const bool excluded = sources::check_source(self, {}).verdict == sources::Verdict::excluded;
    return excluded ? self.unready_reason : "";
}

sync::HeadCosignature cosign_head(attestor::Attestor& member, const chain::ChainView& view,
                                  const sync::GetCosignature& request) {
    const auto cosigned = member.cosign(view, request.size, request.origin);
    if (!cosigned) {
        return {.rejection = attestor::text_of(cosigned.error())};
    }
    const auto proven = member.tree().prove_inclusion(view, request.size - 1, request.size);
    if (!proven) {
        return {.rejection = attestor::text_of(proven.error())};
    }
    const tlog::Note note{tlog::format_checkpoint(cosigned->checkpoint), {cosigned->cosignature}};
    return {.note = tlog::format_note(note), .path = proven->path};
}

}  // namespace otento::lifecycle
