// The error type of the wallet's services.
#pragma once

#include <common/base/result.hpp>
#include <wallet/messages/error_codes.hpp>
#include <wallet/messages/ids.hpp>

namespace otento::inline messages {

/// The reason why an operation failed or was rejected.
struct Error {
    /// The error code. It is stable across releases, so programs can branch on it.
    ErrorCode code;
    Message text;  ///< The message for the user, which may change between releases.

    Error(const ErrorCode& error_code, Message message)
        : code(error_code), text(std::move(message)) {}
};

/// The result of a wallet operation: a value or an Error.
template <typename T>
using Outcome = Result<T, Error>;

/// Returns the result of a failed operation.
[[nodiscard]] inline Err<Error> fail(const ErrorCode& code, Message message) {
    return Err(Error(code, std::move(message)));
}

/// Gives a code to the error of a function that reports only a message.
template <typename T, typename Text>
[[nodiscard]] Outcome<T> with_code(const ErrorCode& code, Result<T, Text> result) {
    if (!result) {
        return fail(code, std::move(result).error());
    }
    return *std::move(result);
}

}  // namespace otento::inline messages
