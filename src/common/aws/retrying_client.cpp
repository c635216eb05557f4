#include <common/aws/retrying_client.hpp>

#include <common/aws/signer.hpp>
#include <common/base/backoff.hpp>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr Backoff AWS_BACKOFF{.first_ms = 200, .max_ms = 10'000};

}  // namespace

bool is_temporary(long status, std::string_view code) noexcept {
    // The error codes that the AWS SDKs retry in standard mode, plus S3's own. Keep them sorted.
    constexpr std::string_view CODES[] = {"InternalError",
                                          "LimitExceededException",
                                          "OperationAborted",
                                          "PriorRequestNotComplete",
                                          "RequestLimitExceeded",
                                          "RequestThrottled",
                                          "RequestThrottledException",
                                          "RequestTimeout",
                                          "RequestTimeoutException",
                                          "ServiceUnavailable",
                                          "SlowDown",
                                          "ThrottledException",
                                          "Throttling",
                                          "ThrottlingException",
                                          "TooManyRequestsException"};
    return status >= 500 || status == 429 || status == 408 ||
           std::ranges::binary_search(CODES, code);
}

RetryingClient::RetryingClient(RetryOptions options, CredentialSource& credentials, Http& http,
                               const Clock& clock)
    : options_(std::move(options)),
      credentials_(credentials),
      http_(http),
      clock_(clock),
      random_(clock.monotonic_ns()) {}

Result<Response, AttemptError> RetryingClient::attempt(Request request, size_t response_bytes_max,
                                                       const ResponseCheck& check_response) {
    const auto credentials = credentials_.get();
    if (!credentials) {
        return Err(AttemptError{.text = credentials.error()});
    }
    sign(request, *credentials, {.region = options_.region, .service = options_.service},
         clock_.unix_ns() / NS_PER_SECOND);
    auto response = http_.send(request, {.response_bytes_max = response_bytes_max});
    if (!response) {
        const HttpFailure& failure = response.error();
        return Err(
            AttemptError{.text = failure.text, .retry = failure.temporary && !failure.interrupted});
    }
    if (auto error = check_response(*response)) {
        return Err(*std::move(error));
    }
    return *std::move(response);
}

Result<Response, Failure> RetryingClient::exchange(const Request& request,
                                                   size_t response_bytes_max,
                                                   const ResponseCheck& check_response) {
    for (uint32_t tries = 1;; ++tries) {
        auto response = attempt(request, response_bytes_max, check_response);
        if (response) {
            return *std::move(response);
        }
        const AttemptError& error = response.error();
        if (error.credentials_expired) {
            credentials_.invalidate();
        }
        const bool retryable = error.retry || error.credentials_expired;
        const bool retry =
            retryable && tries < options_.tries && options_.pause &&
            options_.pause(static_cast<uint32_t>(AWS_BACKOFF.jittered_ms(tries - 1, random_)));
        if (!retry) {
            return Err(Failure{.text = error.text, .temporary = retryable, .code = error.code});
        }
    }
}

}  // namespace otento::aws
