// What the company's directory knows about an account. The module that serves SCIM supplies it.
#pragma once

#include <wallet/store/hook.hpp>

namespace otento::accounts {

struct Provisioning {
    bool is_enabled = false;  ///< True if SCIM has a token.
    bool has_record = false;  ///< True if a SCIM user leads to the account.
    bool is_active = false;   ///< True if such a user is active.
    bool is_admin = false;    ///< True if such a user is in the administrators' group.
    bool had_record = false;  ///< True if a SCIM user leads or has led to the account.

    [[nodiscard]] bool manages_profile() const { return is_enabled && has_record; }
};

inline store::Hook<const std::string&, Provisioning&> on_read_provisioning;

[[nodiscard]] inline Outcome<Provisioning> read_provisioning(sql::Database& database,
                                                             const std::string& user_id) {
    Provisioning out;
    TRY_VOID(on_read_provisioning.run(database, user_id, out));
    return out;
}

}  // namespace otento::accounts
