#include <wallet/notify/transport.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/fetch.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/notify/addresses.hpp>
#include <wallet/store/metadata.hpp>

#include <curl/curl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>

namespace otento::notify {
namespace {

constexpr long CONNECT_TIMEOUT_MS = 10'000;
constexpr long SMTP_TIMEOUT_MS = 45'000;
/// Standard Webhooks recommends a limit of 15 to 30 seconds.
constexpr long WEBHOOK_TIMEOUT_MS = 15'000;
constexpr curl_off_t RETRY_AFTER_MAX_S = 86'400;
/// The reply of a mail server that wants a login or TLS first (RFC 4954, RFC 3207).
constexpr long SMTP_LOGIN_REQUIRED = 530;
constexpr long SMTP_CLOSING = 421;
constexpr long HTTP_GONE = 410;
/// The statuses with which a server rejects the content of one request.
constexpr long HTTP_BAD_CONTENT[] = {400, 409, 413, 415, 422};

using CurlList = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

CurlList curl_list_of(const std::vector<std::string>& lines) {
    curl_slist* list = nullptr;
    for (const std::string& line : lines) {
        list = curl_slist_append(list, line.c_str());
    }
    return {list, curl_slist_free_all};
}

std::optional<std::string> url_part(CURLU* url, CURLUPart part) {
    char* text = nullptr;
    if (curl_url_get(url, part, &text, 0) != CURLUE_OK) {
        return std::nullopt;
    }
    std::string out(text);
    curl_free(text);
    return out;
}

size_t read_mail(char* buffer, size_t size, size_t count, void* context) {
    auto& unsent = *static_cast<std::string_view*>(context);
    const size_t bytes = unsent.copy(buffer, size * count);
    unsent.remove_prefix(bytes);
    return bytes;
}

size_t discard_response(char*, size_t size, size_t count, void*) {
    return size * count;
}

int check_interrupted(void* context, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return (*static_cast<std::function<bool()>*>(context))() ? 1 : 0;
}

/// What became of the addresses of a webhook's host.
struct AddressChecks {
    bool any_allowed = false;
    bool any_rejected = false;
};

/// Opens a socket only for a public address. libcurl calls it after it has resolved the host, so
/// the result of a DNS query cannot change between the check and the connection.
curl_socket_t open_public_socket(void* context, curlsocktype, curl_sockaddr* target) {
    const auto* const raw = reinterpret_cast<const uint8_t*>(&target->addr);
    const bool is_public =
        (target->family == AF_INET &&
         is_public_address({raw + offsetof(sockaddr_in, sin_addr), sizeof(in_addr)})) ||
        (target->family == AF_INET6 &&
         is_public_address({raw + offsetof(sockaddr_in6, sin6_addr), sizeof(in6_addr)}));
    auto& checks = *static_cast<AddressChecks*>(context);
    (is_public ? checks.any_allowed : checks.any_rejected) = true;
    return is_public ? ::socket(target->family, target->socktype | SOCK_CLOEXEC, target->protocol)
                     : CURL_SOCKET_BAD;
}

/// Closes a handle without waiting for a mail server's reply to QUIT.
void close_curl_handle(void* curl) {
    curl_socket_t socket = CURL_SOCKET_BAD;
    if (curl_easy_getinfo(curl, CURLINFO_ACTIVESOCKET, &socket) == CURLE_OK &&
        socket != CURL_SOCKET_BAD) {
        ::shutdown(socket, SHUT_RD);
    }
    curl_easy_cleanup(curl);
}

Attempt curl_not_initialized() {
    return {Attempt::Status::unavailable, "cannot initialize the library libcurl"};
}

/// @param concerns_message  True if the server replied to the recipient or the content.
Attempt smtp_failure(CURLcode code, long reply, bool concerns_message) {
    using enum Attempt::Status;
    if (code == CURLE_LOGIN_DENIED || reply == SMTP_LOGIN_REQUIRED) {
        return {unavailable, msg::mail_login_rejected()};
    }
    if (code == CURLE_USE_SSL_FAILED) {
        return {unavailable, msg::mail_without_starttls()};
    }
    if (concerns_message && reply >= 500) {
        return {failed, msg::mail_rejected({.code = reply})};
    }
    if (concerns_message && reply >= 400 && reply != SMTP_CLOSING) {
        return {deferred, msg::mail_deferred({.code = reply})};
    }
    if (code == CURLE_SEND_ERROR && reply >= 400) {
        return {unavailable, msg::mail_sender_rejected({.code = reply})};
    }
    return {unavailable, msg::mail_unreachable({.cause = curl_easy_strerror(code)})};
}

}  // namespace

std::optional<UrlParts> parse_url(const std::string& url) {
    if (!std::ranges::all_of(url, [](char c) { return c > ' ' && c < 0x7f && c != '\\'; })) {
        return std::nullopt;
    }
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
    if (!parsed || curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK) {
        return std::nullopt;
    }
    return UrlParts{.scheme = url_part(parsed.get(), CURLUPART_SCHEME).value_or(""),
                    .host = url_part(parsed.get(), CURLUPART_HOST).value_or(""),
                    .has_login = url_part(parsed.get(), CURLUPART_USER).has_value() ||
                                 url_part(parsed.get(), CURLUPART_PASSWORD).has_value()};
}

void* Transport::prepare(const std::string& url, const char* protocols, long timeout_ms) {
    static const bool INITIALIZED = curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
    if (!handle_ && INITIALIZED) {
        handle_ = {curl_easy_init(), close_curl_handle};
    }
    CURL* const curl = handle_.get();
    if (curl == nullptr) {
        return nullptr;
    }
    curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, protocols);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_TIMEOUT_MS);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, timeout_ms);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, discard_response);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, check_interrupted);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &interrupted_);
    return curl;
}

Result<void, std::string> Transport::renew_mail_token(const SmtpOptions& smtp) {
    if (smtp.token_url.empty() || store::now_ms() < mail_token_expiry_ms_) {
        return {};
    }
    using identity::url_encode;
    TRY(std::string response,
        net::fetch(
            smtp.token_url,
            {.form = fmt::format(
                 "grant_type=client_credentials&client_id={}&client_secret={}&scope={}",
                 url_encode(smtp.client), url_encode(smtp.password), url_encode(smtp.scope))}));
    const auto document = jsonrpc::parse(std::move(response));
    mail_token_ = document ? jsonrpc::text_of(document->root(), "access_token") : "";
    if (mail_token_.empty()) {
        return Err(std::string("the response has no access token"));
    }
    // Half of the lifetime leaves room for slow deliveries and for clocks that differ.
    mail_token_expiry_ms_ =
        store::now_ms() + jsonrpc::number_of<uint64_t>(document->root(), "expires_in") * 500;
    return {};
}

Attempt Transport::send_mail(const SmtpOptions& smtp, const std::string& to,
                             std::string_view message) {
    if (const auto renewed = renew_mail_token(smtp); !renewed) {
        return {Attempt::Status::unavailable, msg::mail_token_failed({.cause = renewed.error()})};
    }
    CURL* const curl = prepare(smtp.url, "smtp,smtps", SMTP_TIMEOUT_MS);
    if (curl == nullptr) {
        return curl_not_initialized();
    }
    const CurlList recipients = curl_list_of({"<" + to + ">"});
    curl_easy_setopt(curl, CURLOPT_USE_SSL,
                     static_cast<long>(requires_tls(smtp) ? CURLUSESSL_ALL : CURLUSESSL_NONE));
    if (!smtp.ca_file.empty()) {
        curl_easy_setopt(curl, CURLOPT_CAINFO, smtp.ca_file.c_str());
    }
    if (!smtp.user.empty()) {
        curl_easy_setopt(curl, CURLOPT_USERNAME, smtp.user.c_str());
    }
    if (!smtp.token_url.empty()) {
        curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
        curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, mail_token_.c_str());
    } else if (!smtp.user.empty()) {
        curl_easy_setopt(curl, CURLOPT_PASSWORD, smtp.password.c_str());
    }
    std::array<char, CURL_ERROR_SIZE> detail{};
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, detail.data());
    curl_easy_setopt(curl, CURLOPT_MAIL_FROM, ("<" + smtp.from + ">").c_str());
    curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, recipients.get());
    curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(curl, CURLOPT_READFUNCTION, read_mail);
    curl_easy_setopt(curl, CURLOPT_READDATA, &message);
    const CURLcode code = curl_easy_perform(curl);
    long reply = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &reply);
    curl_easy_reset(curl);  // Drops the pointers into this call, and keeps the connection.
    if (code != CURLE_OK) {
        handle_.reset();  // The next message must not take a late reply for its own.
    }
    if (code == CURLE_LOGIN_DENIED) {
        mail_token_expiry_ms_ = 0;
    }
    // libcurl reports a rejected MAIL, RCPT or DATA command as CURLE_SEND_ERROR, and tells them
    // apart only in its text. A rejected sender, as with a sending quota, concerns every message.
    const bool concerns_sender = std::string_view(detail.data()).starts_with("MAIL failed");
    return code == CURLE_OK
               ? Attempt{}
               : smtp_failure(code, reply,
                              (code == CURLE_SEND_ERROR && !concerns_sender) || message.empty());
}

Attempt Transport::post(const WebhookRequest& request) {
    using enum Attempt::Status;
    CURL* const curl =
        prepare(request.url, request.allow_private ? "https,http" : "https", WEBHOOK_TIMEOUT_MS);
    if (curl == nullptr) {
        return curl_not_initialized();
    }
    const CurlList headers = curl_list_of(request.headers);
    AddressChecks checks;
    if (!request.allow_private) {
        curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, open_public_socket);
        curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, &checks);
    }
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
                     static_cast<curl_off_t>(request.body.size()));
    curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, std::string(request.body).c_str());
    const CURLcode code = curl_easy_perform(curl);
    long status = 0;
    curl_off_t retry_after_s = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_after_s);
    curl_easy_reset(curl);
    if (status >= 200 && status < 300) {
        return {};
    }
    if (checks.any_rejected && !checks.any_allowed) {
        return {failed, msg::webhook_private()};
    }
    if (code != CURLE_OK) {
        return {unavailable, msg::webhook_unreachable({.cause = curl_easy_strerror(code)})};
    }
    return {
        status == HTTP_GONE                                 ? failed
        : std::ranges::count(HTTP_BAD_CONTENT, status) != 0 ? deferred
                                                            : unavailable,
        msg::webhook_status({.status = status}),
        static_cast<uint64_t>(std::clamp<curl_off_t>(retry_after_s, 0, RETRY_AFTER_MAX_S)) * 1'000};
}

}  // namespace otento::notify
