// The descriptions of ChainError values.
#include <ledger/chain/chain.hpp>

namespace otento::chain {

std::string_view to_string(ChainError error) noexcept {
    switch (error) {
        case ChainError::genesis_mismatch:
            return "genesis mismatch";
        case ChainError::no_genesis:
            return "no genesis block";
        case ChainError::bad_genesis:
            return "invalid genesis file";
        case ChainError::storage:
            return "storage failed";
        case ChainError::corrupt:
            return "corrupt chain data";
        case ChainError::wrong_parent:
            return "cannot add the block to the chain: its parent is not the chain's head block";
        case ChainError::fork_dropped:
            return "outdated genesis file";
        case ChainError::in_use:
            return "the chain database is in use by another process";
    }
    return "chain error";
}

}  // namespace otento::chain
