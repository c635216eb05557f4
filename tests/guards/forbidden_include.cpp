// evm may not see a trie.
#include <ledger/trie/mpt.hpp>
