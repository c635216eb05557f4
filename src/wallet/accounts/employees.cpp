#include <wallet/accounts/employees.hpp>

#include <wallet/accounts/user_changes.hpp>
#include <wallet/payments/recovery.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::accounts {
namespace {

/// The number of employees per database transaction, which bounds how long a payment waits.
constexpr size_t IMPORT_BATCH_MAX = 250;

/// An employee for whom the import has to write to the database.
struct ImportStep {
    size_t index = 0;
    users::UserProfile profile{};
    std::optional<users::AccountKey> account{};  ///< Has a value if the employee had no account.
};

users::UserProfile profile_of_employee(const Employee& employee) {
    const std::string email = users::normalize_email(employee.email);
    return {.issuer = users::IMPORT_ISSUER,
            .subject = email,
            .name = std::string(users::trim_spaces(employee.name)),
            .email = email,
            .email_verified = true};
}

std::vector<std::string> emails_of(std::span<const ImportStep> steps) {
    std::vector<std::string> out;
    for (const ImportStep& step : steps) {
        out.push_back(step.profile.email);
    }
    return out;
}

/// Returns the account that has or had the employee's address, or null if the employee needs a new
/// one.
const users::EmailHolder* trusted_holder(const std::vector<users::EmailHolder>& holders,
                                         const Employee& employee) {
    for (const users::EmailHolder& holder : holders) {
        if (holder.state == users::EmailState::unverified || holder.state != holders[0].state) {
            break;
        }
        // A file may still list a leaver, and never enables one. Only another name shows that the
        // line may describe a successor.
        const bool is_renamed =
            users::search_form(holder.user.name) != users::search_form(employee.name);
        const Evidence evidence{.same_address = true,
                                .owner_left = !holder.user.active && is_renamed,
                                .has_value = true};
        if (match_person(evidence) == Match::same_person) {
            return &holder;
        }
    }
    return nullptr;
}

/// Returns the user with the employee's details, or nothing if they change nothing.
std::optional<User> with_imported_fields(User user, const Employee& employee) {
    bool changed = !user.named_by_hr || user.name != users::trim_spaces(employee.name);
    user.take_hr_name(std::string(users::trim_spaces(employee.name)));
    const auto take = [&](std::string& stored, std::string_view typed) {
        const std::string_view text = users::trim_spaces(typed);
        if (!text.empty() && text != stored) {
            stored = text;
            changed = true;
        }
    };
    take(user.department, employee.department);
    take(user.reading, employee.reading);
    return changed ? std::optional(std::move(user)) : std::nullopt;
}

/// Returns an existing account as the import leaves it, or nothing if it stays the same.
std::optional<User> imported_update(const users::EmailHolder& holder, const Employee& employee) {
    return holder.state == users::EmailState::current ? with_imported_fields(holder.user, employee)
                                                      : std::nullopt;
}

/// Finds the employees who need a write and creates the missing keys, without holding a lock.
Outcome<std::vector<ImportStep>> plan_import(sql::Database& database, custody::Signer& signer,
                                             std::span<const Employee> employees) {
    std::vector<ImportStep> all;
    for (size_t i = 0; i < employees.size(); ++i) {
        all.push_back({.index = i, .profile = profile_of_employee(employees[i])});
    }
    TRY(const auto holders, users::find_holders_of_emails(database, emails_of(all)));
    std::vector<users::AccountOrigin> origins;
    for (const ImportStep& step : all) {
        if (trusted_holder(holders[step.index], employees[step.index]) == nullptr) {
            origins.push_back({.issuer = step.profile.issuer, .subject = step.profile.subject});
        }
    }
    TRY(auto ids, users::new_user_ids(database, origins));
    auto next_id = ids.begin();
    std::vector<ImportStep> out;
    for (ImportStep& step : all) {
        bool needs_write = true;
        if (const users::EmailHolder* const holder =
                trusted_holder(holders[step.index], employees[step.index])) {
            needs_write = imported_update(*holder, employees[step.index]).has_value();
        } else {
            TRY(step.account, users::create_account_key(signer, std::move(*next_id++)));
        }
        if (needs_write) {
            out.push_back(std::move(step));
        }
    }
    return out;
}

/// Updates the account that has an employee's address now. Returns true if it has changed.
Outcome<bool> update_imported_account(sql::Database& database, const std::string& email,
                                      const Employee& employee) {
    TRY(const auto holders, users::find_email_holders(database, email));
    const users::EmailHolder* const holder = trusted_holder(holders, employee);
    if (holder == nullptr) {
        return false;
    }
    const auto updated = imported_update(*holder, employee);
    if (updated) {
        TRY_VOID(users::save_user_details(database, holder->user, *updated));
    }
    return updated.has_value();
}

/// Creates the new accounts together, and then applies the other lines in their order. It looks
/// the employees up again, because a login may have created an account since the plan was made.
Outcome<void> apply_import(sql::Database& database, std::span<const ImportStep> steps,
                           std::span<const Employee> employees, std::span<ImportResult> results) {
    TRY_VOID(users::lock_users(database));
    const std::vector<std::string> emails = emails_of(steps);
    TRY(const auto holders, users::find_holders_of_emails(database, emails));
    TRY(std::set<std::string> taken, find_proposed_addresses(database, emails));
    std::vector<users::NewUser> added;
    std::vector<std::pair<const User*, size_t>> leavers;  // With the index of the new account.
    for (size_t i = 0; i < steps.size(); ++i) {
        const ImportStep& step = steps[i];
        if (step.account && trusted_holder(holders[i], employees[step.index]) == nullptr &&
            taken.insert(emails[i]).second) {
            const Employee& employee = employees[step.index];
            if (!holders[i].empty() && holders[i][0].state == users::EmailState::current) {
                leavers.emplace_back(&holders[i][0].user, added.size());
                TRY_VOID(release_imported_identity(database, emails[i]));
            }
            added.push_back({.profile = step.profile,
                             .account = *step.account,
                             .department = std::string(users::trim_spaces(employee.department)),
                             .reading = std::string(users::trim_spaces(employee.reading))});
            results[step.index] = ImportResult::created;
        }
    }
    TRY(const auto users, users::insert_users(database, added));
    for (const auto& [leaver, index] : leavers) {
        TRY_VOID(report_conflict(database, *leaver, users[index]));
    }
    for (const ImportStep& step : steps) {
        if (results[step.index] != ImportResult::created) {
            TRY(const bool updated,
                update_imported_account(database, step.profile.email, employees[step.index]));
            results[step.index] = updated ? ImportResult::updated : ImportResult::unchanged;
        }
    }
    return {};
}

bool is_one_line(std::string_view text, size_t bytes_max) {
    return users::valid_prefix(text, bytes_max) == text &&
           std::ranges::none_of(text, [](char c) { return static_cast<uint8_t>(c) < ' '; });
}

}  // namespace

Outcome<std::string> parse_department(std::string_view text) {
    const std::string_view name = users::trim_spaces(text);
    if (!is_one_line(name, DEPARTMENT_BYTES_MAX)) {
        return fail(INVALID_REQUEST, msg::department_invalid({.max = DEPARTMENT_BYTES_MAX}));
    }
    return std::string(name);
}

Outcome<std::string> parse_reading(std::string_view text) {
    const std::string_view reading = users::trim_spaces(text);
    // With an address as the reading, a user would appear in searches for a colleague's address.
    if (!is_one_line(reading, users::USER_NAME_BYTES_MAX) ||
        users::search_form(reading).contains('@')) {
        return fail(INVALID_REQUEST, msg::reading_invalid({.max = users::USER_NAME_BYTES_MAX}));
    }
    return std::string(reading);
}

Outcome<void> release_imported_identity(sql::Database& database, const std::string& subject) {
    TRY_VOID(database.run("UPDATE people SET subject = id WHERE issuer = $1 AND subject = $2",
                          {std::string(users::IMPORT_ISSUER), subject}));
    return {};
}

Outcome<void> validate_employee(const Employee& employee) {
    const std::string_view name = users::trim_spaces(employee.name);
    if (name.empty() || users::normalize_email(employee.email).empty()) {
        return fail(INVALID_REQUEST, msg::name_and_email_required());
    }
    if (users::valid_prefix(name, users::USER_NAME_BYTES_MAX) != name) {
        return fail(INVALID_REQUEST, msg::name_invalid({.max = users::USER_NAME_BYTES_MAX}));
    }
    TRY_VOID(parse_department(employee.department));
    TRY_VOID(parse_reading(employee.reading));
    return {};
}

Outcome<std::vector<ImportResult>> import_employees(sql::Database& database,
                                                    custody::Signer& signer,
                                                    std::span<const Employee> employees) {
    for (const Employee& employee : employees) {
        TRY_VOID(validate_employee(employee));
    }
    std::vector<ImportResult> out(employees.size(), ImportResult::unchanged);
    for (size_t first = 0; first < employees.size(); first += IMPORT_BATCH_MAX) {
        const size_t count = std::min(IMPORT_BATCH_MAX, employees.size() - first);
        const auto batch = employees.subspan(first, count);
        TRY(const auto steps, plan_import(database, signer, batch));
        if (!steps.empty()) {
            TRY_VOID(sql::transact(database, [&] {
                return apply_import(database, steps, batch, std::span(out).subspan(first, count));
            }));
        }
    }
    return out;
}

}  // namespace otento::accounts
