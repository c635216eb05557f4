#include <wallet/directory/scim_accounts.hpp>

#include <common/base/ascii.hpp>
#include <wallet/accounts/employees.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

using accounts::compare_known;
using accounts::Comparison;
using accounts::Evidence;
using accounts::Match;
using users::EmailHolder;
using users::EmailState;
using users::User;

/// Each finds leavers by the value $1: an employee number, a provider ID, or a user name.
constexpr std::string_view SELECT_LEAVERS[] = {
    "SELECT id FROM people WHERE employee_number = $1 AND employee_number <> '' LIMIT 10",
    R"(SELECT person FROM scim_deleted_users WHERE external_id = $1
       UNION SELECT person FROM scim_users WHERE external_id = $1 AND active = 0 LIMIT 10)",
    "SELECT person FROM scim_deleted_users WHERE name_key = $1 LIMIT 10"};

/// The first UTF-8 byte of kana, kanji and hangul is at least this.
constexpr uint8_t FIRST_CJK_LEAD_BYTE = 0xe3;

/// Returns text that fits one line of a page.
std::string one_line(std::string_view text, size_t bytes_max) {
    std::string out(users::valid_prefix(users::trim_spaces(text), bytes_max));
    std::ranges::replace_if(out, [](char c) { return static_cast<uint8_t>(c) < ' '; }, ' ');
    return std::string(users::trim_spaces(out));
}

/// Returns the name that colleagues see, or an empty string if the user has no name.
std::string name_of(const Resource& user) {
    const std::string& given = user.text("name", "givenName");
    const std::string& family = user.text("name", "familyName");
    const bool family_first =
        !family.empty() && static_cast<uint8_t>(family[0]) >= FIRST_CJK_LEAD_BYTE;
    for (const std::string& text : {user.text("displayName"), user.text("name", "formatted"),
                                    family_first ? family + " " + given : given + " " + family}) {
        if (std::string name = one_line(text, users::USER_NAME_BYTES_MAX); !name.empty()) {
            return name;
        }
    }
    return {};
}

/// Compares the SCIM user's name with the one that HR has given an account.
Comparison compare_names(const User& account, const Resource& user) {
    return compare_known(account.named_by_hr ? users::search_form(account.name) : "",
                         users::search_form(name_of(user)));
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
    // The directory has the current address of an account that it provisions.
    TRY(const auto directory, accounts::read_provisioning(context.database, holder.user.id));
    TRY(const auto merged, users::merged_accounts(context.database, holder.user.id));
    return !directory.has_record && std::ranges::any_of(merged, [&](const User& duplicate) {
        return users::normalize_email(duplicate.email) == email;
    });
}

/// Completes the evidence about an account with what the wallet has stored, and decides.
/// @param number  The employee number that the request gives the person, or an empty string.
ScimResult<AccountMatch> judge(const ScimContext& context, User account, std::string_view number,
                               Evidence evidence) {
    TRY(const auto directory, accounts::read_provisioning(context.database, account.id));
    TRY(const auto employment, accounts::read_employment(context.database, account.id));
    evidence.owner_left = employment.rehire == accounts::Rehire::unproven ||
                          (!account.active && !directory.is_active && directory.had_record);
    evidence.employee_number = compare_known(employment.number, number);
    TRY(evidence, accounts::with_account_use(context.database, account, evidence));
    // A second SCIM user for a provisioned account is rejected, whoever it describes.
    const bool is_taken = directory.is_active && !evidence.same_record;
    return AccountMatch{
        .account = std::move(account),
        .match = is_taken ? Match::same_person : match_person(evidence),
        .owner_left = evidence.owner_left,
        .is_proven = evidence.employee_number == Comparison::same &&
                     (!evidence.same_record || evidence.provider_id == Comparison::different)};
}

/// Returns the accounts that have the user's address, with their relation to the user.
ScimResult<std::vector<AccountMatch>> match_by_address(const ScimContext& context,
                                                       const Resource& user) {
    std::vector<AccountMatch> out;
    for (const std::string& email :
         {address_of(user), users::normalize_email(user.text("userName"))}) {
        TRY(auto holders, users::find_email_holders(context.database, email));
        for (EmailHolder& holder : holders) {
            TRY(const bool has_address, is_own_account(context, holder, email, user));
            if (has_address) {
                const Evidence evidence{.name = compare_names(holder.user, user),
                                        .same_address = true};
                TRY(out.emplace_back(),
                    judge(context, std::move(holder.user), user.text("employeeNumber"), evidence));
            }
        }
    }
    return out;
}

/// Adds the disabled accounts of leavers who may be returning under another address.
ScimResult<void> match_leavers(const ScimContext& context, const Resource& user,
                               std::vector<AccountMatch>& out) {
    const std::pair<std::string, Evidence> keys[] = {
        {user.text("employeeNumber"), {}},
        {user.text("externalId"), {.provider_id = Comparison::same}},
        {address_of(user).empty() ? lowercase(user.text("userName")) : "", {.same_address = true}}};
    for (size_t i = 0; i < std::size(keys); ++i) {
        if (keys[i].first.empty()) {
            continue;
        }
        TRY(const auto rows, context.database.run(SELECT_LEAVERS[i], {keys[i].first}));
        for (const sql::Row& row : rows) {
            TRY(User account, users::find_owner(context.database, row.text()));
            if (!account.active) {
                Evidence evidence = keys[i].second;
                evidence.name = compare_names(account, user);
                TRY(out.emplace_back(),
                    judge(context, std::move(account), user.text("employeeNumber"), evidence));
            }
        }
    }
    return {};
}

ScimResult<void> copy_address(const ScimContext& context, const User& account,
                              const UserTransition& user) {
    const std::string email = address_of(user.after);
    if (email.empty() || !account.active) {
        return {};
    }
    const bool is_changed = email != address_of(user.before);
    TRY(const auto holders, users::find_email_holders(context.database, email));
    for (const EmailHolder& holder : holders) {
        if (holder.user.id == account.id) {
            // A login has already replaced the address that the SCIM user still has.
            if (holder.state == EmailState::former && !is_changed) {
                return {};
            }
        } else if (is_changed && holder.state == EmailState::current && holder.user.active) {
            TRY(const auto directory,
                accounts::read_provisioning(context.database, holder.user.id));
            if (directory.manages_profile()) {
                return Err(
                    ScimError(UNIQUENESS, fmt::format("another User has the address {}", email)));
            }
        }
    }
    TRY_VOID(accounts::request_address_change(context.database, context.admin, account, email));
    return {};
}

}  // namespace

std::string address_of(const Resource& user) {
    std::string out = users::normalize_email(user.text("userName"));
    int best = 0;
    for (const Item& item : user.items("emails")) {
        const int rank = part_of(item, "primary") == "true"                   ? 3
                         : equal_ignoring_case(part_of(item, "type"), "work") ? 2
                                                                              : 1;
        std::string email = users::normalize_email(part_of(item, "value"));
        if (!email.empty() && rank > best) {
            out = std::move(email);
            best = rank;
        }
    }
    return out;
}

ScimResult<std::optional<AccountMatch>> match_account(const ScimContext& context,
                                                      const Resource& user) {
    TRY(auto candidates, match_by_address(context, user));
    TRY_VOID(match_leavers(context, user, candidates));
    for (const Match wanted : {Match::same_person, Match::conflict}) {
        if (auto found = std::ranges::find(candidates, wanted, &AccountMatch::match);
            found != candidates.end()) {
            return std::optional(std::move(*found));
        }
    }
    return std::optional<AccountMatch>{};
}

ScimResult<AccountMatch> match_linked_account(const ScimContext& context,
                                              const std::string& account_id,
                                              const UserTransition& user) {
    TRY(User account, users::find_owner(context.database, account_id));
    const Evidence evidence{
        .provider_id = compare_known(user.before.text("externalId"), user.after.text("externalId")),
        .name = compare_known(name_of(user.before), name_of(user.after)),
        .same_record = true};
    // A PATCH request for a successor without a number leaves the predecessor's in place.
    const std::string& number = user.after.text("employeeNumber");
    const bool may_be_stale = user.is_patch && number == user.before.text("employeeNumber") &&
                              evidence.provider_id == Comparison::different;
    return judge(context, std::move(account), may_be_stale ? "" : number, evidence);
}

ScimResult<User> create_account(const ScimContext& context, const Resource& user) {
    const std::string email = address_of(user);
    TRY(const bool is_proposed, accounts::is_proposed_address(context.database, email));
    if (is_proposed) {
        return Err(ScimError(
            UNIQUENESS, fmt::format("the address {} waits for approval for another User", email)));
    }
    const std::string name = name_of(user);
    // The identity is that of an import, so that the account has the same key after a restore.
    const users::UserProfile profile{
        .issuer = users::IMPORT_ISSUER,
        .subject = email.empty() ? "scim " + lowercase(user.text("userName")) : email,
        .name = !name.empty()    ? name
                : !email.empty() ? email
                                 : one_line(user.text("userName"), users::USER_NAME_BYTES_MAX),
        .email = email,
        .email_verified = true};
    TRY_VOID(accounts::release_imported_identity(context.database, profile.subject));
    TRY(const auto key, users::create_account_key(context.database, context.signer, profile));
    TRY(User account, users::insert_user(context.database, profile, key));
    return account;
}

ScimResult<void> copy_attributes(const ScimContext& context, const std::string& account_id,
                                 const UserTransition& user) {
    TRY(const User before, users::find_owner(context.database, account_id));
    User after = before;
    // An unchanged name does not replace one that an import has supplied since.
    if (std::string name = name_of(user.after);
        !name.empty() && (name != name_of(user.before) || !before.named_by_hr)) {
        after.take_hr_name(std::move(name));
    }
    if (const std::string& number = user.after.text("employeeNumber"); !number.empty()) {
        TRY_VOID(context.database.run("UPDATE people SET employee_number = $2 WHERE id = $1",
                                      {before.id, number}));
    }
    const std::string& department = user.after.text("department");
    if (!department.empty() || !user.before.text("department").empty()) {
        after.department = one_line(department, accounts::DEPARTMENT_BYTES_MAX);
    }
    if (after.name != before.name || after.named_by_hr != before.named_by_hr ||
        after.department != before.department) {
        TRY_VOID(users::save_user_details(context.database, before, after));
        if (!user.before.values.empty()) {
            TRY_VOID(approvals::record_audit_event(
                context.database, context.admin,
                msg::scim_changed_profile({.department = after.department,
                                           .name = after.name,
                                           .user = account_label(before)})));
        }
    }
    const std::string& tag = user.after.text("preferredLanguage");
    const std::string language = lowercase(tag.substr(0, tag.find_first_of("-_,;")));
    if (!before.language && language_from(language) &&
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
