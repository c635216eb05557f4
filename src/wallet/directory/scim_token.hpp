// The bearer token with which an identity provider uses SCIM. It opens no other route.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::directory {

/// Creates the token, which replaces an earlier one, and returns its secret.
[[nodiscard]] Outcome<std::string> create_scim_token(sql::Database& database,
                                                     const users::User& admin);
/// Deletes the token. Provisioned users and groups stay.
[[nodiscard]] Outcome<void> delete_scim_token(sql::Database& database, const users::User& admin);
/// Returns the administrator who created a token, or nothing if the token is not the current one.
/// Records the time of the request.
[[nodiscard]] Outcome<std::optional<users::User>> use_scim_token(sql::Database& database,
                                                                 std::string_view token);

struct ScimStatus {
    std::optional<users::User> creator{};  ///< Has no value while there is no token.
    uint64_t created_ms = 0;
    uint64_t last_request_ms = 0;  ///< 0 if the token has not been used.
    uint64_t users = 0;
    uint64_t groups = 0;
};
[[nodiscard]] Outcome<ScimStatus> read_scim_status(sql::Database& database);

}  // namespace otento::directory
