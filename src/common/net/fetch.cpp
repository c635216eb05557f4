#include <common/net/fetch.hpp>

#include <common/base/base64.hpp>
#include <common/net/http_client.hpp>

#include <fmt/core.h>

namespace otento::net {

Result<std::string, std::string> fetch(const std::string& url, const FetchOptions& options) {
    using BodyMode = HttpClientRequest::BodyMode;
    std::vector<std::string> headers;
    if (!options.basic.empty()) {
        headers.push_back("Authorization: Basic " + to_base64(bytes_of(options.basic)));
    }
    auto response =
        HttpClient().send({.url = url,
                           .headers = std::move(headers),
                           .bearer = options.bearer,
                           .body_mode = options.form.empty() ? BodyMode::none : BodyMode::post,
                           .body = options.form,
                           .timeout_ms = options.timeout_ms,
                           .response_bytes_max = options.bytes_max});
    if (!response) {
        return Err(fmt::format("{}: {}", url, response.error().text));
    }
    if (response->status != 200) {
        // A server that rejects a form explains why in the response body.
        const std::string_view why = options.form.empty() ? "" : std::string_view(response->body);
        return Err(fmt::format("{}: HTTP status {}{}{}", url, response->status,
                               why.empty() ? "" : ": ", why.substr(0, 300)));
    }
    return std::move(response->body);
}

}  // namespace otento::net
