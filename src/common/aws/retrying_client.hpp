// Signs and sends requests to an AWS service, and retries them after temporary errors.
#pragma once

#include <common/aws/credentials.hpp>
#include <common/aws/http.hpp>
#include <common/base/clock.hpp>
#include <common/base/random.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::aws {

struct RetryOptions {
    std::string region = "us-east-1";
    std::string service{};  ///< The service's name in signatures, such as "s3" or "ecs".
    uint32_t tries = 6;
    /// Sleeps for `ms` milliseconds before a retry, and returns false to stop retrying. If it is
    /// empty, each request is attempted only once.
    std::function<bool(uint32_t ms)> pause = {};
};

struct Failure {
    std::string text{};      ///< Error message for the operator, with the cause and any remedy.
    bool temporary = false;  ///< True if the same request may succeed later.
    /// The service's error code, such as "ThrottlingException". Empty if it sent none.
    std::string code{};
};

/// Describes why one attempt at a request failed, and whether to retry it.
struct AttemptError {
    std::string text{};
    /// True if the failed request may succeed when it is sent again.
    bool retry = false;
    /// True if a retry may succeed after reloading the credentials.
    bool credentials_expired = false;
    std::string code{};
};

/// Sends signed requests to one AWS service and retries them with backoff. Not thread-safe.
class RetryingClient {
  public:
    /// Creates a client. `credentials`, `http` and `clock` must outlive it.
    RetryingClient(RetryOptions options, CredentialSource& credentials, Http& http,
                   const Clock& clock);

    /// Examines a response. Returns an error if the attempt failed, or nothing if the response
    /// should be returned to the caller.
    using ResponseCheck = std::function<std::optional<AttemptError>(const Response&)>;
    /// Sends `request` and returns the first response that `check_response` accepts. Fails after a
    /// permanent error, or when the attempts are used up.
    [[nodiscard]] Result<Response, Failure> exchange(const Request& request,
                                                     size_t response_bytes_max,
                                                     const ResponseCheck& check_response);

  private:
    [[nodiscard]] Result<Response, AttemptError> attempt(Request request, size_t response_bytes_max,
                                                         const ResponseCheck& check_response);

    const RetryOptions options_;
    CredentialSource& credentials_;
    Http& http_;
    const Clock& clock_;
    Random random_;
};

/// Returns true if the HTTP status or the AWS error code indicates a temporary error, such as
/// throttling.
[[nodiscard]] bool is_temporary(long status, std::string_view code) noexcept;

}  // namespace otento::aws
