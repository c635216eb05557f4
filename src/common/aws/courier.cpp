#include <common/aws/courier.hpp>

#include <common/aws/signer.hpp>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr uint32_t PAUSE_MS = 100;
constexpr uint32_t PAUSE_MAX_MS = 10'000;

}  // namespace

bool is_temporary(long status, std::string_view code) noexcept {
    // What the standard retry mode of the SDKs takes for temporary, and S3's own.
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

Courier::Courier(CourierOptions options, CredentialSource& credentials, Http& http,
                 const Clock& clock)
    : options_(std::move(options)),
      credentials_(credentials),
      http_(http),
      clock_(clock),
      random_(clock.monotonic_ns()) {}

Result<Answer, Verdict> Courier::attempt(Request request, size_t answer_bytes_max,
                                         const Judge& judge) {
    const auto credentials = credentials_.get();
    if (!credentials) {
        return Err(Verdict{.text = credentials.error()});
    }
    sign(request, *credentials, {.region = options_.region, .service = options_.service},
         clock_.unix_ns() / NS_PER_SECOND);
    auto answer = http_.send(request, {.answer_bytes_max = answer_bytes_max});
    if (!answer) {
        const HttpFailure& failure = answer.error();
        return Err(
            Verdict{.text = failure.text, .again = failure.temporary && !failure.interrupted});
    }
    if (auto verdict = judge(*answer)) {
        return Err(*std::move(verdict));
    }
    return *std::move(answer);
}

Result<Answer, Failure> Courier::exchange(const Request& request, size_t answer_bytes_max,
                                          const Judge& judge) {
    for (uint32_t tries = 1;; ++tries) {
        auto answer = attempt(request, answer_bytes_max, judge);
        if (answer) {
            return *std::move(answer);
        }
        const Verdict& verdict = answer.error();
        if (verdict.credentials_ended) {
            credentials_.forget();
        }
        const bool helps = verdict.again || verdict.credentials_ended;
        // Waits longer each time, and for a time of chance, so that many do not come back at once.
        const uint32_t most = std::min(PAUSE_MS << std::min(tries, 10U), PAUSE_MAX_MS);
        const bool again = helps && tries < options_.tries && options_.pause &&
                           options_.pause(static_cast<uint32_t>(random_.between(most / 2, most)));
        if (!again) {
            return Err(Failure{.text = verdict.text, .temporary = helps, .code = verdict.code});
        }
    }
}

}  // namespace otento::aws
