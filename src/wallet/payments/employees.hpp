// Creates and updates the accounts of employees from the company's own records.
#pragma once

#include <wallet/payments/users.hpp>

#include <span>

namespace otento::payments {

struct Employee {
    std::string name{};
    std::string email{};
};

enum class ImportResult { created, updated, unchanged };

/// Fails with INVALID_REQUEST and the reason if the name or the email address is unusable.
[[nodiscard]] Outcome<void> validate_employee(const Employee& employee);

/// Creates an account for each employee whose address is no user's current or former trusted
/// address, and returns one result per employee. It updates the name of an existing account unless
/// the identity provider has supplied one. Nothing is stored if an employee is invalid.
///
/// Call it outside a transaction. It commits in short batches so that payments continue, and
/// repeating it after an error completes the import.
[[nodiscard]] Outcome<std::vector<ImportResult>> import_employees(
    sql::Database& database, custody::Signer& signer, std::span<const Employee> employees);

}  // namespace otento::payments
