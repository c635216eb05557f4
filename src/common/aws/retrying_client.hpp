// Takes requests to a service: signs them, and tries again where that helps.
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
    std::string service{};  ///< By the name that signatures have for it: "s3", "ecs", …
    uint32_t tries = 6;
    /// Waits between tries; false ends them. Empty: there is but one try.
    std::function<bool(uint32_t ms)> pause = {};
};

struct Failure {
    std::string text{};      ///< A sentence for the operator: cause and way out.
    bool temporary = false;  ///< Later it may go well.
    std::string code{};      ///< By the service's own name: "ThrottlingException"; may be empty.
};

/// What is wrong with an answer.
struct AttemptError {
    std::string text{};
    bool retry = false;                ///< Another try may do better.
    bool credentials_expired = false;  ///< It may, with others.
    std::string code{};
};

/// One thread.
class RetryingClient {
  public:
    /// @param credentials, http, clock  Outlive this.
    RetryingClient(RetryOptions options, CredentialSource& credentials, Http& http,
                   const Clock& clock);

    /// Empty: the answer is for the caller.
    using ResponseCheck = std::function<std::optional<AttemptError>(const Response&)>;
    /// Until there is an answer that further tries would not change.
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

/// Whether a service says by status or code that it is only busy.
[[nodiscard]] bool is_temporary(long status, std::string_view code) noexcept;

}  // namespace otento::aws
