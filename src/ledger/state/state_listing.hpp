// Lists the accounts and storage slots of a state in the order of their hashed keys, which is the
// order of the state trie.
#pragma once

#include <ledger/state/state_reader.hpp>

#include <vector>

namespace otento::state {

struct ListedAccount {
    Hash key_hash;                   ///< keccak(address)
    std::optional<Address> address;  ///< Empty if the store has only the hash.
    Account account;
    uint64_t storage_epoch = 0;  ///< See AccountRecord. It is 0 for a state that is not stored.
};

struct ListedSlot {
    Hash key_hash;            ///< keccak(key)
    std::optional<Hash> key;  ///< Empty if the store has only the hash.
    Hash value;               ///< Never zero.
};

/// A part of a listing. It can have fewer items than requested, or none, although more follow,
/// because keys that exist only in other blocks count toward its size.
template <typename Item>
struct ListingPage {
    std::vector<Item> items = {};
    std::optional<Hash> next = {};  ///< Where the listing continues; empty at its end.
};

/// Reads one state page by page, in bounded memory. It is not thread-safe.
class StateListing {
  public:
    /// The most memory that a listing keeps between calls.
    static constexpr size_t RETAINED_BYTES_MAX = size_t{16} << 20;

    StateListing() = default;
    StateListing(const StateListing&) = delete;
    StateListing& operator=(const StateListing&) = delete;
    virtual ~StateListing() = default;

    /// Allows the listing to leave out addresses and slot keys, which are slow to look up.
    virtual void skip_preimages() {}

    /// Returns up to `count` accounts whose hashed address is at least `from`.
    [[nodiscard]] virtual Result<ListingPage<ListedAccount>, ReadFault> accounts(const Hash& from,
                                                                                 size_t count) = 0;
    /// Returns up to `count` slots whose hashed key is at least `from`, of the account with the
    /// hashed address `account_hash`.
    [[nodiscard]] virtual Result<ListingPage<ListedSlot>, ReadFault> slots(const Hash& account_hash,
                                                                           const Hash& from,
                                                                           size_t count) = 0;
};

/// A view of a complete state, as opposed to an overlay, whose content can therefore be listed.
class ListableView : public StateView {
  public:
    /// Returns a new listing, which must not outlive this view.
    [[nodiscard]] virtual std::unique_ptr<StateListing> list() const = 0;
};

/// Returns a listing of the state of `reader`, which must not outlive the reader and its copies.
[[nodiscard]] Result<std::unique_ptr<StateListing>, ReadFault> list_state(
    const StateReader& reader);

}  // namespace otento::state
