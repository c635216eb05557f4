// Turns errors of the stores into chain failures. A node replaces a corrupt database, so a read
// that failed for another reason, such as a lack of file descriptors, must not count as corruption.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/chain/stored_view.hpp>

#include <optional>
#include <string>
#include <utility>

namespace otento::chain {

[[nodiscard]] inline Err<ChainFailure> failure(ChainError error, std::string detail) {
    return Err(ChainFailure{.error = error, .detail = std::move(detail)});
}

[[nodiscard]] inline Err<ChainFailure> failure(const database::StoreError& error) {
    const bool corrupt = error.code == database::StoreError::corrupt;
    const bool locked = error.code == database::StoreError::locked;
    const ChainError other = locked ? ChainError::in_use : ChainError::storage;
    return failure(corrupt ? ChainError::corrupt : other, error.text);
}

[[nodiscard]] inline Err<ChainFailure> failure(state::StoreError error) {
    const bool corrupt = error == state::StoreError::corrupt;
    return failure(corrupt ? ChainError::corrupt : ChainError::storage,
                   "state: " + std::string(state::to_string(error)));
}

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
