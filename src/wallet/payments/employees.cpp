#include <wallet/payments/employees.hpp>

#include <wallet/payments/user_changes.hpp>
#include <wallet/payments/user_emails.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::payments {
namespace {

/// The number of employees per database transaction, which bounds how long a payment waits.
constexpr size_t IMPORT_BATCH_MAX = 250;

/// An employee for whom the import has to write to the database.
struct ImportStep {
    size_t index = 0;
    UserProfile profile{};
    std::optional<AccountKey> account{};  ///< Has a value if the employee had no account.
};

UserProfile profile_of_employee(const Employee& employee) {
    const std::string email = normalize_email(employee.email);
    return {.issuer = IMPORT_ISSUER,
            .subject = email,
            .name = std::string(trim_spaces(employee.name)),
            .email = email,
            .email_verified = true};
}

Outcome<std::optional<EmailHolder>> find_trusted_holder(sql::Database& database,
                                                        const std::string& email) {
    TRY(auto holders, find_email_holders(database, email));
    return holders.empty() || holders[0].state == EmailState::unverified
               ? std::nullopt
               : std::optional(std::move(holders[0]));
}

Outcome<bool> takes_imported_name(sql::Database& database, const EmailHolder& holder,
                                  const std::string& name) {
    if (holder.user.name == name) {
        return false;
    }
    return holder.user.name == holder.user.email ? Outcome<bool>(true)
                                                 : is_unclaimed_import(database, holder.user.id);
}

/// Returns the user with the employee's details, or nothing if they change nothing.
std::optional<User> with_imported_fields(User user, const Employee& employee, bool takes_name) {
    bool changed = false;
    const auto take = [&](std::string& stored, std::string_view typed) {
        const std::string_view text = trim_spaces(typed);
        if (!text.empty() && text != stored) {
            stored = text;
            changed = true;
        }
    };
    take(user.name, takes_name ? std::string_view(employee.name) : std::string_view());
    take(user.department, employee.department);
    take(user.reading, employee.reading);
    return changed ? std::optional(std::move(user)) : std::nullopt;
}

/// Returns an existing account as the import leaves it, or nothing if it stays the same.
Outcome<std::optional<User>> imported_update(sql::Database& database, const EmailHolder& holder,
                                             const Employee& employee) {
    if (holder.state != EmailState::current) {
        return std::optional<User>{};
    }
    TRY(const bool takes_name,
        takes_imported_name(database, holder, std::string(trim_spaces(employee.name))));
    return with_imported_fields(holder.user, employee, takes_name);
}

/// Finds the employees who need a write and creates the missing keys, without holding a lock.
Outcome<std::vector<ImportStep>> plan_import(sql::Database& database, custody::Signer& signer,
                                             std::span<const Employee> employees) {
    std::vector<ImportStep> out;
    for (size_t i = 0; i < employees.size(); ++i) {
        ImportStep step{.index = i, .profile = profile_of_employee(employees[i])};
        TRY(const auto holder, find_trusted_holder(database, step.profile.email));
        bool needs_write = true;
        if (holder) {
            TRY(const auto updated, imported_update(database, *holder, employees[i]));
            needs_write = updated.has_value();
        } else {
            TRY(step.account, create_account_key(database, signer, step.profile));
        }
        if (needs_write) {
            out.push_back(std::move(step));
        }
    }
    return out;
}

/// Looks the employee up again, because a login or an earlier line may have created the account.
Outcome<ImportResult> apply_import_step(sql::Database& database, const ImportStep& step,
                                        const Employee& employee) {
    TRY(const auto holder, find_trusted_holder(database, step.profile.email));
    if (!holder) {
        TRY(const bool is_proposed, is_proposed_address(database, step.profile.email));
        if (!step.account || is_proposed) {
            return ImportResult::unchanged;
        }
        TRY(const User user, insert_user(database, step.profile, *step.account));
        if (const auto completed = with_imported_fields(user, employee, false)) {
            TRY_VOID(save_user_details(database, user, *completed));
        }
        return ImportResult::created;
    }
    TRY(const auto updated, imported_update(database, *holder, employee));
    if (!updated) {
        return ImportResult::unchanged;
    }
    TRY_VOID(save_user_details(database, holder->user, *updated));
    return ImportResult::updated;
}

bool is_one_line(std::string_view text, size_t bytes_max) {
    return valid_prefix(text, bytes_max) == text &&
           std::ranges::none_of(text, [](char c) { return static_cast<uint8_t>(c) < ' '; });
}

}  // namespace

Outcome<std::string> parse_department(std::string_view text) {
    const std::string_view name = trim_spaces(text);
    if (!is_one_line(name, DEPARTMENT_BYTES_MAX)) {
        return Err(Error(INVALID_REQUEST,
                         fmt::format("the department must be one line of at most {} bytes",
                                     DEPARTMENT_BYTES_MAX)));
    }
    return std::string(name);
}

Outcome<std::string> parse_reading(std::string_view text) {
    const std::string_view reading = trim_spaces(text);
    // With an address as the reading, a user would appear in searches for a colleague's address.
    if (!is_one_line(reading, USER_NAME_BYTES_MAX) || search_form(reading).contains('@')) {
        return Err(Error(INVALID_REQUEST,
                         fmt::format("the reading must be one line of at most {} bytes, without @",
                                     USER_NAME_BYTES_MAX)));
    }
    return std::string(reading);
}

Outcome<void> validate_employee(const Employee& employee) {
    const std::string_view name = trim_spaces(employee.name);
    if (name.empty() || normalize_email(employee.email).empty()) {
        return Err(Error(INVALID_REQUEST, "a name and a valid email address are required"));
    }
    if (valid_prefix(name, USER_NAME_BYTES_MAX) != name) {
        return Err(Error(
            INVALID_REQUEST,
            fmt::format("the name must be valid text of at most {} bytes", USER_NAME_BYTES_MAX)));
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
        TRY(const auto steps, plan_import(database, signer, employees.subspan(first, count)));
        if (steps.empty()) {
            continue;
        }
        const auto write = [&]() -> Outcome<void> {
            TRY_VOID(lock_users(database));
            for (const ImportStep& step : steps) {
                TRY(out[first + step.index],
                    apply_import_step(database, step, employees[first + step.index]));
            }
            return {};
        };
        TRY_VOID(sql::transact(database, write));
    }
    return out;
}

}  // namespace otento::payments
