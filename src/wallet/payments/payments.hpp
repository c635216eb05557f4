// Idempotent payments with a transactional outbox. A payment is signed and stored in one database
// transaction; only then does the sender (sender.hpp) send it to a node.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/store/metadata.hpp>
#include <wallet/users/users.hpp>

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace otento::payments {

using store::Coin;
using users::User;

/// The contract operation that a payment performs. `grant` sets bonus allowances, and `period`
/// starts a new allowance period. All kinds except `transfer` and `bonus` need an administrator and
/// are signed with the treasury key. `mint_allowance` lets the payroll key sign mints too.
enum class Kind { transfer, bonus, mint, burn, grant, period, pause, resume, mint_allowance };
/// Returns the name of a kind, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(Kind kind) noexcept;

/// The maximum number of recipients in one transaction.
inline constexpr ptrdiff_t RECIPIENTS_MAX = 200;

/// A user's request for one operation on the coin contract.
struct PaymentRequest {
    Kind kind = Kind::transfer;
    /// The IDs of the users who receive coins or a bonus allowance, or whose coins are burned. Only
    /// a request that sets allowances (`grant`) may name several.
    std::vector<std::string> users{};
    /// The amount that applies to each user whom the request names, in the coin's smallest unit.
    uint256 amount{};
    std::string category{};  ///< The category of a bonus, up to 32 bytes.
    std::string note{};      ///< The message to the recipient, up to 280 characters.
    /// The idempotency key. Repeating a request with the same key returns the original payment.
    std::string idempotency_key{};
    /// If true, all callers share the idempotency key, so the payment's reference does not depend
    /// on the caller. An administrator who repeats a treasury operation gets the original. Shared
    /// keys that differ only in a final "#N" are attempts at one payment, and at most one succeeds.
    bool shared_by_admins = false;
    /// If true, the payroll key signs this mint instead of the treasury key.
    bool uses_payroll_key = false;
};

/// A stored payment request and the state of its transaction.
struct Payment {
    /// A payment is `sending` until its transaction is in a block. The other states are final,
    /// except that a ledger restore makes the successful payments that it undid `sending` again.
    enum class State { sending, done, failed };

    std::string id{};
    std::string user{};  ///< The ID of the user who requested the payment.
    Kind kind = Kind::transfer;
    /// The recipient's user ID. Empty if the payment has no recipient or several.
    std::string receiver{};
    uint256 amount{};
    std::string category{};
    std::string note{};
    State state = State::sending;
    /// The reason why the payment failed. For a pending payment, the reason why a node last
    /// rejected its transaction. Empty if neither has happened.
    Message failure{};
    Hash transaction{};
    /// The number of the block that includes the payment's transaction, or 0 if it is not in a
    /// block yet.
    uint64_t block = 0;
    uint64_t created_ms = 0;
};
/// Returns the name of a state, as it is stored and shown in the API.
[[nodiscard]] std::string_view to_string(Payment::State state) noexcept;

/// Parses an amount that a user typed. Fails with INVALID_AMOUNT.
[[nodiscard]] Outcome<uint256> parse_coin_amount(const Coin& coin, std::string_view text);

/// Returns an amount with the coin's symbol, such as "12.50 SUN".
[[nodiscard]] std::string with_symbol(const Coin& coin, const uint256& amount);

/// Validates, signs and stores a payment in one database transaction. If the idempotency key was
/// already used for the same request, returns the existing payment instead.
/// @param balance  The caller's current balance on the chain. Only transfers use it.
[[nodiscard]] Outcome<Payment> create_payment(sql::Database& database, custody::Signer& signer,
                                              const Coin& coin, const User& caller,
                                              const PaymentRequest& request,
                                              const uint256& balance);
/// A giver's bonus allowance as the contract had it at a block.
struct LedgerAllowance {
    uint256 amount{};
    uint64_t block = 0;
};

/// A request together with its caller, as one item of a batch.
struct PaymentOrder {
    const User* caller = nullptr;
    const PaymentRequest* request = nullptr;
    /// The caller's current balance on the chain, which only transfers use. Without it, the balance
    /// in the index applies, so the index must be current.
    std::optional<uint256> balance{};
    /// If set, a user's request fails with this error unless it repeats an earlier request.
    std::optional<Error> unavailable{};
    /// True if the ledger may have payments that the database does not know yet.
    bool catching_up = false;
    /// The caller's allowance, which only bonuses use. Without it, only the contract checks them.
    std::optional<LedgerAllowance> allowance{};
    /// True if the order must succeed or fail together with the previous one, which has the same
    /// caller and kind.
    bool joins_previous = false;
};
/// The payment that an order created or repeated.
struct CreatedPayment {
    Payment payment{};
    /// The signed transaction in hexadecimal. Empty if the payment existed already.
    std::string raw{};
};
/// Like create_payment(), but for many orders in one database transaction. Each order succeeds or
/// fails by itself; only a database error fails them all.
[[nodiscard]] Outcome<std::vector<Outcome<CreatedPayment>>> create_payments(
    sql::Database& database, custody::Signer& signer, const Coin& coin,
    std::span<const PaymentOrder> orders);
/// Validates, signs and stores many treasury operations for the administrator `admin`, and returns
/// their payments in the same order. Stores either all of them or, after an error, none. A request
/// whose idempotency key was already used yields the existing payment. The treasury account stays
/// locked until the outermost database transaction ends, so pass a few hundred requests at a time.
[[nodiscard]] Outcome<std::vector<Payment>> create_treasury_payments(
    sql::Database& database, custody::Signer& signer, const Coin& coin, const User& admin,
    std::span<const PaymentRequest> requests);
/// Returns the payment that was created when the same request was sent before, if any. Fails if the
/// caller used the idempotency key for a different request.
[[nodiscard]] Outcome<std::optional<Payment>> find_by_idempotency_key(
    sql::Database& database, const User& caller, const PaymentRequest& request);
/// Returns the payment with this ID, if it exists.
[[nodiscard]] Outcome<std::optional<Payment>> find_payment(sql::Database& database,
                                                           const std::string& id);

/// A signed payment whose receipt has not been seen yet.
struct PendingPayment {
    std::string id{};
    std::string raw{};  ///< The signed transaction in hexadecimal.
    Hash transaction{};
    std::string signer{};  ///< The ID of the account whose key signed the transaction.
    Address sender{};      ///< The address of that account.
    uint64_t nonce = 0;
};

/// The number and age of the payments that are not in a block yet.
struct Backlog {
    uint64_t count = 0;
    uint64_t oldest_age_ms = 0;  ///< The age of the oldest pending payment, or 0 if there is none.
};
/// Counts the pending payments and measures how long the oldest has waited.
[[nodiscard]] Outcome<Backlog> read_backlog(sql::Database& database);
/// Returns the error of the oldest pending payment that has one, or an empty string.
[[nodiscard]] Outcome<Message> read_backlog_error(sql::Database& database);

/// Records errors of pending payments. Each item holds a payment's ID and its stored error.
[[nodiscard]] Outcome<void> record_send_errors(sql::Database& database, sql::Executions errors);
/// Records why a node rejected a pending payment. The payment stays pending and is sent again.
[[nodiscard]] Outcome<void> record_send_error(sql::Database& database, const std::string& id,
                                              const Message& error);

/// Returns a user's balance, less the account's pending transfers and burns.
/// @param balance  The balance on the chain. Without it, the one in the index applies.
[[nodiscard]] Outcome<uint256> read_available(sql::Database& database, const User& user,
                                              const std::optional<uint256>& balance = {});

}  // namespace otento::payments
