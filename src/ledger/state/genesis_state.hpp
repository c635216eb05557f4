// The accounts of a genesis document as a state. Empty ones are kept, as geth and GoQuorum keep
// them. There may be millions, so that they go into the store some at a time.
#pragma once

#include <ledger/state/base_state.hpp>
#include <ledger/state/store.hpp>
#include <ledger/state/trie_store.hpp>

namespace otento::state {

/// Root of the accounts' state.
[[nodiscard]] Hash genesis_root(const types::Genesis& genesis);

/// What is written stays in memory as far as these hold it.
struct GenesisCaches {
    BaseState& base;
    TrieStore& tries;
    size_t trie_bytes = 0;
};

/// Writes the accounts into the columns of a store without a head, in commits of its own; what an
/// interrupted attempt has left there goes first.
/// @return  The state root.
[[nodiscard]] Result<Hash, StoreError> write_genesis_state(database::KeyValueStore& kv,
                                                           Columns columns, GenesisCaches caches,
                                                           const types::Genesis& genesis);

}  // namespace otento::state
