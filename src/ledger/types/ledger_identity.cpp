#include <ledger/types/ledger_identity.hpp>

#include <common/base/hex.hpp>

#include <fmt/core.h>

namespace otento::types {

std::string foreign_source_problem(std::string_view name, const LedgerIdentity& source,
                                   const LedgerIdentity& own) {
    if (source.genesis != own.genesis) {
        return fmt::format(
            "{} belongs to another ledger: it has another genesis block ({} instead of {})", name,
            to_hex0x(source.genesis), to_hex0x(own.genesis));
    }
    if (source.chain_id && own.chain_id && source.chain_id != own.chain_id) {
        return fmt::format("{} belongs to another ledger: it has the chain ID {} instead of {}",
                           name, *source.chain_id, *own.chain_id);
    }
    return {};
}

}  // namespace otento::types
