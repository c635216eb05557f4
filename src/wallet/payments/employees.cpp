#include <wallet/payments/employees.hpp>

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
    if (holder.user.name == name || holder.state != EmailState::current) {
        return false;
    }
    return holder.user.name == holder.user.email ? Outcome<bool>(true)
                                                 : is_unclaimed_import(database, holder.user.id);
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
            TRY(needs_write, takes_imported_name(database, *holder, step.profile.name));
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
Outcome<ImportResult> apply_import_step(sql::Database& database, const ImportStep& step) {
    TRY(const auto holder, find_trusted_holder(database, step.profile.email));
    if (!holder) {
        if (!step.account) {
            return ImportResult::unchanged;
        }
        TRY_VOID(insert_user(database, step.profile, *step.account));
        return ImportResult::created;
    }
    TRY(const bool renames, takes_imported_name(database, *holder, step.profile.name));
    if (!renames) {
        return ImportResult::unchanged;
    }
    User renamed = holder->user;
    renamed.name = step.profile.name;
    TRY_VOID(save_user_details(database, holder->user, renamed));
    return ImportResult::updated;
}

}  // namespace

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
                TRY(out[first + step.index], apply_import_step(database, step));
            }
            return {};
        };
        TRY_VOID(sql::transact(database, write));
    }
    return out;
}

}  // namespace otento::payments
