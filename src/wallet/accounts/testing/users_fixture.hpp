// A wallet database into which tests log in and import users.
#pragma once

#include <gtest/gtest.h>
#include <wallet/accounts/logins.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_search.hpp>

#include <set>

namespace otento::accounts {

using users::Role;

class UsersTest : public ::testing::Test {
  protected:
    UsersTest() { EXPECT_TRUE(users::prepare_tables(*database)); }

    Outcome<User> log_in(users::UserProfile profile, const LoginPolicy& rules = {}) {
        profile.issuer = "provider";
        return sync_provider_user(*database, signer, profile, rules);
    }
    /// Logs in with the verified address NAME@x.
    User verified(const std::string& name, std::optional<Role> group_role = {},
                  const LoginPolicy& rules = {}) {
        return log_in({.subject = name,
                       .name = name,
                       .email = name + "@x",
                       .email_verified = true,
                       .group_role = group_role},
                      rules)
            .value();
    }
    User imported(const std::string& name, const std::string& email) {
        return register_user(*database, signer,
                             {.issuer = users::IMPORT_ISSUER, .name = name, .email = email})
            .value();
    }
    /// Returns the ID of the user whom an address pays, or the error code.
    std::string payee(const std::string& email) {
        const auto found = users::find_payee(*database, email);
        return found ? found->user.id : std::string(found.error().code.name);
    }
    /// Returns the names of all matching users, read in pages of two.
    std::multiset<std::string> found(const std::string& text, bool for_admin = false) {
        std::multiset<std::string> out;
        users::UserQuery query{
            .text = text, .include_disabled = for_admin, .limit = 2, .cache = &texts};
        do {
            const users::UserPage page = users::list_users(*database, query).value();
            for (const User& user : page.users) {
                out.insert(user.name);
            }
            query.after = page.next;
        } while (!query.after.empty());
        return out;
    }
    users::UserTextCache texts;
    int64_t number(std::string_view query) { return database->run(query).value()[0].number(); }

    using Names = std::multiset<std::string>;
    const SystemClock clock;
    std::unique_ptr<sql::Database> database = *sql::open_database(":memory:");
    custody::LocalSigner signer{Hash{}, custody::PolicyOptions{.chain_id = 1337}, clock};
};

}  // namespace otento::accounts
