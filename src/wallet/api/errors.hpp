// Maps error codes to HTTP statuses and formats error responses.
#pragma once

#include <common/net/http.hpp>
#include <wallet/messages/error.hpp>

#include <span>

namespace otento::api {

/// An error code and the HTTP status with which it is returned.
struct ErrorStatus {
    ErrorCode code;
    unsigned status = 0;
};
/// Returns every error code of the API with its HTTP status.
[[nodiscard]] std::span<const ErrorStatus> error_statuses() noexcept;

/// Returns the response for an error: a JSON object with the message in `error` and the stable code
/// in `code`.
[[nodiscard]] net::HttpResponse error_response(const Error& error, Language language = {});

}  // namespace otento::api
