// The operator's settings for email, Slack and webhooks.
#pragma once

#include <common/base/result.hpp>

#include <string>

namespace otento::notify {

struct SmtpOptions {
    std::string url{};  ///< An smtp:// or smtps:// URL. Empty disables email.
    std::string from{};
    std::string user{};
    std::string password{};
    std::string ca_file{};  ///< Empty uses the system's certificates.
    bool allow_plaintext = false;
    /// The OAuth token endpoint. If it is set, `password` is the secret of the application
    /// `client`.
    std::string token_url{};
    std::string client{};
    std::string scope{};
};

struct SlackOptions {
    std::string token{};  ///< The bot token. Empty disables messages and matching by email.
    std::string api_url{};
};

struct Options {
    std::string public_url{};  ///< The URL of the wallet's pages, for links in messages.
    SmtpOptions smtp{};
    SlackOptions slack{};
    bool allow_private_webhooks = false;
};

/// Returns the options with the URLs in their normal form, or says which flag is invalid.
[[nodiscard]] Result<Options, std::string> check_options(Options options);
/// Returns true if mail may be sent only over TLS.
[[nodiscard]] bool requires_tls(const SmtpOptions& smtp);

}  // namespace otento::notify
