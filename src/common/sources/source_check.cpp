#include <common/sources/source_check.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

namespace otento::sources {
namespace {

/// Returns what the source has instead of `own`, or an empty string if nothing differs.
std::string difference(const LedgerIdentity& source, const LedgerIdentity& own) {
    if (source.genesis && own.genesis && source.genesis != own.genesis) {
        return fmt::format("another genesis block ({} instead of {})", to_hex0x(*source.genesis),
                           to_hex0x(*own.genesis));
    }
    if (!source.genesis_fields.empty() && !own.genesis_fields.empty() &&
        source.genesis_fields != own.genesis_fields) {
        return "another genesis block";
    }
    if (source.chain_id != 0 && own.chain_id != 0 && source.chain_id != own.chain_id) {
        return fmt::format("the chain ID {} instead of {}", source.chain_id, own.chain_id);
    }
    return {};
}

Verdict verdict_of(std::string_view unready_code) {
    if (unready_code == "NOT_A_MEMBER" || unready_code == "HALTED" ||
        unready_code == "SUPERSEDED") {
        return Verdict::excluded;
    }
    return unready_code == "CHAIN_DIVERGED" ? Verdict::diverged : Verdict::lagging;
}

}  // namespace

SourceCheck check_source(const Source& source, const LedgerIdentity& own) {
    if (const std::string other = difference(source.ledger, own); !other.empty()) {
        return {Verdict::foreign,
                fmt::format("{} belongs to another ledger: it has {}", source.name, other)};
    }
    if (source.unready_code.empty()) {
        return {};
    }
    return {verdict_of(source.unready_code),
            fmt::format("{} is not ready ({})", source.name, source.unready_reason)};
}

}  // namespace otento::sources
