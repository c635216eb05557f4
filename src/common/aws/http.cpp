// The only file here that includes libcurl.
#include <common/aws/http.hpp>

#include <common/base/ascii.hpp>

#include <curl/curl.h>
#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>

namespace otento::aws {
namespace {

constexpr size_t HEADERS_MAX = 100;

struct Incoming {
    Answer answer;
    size_t bytes_max = 0;
    bool too_large = false;
};

size_t take_body(char* data, size_t size, size_t count, void* to) {
    auto& incoming = *static_cast<Incoming*>(to);
    const size_t bytes = size * count;
    if (bytes > incoming.bytes_max - incoming.answer.body.size()) {
        incoming.too_large = true;
        return 0;
    }
    append(incoming.answer.body, bytes_of({data, bytes}));
    return bytes;
}

size_t take_header(char* data, size_t size, size_t count, void* to) {
    auto& answer = static_cast<Incoming*>(to)->answer;
    std::string_view line(data, size * count);
    const size_t colon = line.find(':');
    if (line.starts_with("HTTP/")) {
        answer.headers.clear();  // Those of "100 Continue".
    } else if (colon != std::string_view::npos && answer.headers.size() < HEADERS_MAX) {
        std::string name(line.substr(0, colon));
        std::ranges::transform(name, name.begin(), lower);
        line.remove_prefix(colon + 1);
        const size_t begin = std::min(line.find_first_not_of(" \t\r\n"), line.size());
        line = line.substr(begin, line.find_last_not_of(" \t\r\n") + 1 - begin);
        answer.headers.emplace_back(std::move(name), line);
    }
    return size * count;
}

struct Outgoing {
    BytesView rest;
};

size_t give_body(char* to, size_t size, size_t count, void* from) {
    auto& rest = static_cast<Outgoing*>(from)->rest;
    const size_t bytes = std::min(size * count, rest.size());
    std::copy_n(rest.data(), bytes, to);
    rest = rest.subspan(bytes);
    return bytes;
}

int progress(void* of, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    const auto& options = *static_cast<const HttpOptions*>(of);
    return options.interrupted && options.interrupted() ? 1 : 0;
}

class CurlHttp final : public Http {
  public:
    explicit CurlHttp(HttpOptions options) : options_(std::move(options)) {
        // Counts its calls, and any thread may make them (libcurl 7.84 on).
        static const bool started = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
        curl_ = started ? curl_easy_init() : nullptr;
    }
    CurlHttp(const CurlHttp&) = delete;
    CurlHttp& operator=(const CurlHttp&) = delete;
    ~CurlHttp() override { curl_easy_cleanup(curl_); }

    [[nodiscard]] Result<Answer, HttpFailure> send(const Request& request,
                                                   const ExchangeOptions& exchange) override {
        if (curl_ == nullptr) {
            return Err(HttpFailure{.text = "libcurl does not start", .temporary = false});
        }
        Incoming incoming{.answer = {}, .bytes_max = exchange.answer_bytes_max};
        Outgoing outgoing{.rest = request.body};
        curl_slist* headers = curl_slist_append(nullptr, "Expect:");  // Saves a round trip.
        for (const auto& [name, value] : request.headers) {
            headers = curl_slist_append(headers, fmt::format("{}: {}", name, value).c_str());
        }
        const std::string url = url_of(request) + exchange.raw_query;
        prepare(request, url, headers);
        curl_easy_setopt(curl_, CURLOPT_READDATA, &outgoing);
        curl_easy_setopt(curl_, CURLOPT_WRITEDATA, &incoming);
        curl_easy_setopt(curl_, CURLOPT_HEADERDATA, &incoming);
        const CURLcode code = curl_easy_perform(curl_);
        curl_easy_getinfo(curl_, CURLINFO_RESPONSE_CODE, &incoming.answer.status);
        curl_slist_free_all(headers);
        if (code != CURLE_OK) {
            return Err(failure(code, request.endpoint, incoming));
        }
        return std::move(incoming.answer);
    }

  private:
    void prepare(const Request& request, const std::string& url, curl_slist* headers) {
        curl_easy_reset(curl_);  // Keeps the connections.
        curl_easy_setopt(curl_, CURLOPT_URL, url.c_str());
        curl_easy_setopt(curl_, CURLOPT_PROTOCOLS_STR, "http,https");
        curl_easy_setopt(curl_, CURLOPT_PATH_AS_IS, 1L);  // It is signed as it is.
        curl_easy_setopt(curl_, CURLOPT_NOSIGNAL, 1L);
        if (!options_.authorities.empty()) {
            curl_easy_setopt(curl_, CURLOPT_CAINFO, options_.authorities.c_str());
        }
        curl_easy_setopt(curl_, CURLOPT_HTTPHEADER, headers);
        curl_easy_setopt(curl_, CURLOPT_CONNECTTIMEOUT_MS,
                         static_cast<long>(options_.connect_timeout_ms));
        curl_easy_setopt(curl_, CURLOPT_LOW_SPEED_LIMIT, 1L);
        curl_easy_setopt(curl_, CURLOPT_LOW_SPEED_TIME, static_cast<long>(options_.silence_s));
        curl_easy_setopt(curl_, CURLOPT_WRITEFUNCTION, take_body);
        curl_easy_setopt(curl_, CURLOPT_HEADERFUNCTION, take_header);
        curl_easy_setopt(curl_, CURLOPT_READFUNCTION, give_body);
        curl_easy_setopt(curl_, CURLOPT_NOPROGRESS, 0L);
        curl_easy_setopt(curl_, CURLOPT_XFERINFOFUNCTION, progress);
        curl_easy_setopt(curl_, CURLOPT_XFERINFODATA, &options_);
        if (request.method == "HEAD") {
            curl_easy_setopt(curl_, CURLOPT_NOBODY, 1L);
        } else if (!request.body.empty() || request.method == "PUT" || request.method == "POST") {
            curl_easy_setopt(curl_, CURLOPT_UPLOAD, 1L);
            curl_easy_setopt(curl_, CURLOPT_INFILESIZE_LARGE,
                             static_cast<curl_off_t>(request.body.size()));
        }
        curl_easy_setopt(curl_, CURLOPT_CUSTOMREQUEST, request.method.c_str());
    }

    HttpFailure failure(CURLcode code, const std::string& endpoint,
                        const Incoming& incoming) const {
        if (incoming.too_large) {
            return {.text = fmt::format("{}: the answer is over {} bytes", endpoint,
                                        incoming.bytes_max),
                    .temporary = false};
        }
        const bool hopeless = code == CURLE_URL_MALFORMAT || code == CURLE_UNSUPPORTED_PROTOCOL ||
                              code == CURLE_PEER_FAILED_VERIFICATION;
        return {.text = fmt::format("{}: {}", endpoint, curl_easy_strerror(code)),
                .temporary = !hopeless,
                .interrupted = code == CURLE_ABORTED_BY_CALLBACK};
    }

    HttpOptions options_;
    CURL* curl_ = nullptr;
};

}  // namespace

std::optional<std::string> Answer::header(std::string_view name) const {
    const auto found = std::ranges::find(headers, name, &Pairs::value_type::first);
    return found == headers.end() ? std::nullopt : std::optional(found->second);
}

std::unique_ptr<Http> make_http(HttpOptions options) {
    if (const char* const bundle = std::getenv("AWS_CA_BUNDLE");
        bundle != nullptr && options.authorities.empty()) {
        options.authorities = bundle;
    }
    return std::make_unique<CurlHttp>(std::move(options));
}

}  // namespace otento::aws
