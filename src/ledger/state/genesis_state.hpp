// Builds the state from the accounts of a genesis file. Empty accounts are kept, as in geth and
// GoQuorum. There can be millions of accounts, so they are written in batches.
#pragma once

#include <ledger/state/base_state.hpp>
#include <ledger/state/store.hpp>
#include <ledger/state/trie_store.hpp>

namespace otento::state {

/// Returns the state root of the accounts in `genesis`.
[[nodiscard]] Hash genesis_root(const types::Genesis& genesis);

/// The caches that are filled with as much of the genesis state as fits while it is written.
struct GenesisCaches {
    BaseState& base;
    TrieStore& tries;
    size_t trie_bytes = 0;
};

/// Writes the genesis accounts to a store that has no head block yet, in several commits, and
/// returns the state root. It first deletes anything left by an interrupted attempt.
[[nodiscard]] Result<Hash, StoreError> write_genesis_state(database::KeyValueStore& kv,
                                                           Columns columns, GenesisCaches caches,
                                                           const types::Genesis& genesis);

}  // namespace otento::state
