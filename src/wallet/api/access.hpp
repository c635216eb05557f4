// Authentication and authorization of API requests.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::api {

/// Identifies the caller by session cookie, API token or identity provider token. Returns nothing
/// if there is no valid cookie or API token, and an error for a bad provider token.
[[nodiscard]] Outcome<std::optional<users::Session>> authenticate(Context& context,
                                                                  sql::Database& database,
                                                                  const net::HttpRequest& http);
/// Returns true if the request carries a token of the identity provider. Verifying it may have to
/// wait for the provider.
[[nodiscard]] bool has_provider_token(const Context& context, const net::HttpRequest& http);
/// Applies the rate limit to a request without a login, by the client's IP address.
[[nodiscard]] Outcome<void> admit_anonymous(Context& context, const net::HttpRequest& http);
/// Checks the caller's request rate and role, and the scopes of an API token or the CSRF token of a
/// browser.
[[nodiscard]] Outcome<void> authorize(const Route& route, const Request& request);

/// Returns the account of a user whom the identity provider has authenticated, with the role that
/// their groups give. Creates the account on first use.
[[nodiscard]] Outcome<users::User> user_for_identity(Context& context, sql::Database& database,
                                                     const identity::Identity& identity);

/// Counts a rejected request for auditors. It writes to the database about once a second for each
/// reason and user, and ignores database errors. `user_id` is empty if the caller is unknown.
void report_rejection(Context& context, sql::Database& database, users::RejectionReason reason,
                      const std::string& user_id = {});
/// The background job that writes the rejections that report_rejection() has only counted.
[[nodiscard]] Outcome<bool> flush_rejections(Context& context, sql::Database& database);

}  // namespace otento::api
