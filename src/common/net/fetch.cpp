#include <common/net/curl_once.hpp>
#include <common/net/fetch.hpp>

#include <curl/curl.h>
#include <fmt/core.h>

#include <memory>

namespace otento::net {

bool init_curl_once() {
    static const bool done = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
    return done;
}

namespace {

struct Body {
    std::string text = {};
    size_t bytes_max = 0;
};

size_t take(char* data, size_t size, size_t count, void* to) {
    auto& body = *static_cast<Body*>(to);
    const size_t bytes = size * count;
    if (bytes > body.bytes_max - body.text.size()) {
        return 0;  // libcurl ends with a write error.
    }
    body.text.append(data, bytes);
    return bytes;
}

}  // namespace

Result<std::string, std::string> fetch(const std::string& url, const FetchOptions& options) {
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(
        init_curl_once() ? curl_easy_init() : nullptr, curl_easy_cleanup);
    if (!curl) {
        return Err(std::string("libcurl does not start"));
    }
    Body body{.bytes_max = options.bytes_max};
    curl_easy_setopt(curl.get(), CURLOPT_URL, url.c_str());
    curl_easy_setopt(curl.get(), CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(curl.get(), CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl.get(), CURLOPT_TIMEOUT_MS, static_cast<long>(options.timeout_ms));
    curl_easy_setopt(curl.get(), CURLOPT_WRITEFUNCTION, take);
    curl_easy_setopt(curl.get(), CURLOPT_WRITEDATA, &body);
    if (!options.bearer.empty()) {
        curl_easy_setopt(curl.get(), CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        curl_easy_setopt(curl.get(), CURLOPT_XOAUTH2_BEARER, options.bearer.c_str());
    }
    if (!options.form.empty()) {
        curl_easy_setopt(curl.get(), CURLOPT_POSTFIELDS, options.form.c_str());
    }
    const CURLcode code = curl_easy_perform(curl.get());
    if (code == CURLE_WRITE_ERROR) {
        return Err(fmt::format("{}: the document is over {} bytes", url, options.bytes_max));
    }
    if (code != CURLE_OK) {
        return Err(fmt::format("{}: {}", url, curl_easy_strerror(code)));
    }
    long status = 0;
    curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
    if (status != 200) {
        // Whoever is sent a form says what is wrong with it.
        const std::string_view said = options.form.empty() ? "" : std::string_view(body.text);
        return Err(fmt::format("{}: HTTP status {}{}{}", url, status, said.empty() ? "" : ": ",
                               said.substr(0, 300)));
    }
    return std::move(body.text);
}

}  // namespace otento::net
