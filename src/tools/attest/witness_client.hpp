// The client side of add-checkpoint (c2sp.org/tlog-witness v1.0.0).
#pragma once

#include <common/net/http_client.hpp>
#include <common/tlog/policy.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <functional>
#include <variant>

namespace otento::attest {

/// The HTTP response of a witness, or why there is none.
using WitnessResponse = Result<net::HttpClientResponse, std::string>;
/// Sends `body` to `url` as a POST request. Several threads call it at once.
using WitnessPost = std::function<WitnessResponse(const std::string& url, const std::string& body)>;

/// Returns a WitnessPost that uses HTTP and gives up after `timeout_ms` or when `stop` is true.
[[nodiscard]] WitnessPost make_witness_post(uint32_t timeout_ms, std::function<bool()> stop);

/// Returns the URL of the witness's add-checkpoint endpoint.
[[nodiscard]] std::string submission_url(const tlog::Witness& witness);
/// Returns the request body that asks a witness, which is believed to know the tree of `old_size`
/// blocks, to cosign `note`.
[[nodiscard]] std::string format_submission(uint64_t old_size, const tlog::Path& proof,
                                            const tlog::Note& note);

/// A witness's verified cosignature, or the size of its latest checkpoint if the request named
/// another one.
using WitnessReply = std::variant<tlog::Signature, uint64_t>;

/// Interprets a witness's response to the submission of the checkpoint with the text `text`.
[[nodiscard]] ToolResult<WitnessReply> read_witness_response(const tlog::Witness& witness,
                                                             std::string_view text,
                                                             const WitnessResponse& response);

}  // namespace otento::attest
