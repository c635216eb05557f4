#include <tools/attest/witness_client.hpp>

#include <common/base/base64.hpp>
#include <common/base/printable.hpp>
#include <common/tlog/lines.hpp>
#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

namespace otento::attest {
namespace {

constexpr long HTTP_OK = 200;
constexpr long HTTP_FORBIDDEN = 403;
constexpr long HTTP_NOT_FOUND = 404;
constexpr long HTTP_CONFLICT = 409;
constexpr long HTTP_UNPROCESSABLE = 422;

std::optional<tlog::Signature> find_valid_cosignature(const tlog::VerifierKey& key,
                                                      std::string_view text,
                                                      std::string_view lines) {
    const auto signatures = tlog::parse_signatures(lines);
    for (size_t i = 0; signatures && i < signatures->size(); ++i) {
        const tlog::Signature& signature = (*signatures)[i];
        if (signature.names(key) && tlog::verify_signature(key, text, signature)) {
            return signature;
        }
    }
    return std::nullopt;
}

}  // namespace

WitnessPost make_witness_post(uint32_t timeout_ms, std::function<bool()> stop) {
    return [timeout_ms, stop = std::move(stop)](const std::string& url,
                                                const std::string& body) -> WitnessResponse {
        auto response = net::HttpClient().send({.url = url,
                                                .headers = {"Content-Type: text/plain", "Expect:"},
                                                .body_mode = net::HttpClientRequest::BodyMode::post,
                                                .body = body,
                                                .timeout_ms = timeout_ms,
                                                .response_bytes_max = tlog::NOTE_BYTES_MAX,
                                                .interrupted = stop});
        if (response) {
            return *std::move(response);
        }
        return Err(response.error().kind == net::HttpClientError::Kind::timed_out
                       ? fmt::format("no response within {} ms (--attest.timeout)", timeout_ms)
                       : response.error().text);
    };
}

std::string submission_url(const tlog::Witness& witness) {
    return witness.url + (witness.url.ends_with('/') ? "" : "/") + "add-checkpoint";
}

std::string format_submission(uint64_t old_size, const tlog::Path& proof, const tlog::Note& note) {
    std::string out = fmt::format("old {}\n", old_size);
    for (const Hash& hash : proof) {
        out += to_base64(hash) + "\n";
    }
    return out + "\n" + tlog::format_note(note);
}

ToolResult<WitnessReply> read_witness_response(const tlog::Witness& witness, std::string_view text,
                                               const WitnessResponse& response) {
    const auto failure = [&witness](const ErrorCode& code, std::string_view what) {
        return tool_failure(code, fmt::format("the witness {} {}", printable(witness.name), what));
    };
    if (!response) {
        return failure(ATTEST_WITNESS_UNAVAILABLE, "is unavailable: " + response.error());
    }
    std::string_view body = response->body;
    switch (response->status) {
        case HTTP_OK:
            if (auto signature = find_valid_cosignature(witness.key, text, body)) {
                return WitnessReply(*std::move(signature));
            }
            return failure(ATTEST_WITNESS_UNAVAILABLE,
                           "returned no valid cosignature; check its key in the policy");
        case HTTP_CONFLICT:
            if (const auto size = tlog::parse_decimal(tlog::take_line(body).value_or(""))) {
                return WitnessReply(*size);
            }
            break;
        case HTTP_UNPROCESSABLE:
            return failure(ATTEST_WITNESS_CONFLICT,
                           "has cosigned another history than the archive's (HTTP status 422)");
        case HTTP_FORBIDDEN:
        case HTTP_NOT_FOUND:
            return failure(ATTEST_WITNESS_NOT_ENROLLED,
                           fmt::format("does not know this log (HTTP status {}); ask its operator "
                                       "to enrol the key in the policy's 'log' line",
                                       response->status));
        default:
            break;
    }
    return failure(ATTEST_WITNESS_UNAVAILABLE,
                   fmt::format("responded with HTTP status {}: {}", response->status,
                               tlog::quoted_excerpt(response->body)));
}

}  // namespace otento::attest
