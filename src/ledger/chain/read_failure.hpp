// Turns errors of the BlockStore into chain failures. A node replaces a corrupt database, so a read
// that failed for another reason, such as a lack of file descriptors, must not count as corruption.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/chain/stored_view.hpp>

#include <optional>
#include <string>
#include <utility>

namespace otento::chain {

/// Returns the failure for a database read that failed. Its code is `corrupt` if the database has
/// reported damaged data, and `storage` otherwise.
[[nodiscard]] inline Err<ChainFailure> read_failure(const ViewSource& source, std::string text) {
    const ChainError error = *source.damage_reported ? ChainError::corrupt : ChainError::storage;
    return Err(ChainFailure{.error = error, .detail = std::move(text)});
}

/// Converts a failed database read to a ChainFailure. If the read succeeded, returns the record, or
/// an empty optional if the record does not exist.
template <typename T>
[[nodiscard]] Result<std::optional<T>, ChainFailure> checked_read(const ViewSource& source,
                                                                  BlockStore::ReadResult<T> read) {
    if (!read) {
        return read_failure(source, std::move(read).error());
    }
    return *std::move(read);
}

}  // namespace otento::chain
