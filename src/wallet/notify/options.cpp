#include <wallet/notify/options.hpp>

#include <wallet/notify/addresses.hpp>
#include <wallet/notify/email.hpp>
#include <wallet/notify/transport.hpp>

#include <algorithm>

namespace otento::notify {
namespace {

Result<void, std::string> check_smtp_options(const SmtpOptions& smtp) {
    if (smtp.url.empty()) {
        if (!smtp.from.empty() || !smtp.user.empty()) {
            return Err(std::string("--smtp-from and --smtp-user require --smtp-url"));
        }
        return {};
    }
    // The message leaves out the URL, because it may contain a password.
    const auto url = parse_url(smtp.url);
    if (!url || (url->scheme != "smtp" && url->scheme != "smtps") || url->has_login) {
        return Err(std::string(
            "invalid --smtp-url: expected smtp://HOST:PORT or smtps://HOST:PORT; give the login "
            "with --smtp-user and --smtp-password"));
    }
    if (!is_deliverable_address(smtp.from)) {
        return Err(std::string(
            "--smtp-url requires --smtp-from with a plain address, such as coin@example.com"));
    }
    if (smtp.user.empty() != smtp.password.empty()) {
        return Err(std::string(
            "an SMTP login needs both --smtp-user and a password, which comes from the file "
            "--smtp-password or from OTENTO_SMTP_PASSWORD"));
    }
    if (smtp.token_url.empty() && smtp.client.empty()) {
        return {};
    }
    const auto token_url = parse_url(smtp.token_url);
    if (smtp.client.empty() || smtp.user.empty() || !token_url ||
        (token_url->scheme != "https" &&
         (token_url->scheme != "http" || !is_loopback(token_url->host)))) {
        return Err(std::string(
            "an SMTP login with OAuth needs --smtp-token-url with an HTTPS URL, --smtp-client, "
            "--smtp-user, and the client secret in --smtp-password"));
    }
    return {};
}

Result<void, std::string> check_slack_options(const SlackOptions& slack) {
    if (slack.token.empty()) {
        return {};
    }
    if (!std::ranges::all_of(slack.token, [](char c) { return c > ' ' && c < 0x7f; })) {
        return Err(std::string(
            "invalid --slack-token: the token contains a space or a character that is not ASCII"));
    }
    const auto url = parse_url(slack.api_url);
    if (!url || (url->scheme != "https" && (url->scheme != "http" || !is_loopback(url->host)))) {
        return Err(std::string(
            "invalid --slack-url: expected an HTTPS URL, or an HTTP URL of a loopback address"));
    }
    return {};
}

}  // namespace

Result<Options, std::string> check_options(Options options) {
    TRY_VOID(check_smtp_options(options.smtp));
    TRY_VOID(check_slack_options(options.slack));
    for (std::string* url : {&options.public_url, &options.slack.api_url}) {
        if (!url->ends_with('/')) {
            url->push_back('/');
        }
    }
    return options;
}

bool requires_tls(const SmtpOptions& smtp) {
    const auto url = parse_url(smtp.url);
    if (!url || url->scheme == "smtps") {
        return true;
    }
    return !smtp.allow_plaintext && (!is_loopback(url->host) || !smtp.ca_file.empty());
}

}  // namespace otento::notify
