// Authentication and authorization of API requests.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::api {

/// Identifies the caller by session cookie, API token or identity provider token. Returns nothing
/// if there is no valid cookie or API token, and an error for a bad provider token.
[[nodiscard]] payments::Outcome<std::optional<payments::Session>> authenticate(
    Context& context, sql::Database& database, const net::HttpRequest& http);
/// Checks the caller's role, and the scopes of an API token or the CSRF token of a browser.
[[nodiscard]] payments::Outcome<void> authorize(const Route& route, const Request& request);

/// Returns the account of a user whom the identity provider has authenticated, with the role that
/// their groups give. Creates the account on first use.
[[nodiscard]] payments::Outcome<payments::User> user_for_identity(
    Context& context, sql::Database& database, const identity::Identity& identity);

/// Logs a rejected request for auditors, unless another one had the same reason in the last 100 ms.
/// Database errors are ignored. `user_id` is empty if the caller is unknown.
void report_rejection(Context& context, sql::Database& database, payments::RejectionReason reason,
                      const std::string& user_id = {});

}  // namespace otento::api
