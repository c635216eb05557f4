#include <server/lifecycle/attestation.hpp>

namespace otento::lifecycle {

std::string cosigning_obstacle(const runtime::LedgerHost& ledger, const GenerationWatch& generation,
                               std::string exclusion) {
    if (const auto status = ledger.status(); status->state == consensus::LedgerState::halted) {
        return "it has halted: " + status->reason;
    }
    if (generation.is_superseded()) {
        return std::string(SUPERSEDED_MESSAGE);
    }
    return exclusion;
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
