// A complete state as a stream of RLP records in trie order, which a snapshot stores
// (docs/reference/archive-format.md):
//     [0, keccak(address), nonce, balance, storage root, code hash, storage epoch]
//     [1, keccak(slot), value]   a slot of the preceding account
//     [2, code]                  comes before the first account that has this code
#pragma once

#include <ledger/database/key_value_store.hpp>
#include <ledger/state/state_reader.hpp>

#include <memory>
#include <string>

namespace otento::state {

/// A position in the stream.
struct StreamCursor {
    Hash account;  ///< The lowest hashed address that has not been read completely.
    /// If set, the record of `account` has been read, and its slots continue at this hashed key.
    std::optional<Hash> slot{};
};

struct StreamPage {
    Bytes records;
    std::optional<StreamCursor> next;  ///< Empty at the end of the state.
};

/// Returns the records from `from` on. It stops after about `keys_max` keys or one megabyte.
[[nodiscard]] Result<StreamPage, ReadFault> read_stream(const StateReader& reader,
                                                        const StreamCursor& from, size_t keys_max);

/// Checks a stream of untrusted records against a state root, and optionally stores the state. It
/// is not thread-safe, and must not be used after an error.
class StreamLoader {
  public:
    /// Creates a loader for the state after block `number`.
    /// @param store  An empty store whose first columns are those of Store, or null to only check.
    StreamLoader(uint64_t number, database::KeyValueStore* store);
    StreamLoader(const StreamLoader&) = delete;
    StreamLoader& operator=(const StreamLoader&) = delete;
    ~StreamLoader();

    /// Consumes the next whole records of the stream.
    [[nodiscard]] Result<void, std::string> add(BytesView records);
    /// Fails unless the records make the state root `root`. Otherwise that state becomes the head
    /// of the store, without any history.
    [[nodiscard]] Result<void, std::string> finish(const Hash& root);

  private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace otento::state
