// The payroll key pays large payrolls, because a treasury key in KMS or on a token is too slow to
// sign every line. The treasury signs one mint allowance instead, and the contract lets the payroll
// key mint no more than that. The treasury pays any line that the allowance does not cover
// (repair.hpp), so a wrong allowance costs only time.
#pragma once

#include <wallet/payments/payments.hpp>

namespace otento::payroll {

using store::Coin;

/// Stores the account of the payroll key, unless it exists. Call it only for a contract that has
/// mint allowances. Without the account, the treasury signs every line.
[[nodiscard]] Outcome<void> create_payroll_account(sql::Database& database,
                                                   custody::Signer& signer);

/// The key that signs the lines of a run. `undecided` means that the allowance is still pending.
enum class LineSigner { treasury, payroll_key, undecided };

/// Returns the key for the queued lines of the run `event_id`. The first call for a large run
/// creates its mint allowance. The caller must hold the lock of lock_admin_operations().
/// @param lines_min  The treasury signs a run that has fewer lines. Zero means every run.
[[nodiscard]] Outcome<LineSigner> choose_line_signer(sql::Database& database,
                                                     custody::Signer& signer, const Coin& coin,
                                                     const std::string& event_id,
                                                     uint32_t lines_min);

/// Returns the address of the payroll key if it exists, no line needs it and no allowance is
/// pending.
[[nodiscard]] Outcome<std::optional<Address>> find_idle_payroll_key(sql::Database& database);
/// Creates a payment that sets the mint allowance to zero, unless the payroll key is in use.
/// After a payroll, it creates at most one such payment per minute.
[[nodiscard]] Outcome<void> revoke_mint_allowance(sql::Database& database, custody::Signer& signer,
                                                  const Coin& coin);

}  // namespace otento::payroll
