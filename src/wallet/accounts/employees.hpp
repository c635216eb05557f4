// Creates and updates the accounts of employees from the company's own records.
#pragma once

#include <wallet/users/users.hpp>

#include <span>

namespace otento::accounts {

struct Employee {
    std::string name{};
    std::string email{};
    std::string department{};  ///< If it is empty, the stored department stays.
    std::string reading{};     ///< If it is empty, the stored reading stays.
};

inline constexpr size_t DEPARTMENT_BYTES_MAX = 200;
/// Returns the name of a department without surrounding spaces. Fails with INVALID_REQUEST.
[[nodiscard]] Outcome<std::string> parse_department(std::string_view text);
/// Returns the reading of a name without surrounding spaces. Fails with INVALID_REQUEST.
[[nodiscard]] Outcome<std::string> parse_reading(std::string_view text);

enum class ImportResult { created, updated, unchanged };

/// Takes an import's subject from a predecessor who never logged in, so that a new account can have
/// it.
[[nodiscard]] Outcome<void> release_imported_identity(sql::Database& database,
                                                      const std::string& subject);

/// Fails with INVALID_REQUEST and the reason if one of the fields is unusable.
[[nodiscard]] Outcome<void> validate_employee(const Employee& employee);

/// Creates an account for each employee whose address is no user's current or former trusted
/// address, and returns one result per employee. It updates an existing account's name,
/// department and reading. Nothing is stored if an employee is invalid.
///
/// Call it outside a transaction. It commits in short batches so that payments continue, and
/// repeating it after an error completes the import.
[[nodiscard]] Outcome<std::vector<ImportResult>> import_employees(
    sql::Database& database, custody::Signer& signer, std::span<const Employee> employees);

}  // namespace otento::accounts
