// The only file of this module that includes libcurl.
#include <common/net/http_client.hpp>

#include <common/base/ascii.hpp>

#include <curl/curl.h>
#include <fmt/core.h>

#include <algorithm>

namespace otento::net {
namespace {

constexpr size_t RESPONSE_HEADERS_MAX = 100;
constexpr long TCP_KEEPALIVE_IDLE_S = 10;
constexpr long TCP_KEEPALIVE_INTERVAL_S = 5;

/// The state that libcurl's callbacks share during one request.
struct CurlTransfer {
    const HttpClientRequest& request;
    std::string_view unsent_body;
    HttpClientResponse response = {};
    size_t received_bytes = 0;
    bool too_large = false;
};

size_t on_curl_data(char* data, size_t size, size_t count, void* context) {
    auto& transfer = *static_cast<CurlTransfer*>(context);
    const size_t bytes = size * count;
    if (bytes > transfer.request.response_bytes_max - transfer.received_bytes) {
        transfer.too_large = true;
        return 0;  // libcurl ends the request with a write error.
    }
    transfer.received_bytes += bytes;
    if (transfer.request.on_data) {
        return transfer.request.on_data({data, bytes}) ? bytes : 0;
    }
    transfer.response.body.append(data, bytes);
    return bytes;
}

size_t on_curl_header(char* data, size_t size, size_t count, void* context) {
    auto& headers = static_cast<CurlTransfer*>(context)->response.headers;
    std::string_view line(data, size * count);
    const size_t colon = line.find(':');
    if (line.starts_with("HTTP/")) {
        headers.clear();  // Drop the headers of an interim response such as "100 Continue".
    } else if (colon != std::string_view::npos && headers.size() < RESPONSE_HEADERS_MAX) {
        std::string name(line.substr(0, colon));
        std::ranges::transform(name, name.begin(), lower);
        line.remove_prefix(colon + 1);
        const size_t begin = std::min(line.find_first_not_of(" \t\r\n"), line.size());
        line = line.substr(begin, line.find_last_not_of(" \t\r\n") + 1 - begin);
        headers.emplace_back(std::move(name), line);
    }
    return size * count;
}

size_t on_curl_upload(char* buffer, size_t size, size_t count, void* context) {
    std::string_view& unsent = static_cast<CurlTransfer*>(context)->unsent_body;
    const size_t bytes = unsent.copy(buffer, size * count);
    unsent.remove_prefix(bytes);
    return bytes;
}

int on_curl_progress(void* context, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<CurlTransfer*>(context)->request.interrupted() ? 1 : 0;
}

void set_curl_method(CURL* curl, const HttpClientRequest& request) {
    const auto body_bytes = static_cast<curl_off_t>(request.body.size());
    if (request.method == "HEAD") {
        curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
    } else if (request.body_mode == HttpClientRequest::BodyMode::post) {
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, body_bytes);
        // A null pointer would make libcurl read the body from standard input.
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, request.body.empty() ? "" : request.body.data());
    } else if (request.body_mode == HttpClientRequest::BodyMode::upload) {
        curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
        curl_easy_setopt(curl, CURLOPT_INFILESIZE_LARGE, body_bytes);
    }
    if (!request.method.empty()) {
        curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method.c_str());
    }
}

void set_curl_connection(CURL* curl, const HttpClientRequest& request) {
    curl_easy_setopt(curl, CURLOPT_URL, request.url.c_str());
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_PATH_AS_IS, request.path_as_is ? 1L : 0L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, long{request.connect_timeout_ms});
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, long{request.timeout_ms});
    if (request.stall_timeout_s != 0) {
        curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
        curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, long{request.stall_timeout_s});
    }
    if (request.tcp_keepalive) {
        curl_easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
        curl_easy_setopt(curl, CURLOPT_TCP_KEEPIDLE, TCP_KEEPALIVE_IDLE_S);
        curl_easy_setopt(curl, CURLOPT_TCP_KEEPINTVL, TCP_KEEPALIVE_INTERVAL_S);
    }
    if (request.decompress) {
        curl_easy_setopt(curl, CURLOPT_ACCEPT_ENCODING, "");  // Every encoding that libcurl has.
    }
    if (!request.bearer.empty()) {
        curl_easy_setopt(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, request.bearer.c_str());
    }
    for (const auto& [option, file] : {std::pair(CURLOPT_CAINFO, &request.ca_file),
                                       std::pair(CURLOPT_SSLCERT, &request.certificate_file),
                                       std::pair(CURLOPT_SSLKEY, &request.key_file)}) {
        if (!file->empty()) {
            curl_easy_setopt(curl, option, file->c_str());
        }
    }
}

void set_curl_callbacks(CURL* curl, CurlTransfer& transfer) {
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_curl_data);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &transfer);
    if (transfer.request.body_mode == HttpClientRequest::BodyMode::upload) {
        curl_easy_setopt(curl, CURLOPT_READFUNCTION, on_curl_upload);
        curl_easy_setopt(curl, CURLOPT_READDATA, &transfer);
    }
    if (transfer.request.keep_headers) {
        curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, on_curl_header);
        curl_easy_setopt(curl, CURLOPT_HEADERDATA, &transfer);
    }
    if (transfer.request.interrupted) {
        curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
        curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_curl_progress);
        curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &transfer);
    }
}

HttpClientError::Kind classify_curl_error(CURLcode code) noexcept {
    using Kind = HttpClientError::Kind;
    switch (code) {
        case CURLE_URL_MALFORMAT:
        case CURLE_UNSUPPORTED_PROTOCOL:
            return Kind::bad_url;
        case CURLE_COULDNT_RESOLVE_HOST:
            return Kind::resolve_failed;
        case CURLE_COULDNT_CONNECT:
            return Kind::connect_failed;
        case CURLE_PEER_FAILED_VERIFICATION:
            return Kind::untrusted_certificate;
        case CURLE_OPERATION_TIMEDOUT:
            return Kind::timed_out;
        case CURLE_ABORTED_BY_CALLBACK:
            return Kind::interrupted;
        default:
            return Kind::other;
    }
}

}  // namespace

Result<HttpClientResponse, HttpClientError> HttpClient::send(const HttpClientRequest& request) {
    static const bool initialized = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
    if (!handle_ && initialized) {
        handle_ = {curl_easy_init(), curl_easy_cleanup};
    }
    CURL* const curl = handle_.get();
    if (curl == nullptr) {
        return Err(HttpClientError{.kind = HttpClientError::Kind::not_initialized,
                                   .text = "cannot initialize the HTTP library libcurl"});
    }
    curl_slist* headers = nullptr;
    for (const std::string& line : request.headers) {
        headers = curl_slist_append(headers, line.c_str());
    }
    CurlTransfer transfer{.request = request, .unsent_body = request.body};
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
    set_curl_connection(curl, request);
    set_curl_method(curl, request);
    set_curl_callbacks(curl, transfer);
    const CURLcode code = curl_easy_perform(curl);
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &transfer.response.status);
    curl_easy_reset(curl);  // Drops the pointers into this call, and keeps the connections.
    curl_slist_free_all(headers);
    if (transfer.too_large) {
        return Err(HttpClientError{.kind = HttpClientError::Kind::too_large,
                                   .text = fmt::format("the response exceeds the limit of {} bytes",
                                                       request.response_bytes_max)});
    }
    if (code != CURLE_OK) {
        return Err(
            HttpClientError{.kind = classify_curl_error(code), .text = curl_easy_strerror(code)});
    }
    return std::move(transfer.response);
}

}  // namespace otento::net
