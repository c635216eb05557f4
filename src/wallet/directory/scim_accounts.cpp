#include <wallet/directory/scim_accounts.hpp>

#include <common/base/ascii.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/employees.hpp>
#include <wallet/payments/user_changes.hpp>
#include <wallet/payments/user_emails.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

using payments::EmailHolder;
using payments::EmailState;
using payments::User;

/// The first UTF-8 byte of kana, kanji and hangul is at least this.
constexpr uint8_t FIRST_CJK_LEAD_BYTE = 0xe3;

/// Returns text that fits one line of a page.
std::string one_line(std::string_view text, size_t bytes_max) {
    std::string out(payments::valid_prefix(payments::trim_spaces(text), bytes_max));
    std::ranges::replace_if(out, [](char c) { return static_cast<uint8_t>(c) < ' '; }, ' ');
    return std::string(payments::trim_spaces(out));
}

/// Returns the name that colleagues see, or an empty string if the user has no name.
std::string name_of(const Resource& user) {
    const std::string& given = user.text("name", "givenName");
    const std::string& family = user.text("name", "familyName");
    const bool family_first =
        !family.empty() && static_cast<uint8_t>(family[0]) >= FIRST_CJK_LEAD_BYTE;
    for (const std::string& text : {user.text("displayName"), user.text("name", "formatted"),
                                    family_first ? family + " " + given : given + " " + family}) {
        if (std::string name = one_line(text, payments::USER_NAME_BYTES_MAX); !name.empty()) {
            return name;
        }
    }
    return {};
}

/// Returns true if an account with the address `email` belongs to the SCIM user.
ScimResult<bool> is_own_account(const ScimContext& context, const EmailHolder& holder,
                                const std::string& email, const Resource& user) {
    if (holder.state == EmailState::unverified) {
        // Any visitor could have typed the address, so the login's subject must match, too.
        TRY(const auto rows,
            context.database.run("SELECT 1 FROM people WHERE id = $1 AND subject = $2",
                                 {holder.user.id, user.text("externalId")}));
        return !rows.empty();
    }
    if (holder.state == EmailState::current) {
        return true;
    }
    // A former address may belong to a new employee by now, unless a merge made it a former one.
    TRY(const auto merged, payments::merged_accounts(context.database, holder.user.id));
    return std::ranges::any_of(merged, [&](const User& duplicate) {
        return payments::normalize_email(duplicate.email) == email;
    });
}

/// Returns true if a disabled account belonged to an employee with another number.
ScimResult<bool> is_predecessor(const ScimContext& context, const User& account,
                                const Resource& user) {
    const std::string& number = user.text("employeeNumber");
    if (account.active || number.empty()) {
        return false;
    }
    TRY(const auto deleted, context.database.run("SELECT employee_number FROM scim_deleted_users "
                                                 "WHERE person = $1 ORDER BY deleted_ms DESC",
                                                 {account.id}));
    std::string earlier = deleted.empty() ? "" : deleted[0].text(0);
    TRY(const auto current,
        context.database.run("SELECT id FROM scim_users WHERE person = $1", {account.id}));
    if (!current.empty()) {
        TRY(const Resource other, load_resource(context, USER_TYPE, current[0].text(0)));
        earlier = other.text("employeeNumber");
    }
    return !earlier.empty() && earlier != number;
}

ScimResult<std::optional<User>> match_by_address(const ScimContext& context, const Resource& user) {
    for (const std::string& email :
         {address_of(user), payments::normalize_email(user.text("userName"))}) {
        TRY(auto holders, payments::find_email_holders(context.database, email));
        for (EmailHolder& holder : holders) {
            TRY(const bool is_own, is_own_account(context, holder, email, user));
            TRY(const bool is_other_employee, is_predecessor(context, holder.user, user));
            if (is_own && !is_other_employee) {
                return std::optional(std::move(holder.user));
            }
        }
    }
    return std::optional<User>{};
}

/// Finds a returning employee whose address has changed.
ScimResult<std::optional<User>> match_deleted_user(const ScimContext& context,
                                                   const Resource& user) {
    const std::pair<std::string_view, std::string> keys[] = {
        {"employee_number", user.text("employeeNumber")},
        {"external_id", user.text("externalId")},
        {"name_key", address_of(user).empty() ? lowercase(user.text("userName")) : ""}};
    for (const auto& [column, value] : keys) {
        if (value.empty()) {
            continue;
        }
        TRY(const auto rows,
            context.database.run(fmt::format("SELECT person FROM scim_deleted_users WHERE {} = $1 "
                                             "ORDER BY deleted_ms DESC LIMIT 1",
                                             column),
                                 {value}));
        if (rows.empty()) {
            continue;
        }
        TRY(User account, find_profile(context.database, rows[0].text(0)));
        TRY(const bool is_other_employee, is_predecessor(context, account, user));
        if (!account.active && !is_other_employee) {
            return std::optional(std::move(account));
        }
    }
    return std::optional<User>{};
}

ScimResult<void> copy_address(const ScimContext& context, const User& account,
                              const UserTransition& user) {
    const std::string email = address_of(user.after);
    if (email.empty() || !account.active) {
        return {};
    }
    const bool is_changed = email != address_of(user.before);
    TRY(const auto holders, payments::find_email_holders(context.database, email));
    for (const EmailHolder& holder : holders) {
        if (holder.user.id == account.id) {
            // A login has already replaced the address that the SCIM user still has.
            if (holder.state == EmailState::former && !is_changed) {
                return {};
            }
        } else if (is_changed && holder.state == EmailState::current && holder.user.active) {
            TRY(const bool is_provisioned, is_managed(context.database, holder.user.id));
            if (is_provisioned) {
                return Err(
                    ScimError(UNIQUENESS, fmt::format("another User has the address {}", email)));
            }
        }
    }
    TRY_VOID(payments::request_address_change(context.database, context.admin, account, email));
    return {};
}

}  // namespace

std::string address_of(const Resource& user) {
    std::string out = payments::normalize_email(user.text("userName"));
    int best = 0;
    for (const Item& item : user.items("emails")) {
        const int rank = part_of(item, "primary") == "true"                   ? 3
                         : equal_ignoring_case(part_of(item, "type"), "work") ? 2
                                                                              : 1;
        std::string email = payments::normalize_email(part_of(item, "value"));
        if (!email.empty() && rank > best) {
            out = std::move(email);
            best = rank;
        }
    }
    return out;
}

ScimResult<std::optional<User>> match_account(const ScimContext& context, const Resource& user) {
    TRY(auto account, match_by_address(context, user));
    if (account) {
        return account;
    }
    return match_deleted_user(context, user);
}

ScimResult<User> create_account(const ScimContext& context, const Resource& user) {
    const std::string email = address_of(user);
    TRY(const bool is_proposed, payments::is_proposed_address(context.database, email));
    if (is_proposed) {
        return Err(ScimError(
            UNIQUENESS, fmt::format("the address {} waits for approval for another User", email)));
    }
    const std::string name = name_of(user);
    // The identity is that of an import, so that the account has the same key after a restore.
    const payments::UserProfile profile{
        .issuer = payments::IMPORT_ISSUER,
        .subject = email.empty() ? "scim " + lowercase(user.text("userName")) : email,
        .name = !name.empty()    ? name
                : !email.empty() ? email
                                 : one_line(user.text("userName"), payments::USER_NAME_BYTES_MAX),
        .email = email,
        .email_verified = true};
    // A predecessor who never logged in still has this identity.
    TRY_VOID(
        context.database.run("UPDATE people SET subject = id WHERE issuer = $1 AND subject = $2",
                             {profile.issuer, profile.subject}));
    TRY(const auto key, payments::create_account_key(context.database, context.signer, profile));
    TRY(User account, payments::insert_user(context.database, profile, key));
    return account;
}

ScimResult<void> copy_attributes(const ScimContext& context, const std::string& account_id,
                                 const UserTransition& user) {
    TRY(const User before, find_profile(context.database, account_id));
    User after = before;
    // An unchanged name is not copied, because a login may have supplied a better one.
    if (std::string name = name_of(user.after); !name.empty() && name != name_of(user.before)) {
        after.name = std::move(name);
    }
    const std::string& department = user.after.text("department");
    if (!department.empty() || !user.before.text("department").empty()) {
        after.department = one_line(department, payments::DEPARTMENT_BYTES_MAX);
    }
    if (after.name != before.name || after.department != before.department) {
        TRY_VOID(payments::save_user_details(context.database, before, after));
        if (!user.before.values.empty()) {
            TRY_VOID(payments::record_audit_event(
                context.database, context.admin,
                fmt::format("SCIM gave {} the name \"{}\" and the department \"{}\"",
                            account_label(before), after.name, after.department)));
        }
    }
    const std::string& tag = user.after.text("preferredLanguage");
    const std::string language = lowercase(tag.substr(0, tag.find_first_of("-_,;")));
    if (!before.language && payments::language_from(language) &&
        tag != user.before.text("preferredLanguage")) {
        TRY_VOID(context.database.run("UPDATE people SET language = $2 WHERE id = $1",
                                      {before.id, language}));
    }
    return copy_address(context, after, user);
}

std::string account_label(const User& account) {
    return fmt::format("{} ({})", account.name,
                       account.email.empty() ? "no address" : account.email);
}

}  // namespace otento::directory
