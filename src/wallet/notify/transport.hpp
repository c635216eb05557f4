// Sends mail and webhook requests with libcurl. net::HttpClient can neither speak SMTP nor check
// the address to which it connects.
#pragma once

#include <wallet/notify/attempt.hpp>
#include <wallet/notify/options.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

namespace otento::notify {

struct UrlParts {
    std::string scheme{};
    std::string host{};  ///< An IPv6 address has square brackets.
    bool has_login = false;
};
/// Parses an absolute URL as libcurl will. Returns nothing unless it is valid and printable ASCII.
[[nodiscard]] std::optional<UrlParts> parse_url(const std::string& url);

struct WebhookRequest {
    std::string url{};
    std::vector<std::string> headers{};
    std::string_view body{};
    bool allow_private = false;  ///< If false, the client connects only to public addresses.
};

/// Keeps its connection open between messages. It uses no proxy and follows no redirect. Only one
/// thread may use it at a time.
class Transport {
  public:
    /// @param interrupted  Called about once a second. Returning true ends the attempt.
    explicit Transport(std::function<bool()> interrupted) : interrupted_(std::move(interrupted)) {}

    /// Sends a complete message (RFC 5322) to one recipient.
    [[nodiscard]] Attempt send_mail(const SmtpOptions& smtp, const std::string& to,
                                    std::string_view message);
    [[nodiscard]] Attempt post(const WebhookRequest& request);

  private:
    /// Returns the libcurl handle with only the settings that all requests share, or null.
    [[nodiscard]] void* prepare(const std::string& url, const char* protocols, long timeout_ms);

    /// Gets an OAuth access token for the mail server if it needs one and the last is too old.
    [[nodiscard]] Result<void, std::string> renew_mail_token(const SmtpOptions& smtp);

    std::string mail_token_;
    uint64_t mail_token_expiry_ms_ = 0;
    std::function<bool()> interrupted_;
    std::unique_ptr<void, void (*)(void*)> handle_{nullptr, nullptr};
};

}  // namespace otento::notify
