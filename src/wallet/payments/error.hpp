// The error type of the wallet's services.
#pragma once

#include <common/base/result.hpp>
#include <wallet/payments/error_codes.hpp>
#include <wallet/sql/database.hpp>

#include <string>

namespace otento::payments {

/// The reason why an operation failed or was rejected.
struct Error {
    ErrorCode code;      ///< The stable code on which programs branch.
    std::string text{};  ///< The message for the user, which may change between releases.

    Error(const ErrorCode& error_code, std::string message)
        : code(error_code), text(std::move(message)) {}
    /// Converts implicitly, so that TRY can propagate a database error.
    Error(sql::Failure failure) : code(DATABASE_ERROR), text(std::move(failure.text)) {}
};

/// The result of a wallet operation: a value or an Error.
template <typename T>
using Outcome = Result<T, Error>;

}  // namespace otento::payments
