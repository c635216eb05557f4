// The error type of the wallet's services.
#pragma once

#include <common/base/result.hpp>
#include <wallet/payments/error_codes.hpp>
#include <wallet/sql/database.hpp>

#include <string>

namespace otento::payments {

/// The reason why an operation failed or was rejected.
struct Error {
    /// The error code. It is stable across releases, so programs can branch on it.
    ErrorCode code;
    std::string text{};  ///< The message for the user, which may change between releases.

    Error(const ErrorCode& error_code, std::string message)
        : code(error_code), text(std::move(message)) {}
    /// Wraps a database failure as a DATABASE_ERROR. The conversion is implicit so that the TRY
    /// macro can propagate such failures.
    Error(sql::Failure failure) : code(DATABASE_ERROR), text(std::move(failure.text)) {}
};

/// The result of a wallet operation: a value or an Error.
template <typename T>
using Outcome = Result<T, Error>;

/// Converts an error of the node client into CHAIN_UNAVAILABLE.
template <typename T>
[[nodiscard]] Outcome<T> from_node(Result<T, std::string> result) {
    if (!result) {
        return Err(Error(CHAIN_UNAVAILABLE, std::move(result).error()));
    }
    return *std::move(result);
}

}  // namespace otento::payments
