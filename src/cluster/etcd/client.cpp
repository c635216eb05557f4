// The only file here that includes libcurl.
#include <cluster/etcd/client.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/net/curl_once.hpp>

#include <curl/curl.h>
#include <fmt/core.h>

namespace otento::etcd {
namespace {

constexpr long CONNECT_MS = 1'000;
constexpr long SILENCE_S = 2;
constexpr long ANSWER_MS = 30'000;
constexpr size_t ANSWER_BYTES_MAX = size_t{64} << 20;
constexpr int LOG_INS = 2;  // A token runs out; a second one that does not help is refused.

bool says(std::string_view text, std::string_view words) {
    return text.find(words) != std::string_view::npos;
}

}  // namespace

Failure read_failure(const std::string& server, const std::string& body) {
    const auto document = jsonrpc::parse(body.substr(0, body.find('\n')));
    std::string said;
    if (document && document->root().is_object()) {
        const auto inner = document->root().find("error");  // A stream has it one level deeper.
        said = inner && inner->is_object()
                   ? std::string(jsonrpc::text_of(*inner, "message"))
                   : std::string(jsonrpc::text_of(document->root(), "error"));
    }
    if (said.empty() && !body.starts_with('<')) {
        said = body.substr(0, std::min<size_t>(body.find('\n'), 200));
    }
    // etcd's own words (server/etcdserver/api/v3rpc/rpctypes).
    const Failure::Kind kind = says(said, "database space exceeded")     ? Failure::no_space
                               : says(said, "request is too large")      ? Failure::too_large
                               : says(said, "larger than max")           ? Failure::too_large
                               : says(said, "requested lease not found") ? Failure::lease_expired
                               : says(said, "request timed out")         ? Failure::unreachable
                               : says(said, "no leader")                 ? Failure::unreachable
                               : says(said, "leader changed")            ? Failure::unreachable
                               : says(said, "too many requests")         ? Failure::unreachable
                               : says(said, "connection")                ? Failure::unreachable
                                                                         : Failure::refused;
    return {.kind = kind,
            .text = fmt::format("{}: {}", server, said.empty() ? "no etcd answers there" : said)};
}

/// One libcurl handle, whose connections stay open.
class Client::Exchange {
  public:
    Exchange(const Access& access, const std::atomic<bool>& stopping)
        : access_(access),
          stopping_(stopping),
          curl_(net::init_curl_once() ? curl_easy_init() : nullptr, curl_easy_cleanup) {}

    struct Answer {
        CURLcode code = CURLE_FAILED_INIT;
        long status = 0;
        std::string body{};

        /// Why it is none.
        [[nodiscard]] Failure failure(const std::string& server) const {
            return code == CURLE_OK
                       ? read_failure(server, body)
                       : Failure{.text = fmt::format("{}: {}", server, curl_easy_strerror(code))};
        }
    };

    /// @param hear  Null: the whole answer is kept.
    Answer post(const std::string& url, const std::string& body, const std::string& token,
                const std::function<bool(std::string line)>* hear) {
        CURL* const curl = curl_.get();
        if (curl == nullptr) {
            return {};
        }
        Incoming incoming{.hear = hear};
        curl_easy_reset(curl);
        curl_slist* headers = curl_slist_append(nullptr, "Content-Type: application/json");
        headers = curl_slist_append(headers, "Expect:");
        if (!token.empty()) {
            headers = curl_slist_append(headers, ("Authorization: " + token).c_str());
        }
        curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
        curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
        curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
        curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body.size()));
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.c_str());
        curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS);
        if (hear == nullptr) {
            curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, ANSWER_MS);
            curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
            curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, SILENCE_S);
        } else {
            // Silence is normal there; whether somebody is left at the other end is TCP's matter.
            curl_easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
            curl_easy_setopt(curl, CURLOPT_TCP_KEEPIDLE, 10L);
            curl_easy_setopt(curl, CURLOPT_TCP_KEEPINTVL, 5L);
        }
        for (const auto& [option, file] : {std::pair(CURLOPT_CAINFO, &access_.authorities),
                                           std::pair(CURLOPT_SSLCERT, &access_.certificate),
                                           std::pair(CURLOPT_SSLKEY, &access_.key)}) {
            if (!file->empty()) {
                curl_easy_setopt(curl, option, file->c_str());
            }
        }
        curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take);
        curl_easy_setopt(curl, CURLOPT_WRITEDATA, &incoming);
        curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
        curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, progress);
        curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &stopping_);
        Answer out;
        out.code = curl_easy_perform(curl);
        curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out.status);
        curl_slist_free_all(headers);
        out.body = std::move(incoming.body);
        return out;
    }

  private:
    struct Incoming {
        const std::function<bool(std::string line)>* hear = nullptr;
        std::string body{};
    };

    static size_t take(char* data, size_t size, size_t count, void* to) {
        auto& incoming = *static_cast<Incoming*>(to);
        const size_t bytes = size * count;
        if (bytes > ANSWER_BYTES_MAX - incoming.body.size()) {
            return 0;
        }
        incoming.body.append(data, bytes);
        while (incoming.hear != nullptr) {
            const size_t end = incoming.body.find('\n');
            if (end == std::string::npos) {
                break;
            }
            std::string line = incoming.body.substr(0, end);
            incoming.body.erase(0, end + 1);
            if (!(*incoming.hear)(std::move(line))) {
                return 0;
            }
        }
        return bytes;
    }

    static int progress(void* stopping, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
        return *static_cast<const std::atomic<bool>*>(stopping) ? 1 : 0;
    }

    const Access& access_;
    const std::atomic<bool>& stopping_;
    std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_;
};

Client::Client(Access access, const std::atomic<bool>& stopping)
    : access_(std::move(access)), stopping_(&stopping) {}
Client::~Client() = default;

Result<void, Failure> Client::log_in() {
    jsonrpc::Writer body;
    body.begin_object().key("name").string(access_.user);
    body.key("password").string(access_.password).end_object();
    const std::string& server = access_.endpoints[current_];
    const auto answer = exchange_->post(server + "/v3/auth/authenticate", body.take(), "", nullptr);
    if (answer.code != CURLE_OK || answer.status != 200) {
        return Err(answer.failure(server));
    }
    const auto document = jsonrpc::parse(answer.body);
    token_ = document ? std::string(jsonrpc::text_of(document->root(), "token")) : std::string();
    return {};
}

Result<jsonrpc::Document, Failure> Client::call(const std::string& path, const std::string& body) {
    if (!exchange_) {
        exchange_ = std::make_unique<Exchange>(access_, *stopping_);
    }
    int log_ins = 0;
    for (size_t tried = 0;;) {
        const std::string& server = access_.endpoints[current_];
        if (!access_.user.empty() && token_.empty()) {
            TRY_VOID(log_in());
            ++log_ins;
        }
        auto answer = exchange_->post(server + path, body, token_, nullptr);
        if (answer.code == CURLE_OK && answer.status == 200) {
            auto document = jsonrpc::parse(std::move(answer.body), {.bytes_max = ANSWER_BYTES_MAX});
            return document ? Result<jsonrpc::Document, Failure>(*std::move(document))
                            : Err(Failure{.kind = Failure::refused,
                                          .text = server + ": what it answers is no JSON"});
        }
        if (answer.code == CURLE_OK && says(answer.body, "invalid auth token") &&
            log_ins < LOG_INS) {
            token_.clear();
            continue;
        }
        const bool not_begun =
            answer.code == CURLE_COULDNT_CONNECT || answer.code == CURLE_COULDNT_RESOLVE_HOST;
        const Failure failure = answer.failure(server);
        if (failure.kind == Failure::unreachable) {
            current_ = (current_ + 1) % access_.endpoints.size();
        }
        if (!not_begun || ++tried == access_.endpoints.size() || *stopping_) {
            return Err(failure);
        }
    }
}

Failure Client::listen(const std::string& path, const std::string& body,
                       const std::function<bool(std::string line)>& hear) {
    if (!exchange_) {
        exchange_ = std::make_unique<Exchange>(access_, *stopping_);
    }
    const std::string server = access_.endpoints[current_];
    if (!access_.user.empty()) {
        if (auto done = log_in(); !done) {
            current_ = (current_ + 1) % access_.endpoints.size();
            return std::move(done).error();
        }
    }
    const auto answer = exchange_->post(server + path, body, token_, &hear);
    current_ = (current_ + 1) % access_.endpoints.size();
    return {.text = fmt::format("{}: {}", server, curl_easy_strerror(answer.code))};
}

}  // namespace otento::etcd
