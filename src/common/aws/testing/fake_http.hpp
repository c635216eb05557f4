// Test doubles for the AWS clients: a clock, and an Http that replays responses and records
// requests.
#pragma once

#include <common/aws/http.hpp>
#include <common/base/clock.hpp>

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace otento::aws::testing {

class FakeClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return unix_ns(); }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_s * 1'000'000'000; }

    uint64_t now_s = 1'369'353'600;
};

class FakeHttp final : public Http {
  public:
    void add_response(long status, std::string_view body, Pairs headers = {}) {
        responses_.push_back(
            {.status = status, .headers = std::move(headers), .body = to_bytes(bytes_of(body))});
    }
    /// Queues a network failure in place of a response. `temporary` marks it as worth retrying.
    void fail(bool temporary = true) {
        failures_[responses_.size()] = temporary;
        responses_.emplace_back();
    }

    [[nodiscard]] Result<Response, HttpFailure> send(const Request& request,
                                                     const ExchangeOptions& exchange) override {
        sent.push_back(request.method + " " + url_of(request) + exchange.raw_query);
        requests.push_back(request);
        requests.back().body = {};
        if (next_ == responses_.size()) {
            return Err(HttpFailure{.text = "the test has no more responses", .temporary = false});
        }
        const size_t at = next_++;
        if (const auto failure = failures_.find(at); failure != failures_.end()) {
            return Err(HttpFailure{.text = "connection failed", .temporary = failure->second});
        }
        return responses_[at];
    }

    std::vector<std::string> sent;  ///< Method and URL of each request, such as "GET https://…".
    std::vector<Request> requests;  ///< Each request that was sent, without its body.

  private:
    std::vector<Response> responses_;
    std::map<size_t, bool> failures_;
    size_t next_ = 0;
};

}  // namespace otento::aws::testing
