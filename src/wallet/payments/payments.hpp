// What somebody wants done with the coin, from the wish to its end. A payment is written down and
// signed in one transaction of the database; only then may anybody send it (worker.hpp).
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/payments/schema.hpp>
#include <wallet/payments/users.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::payments {

enum class Kind { transfer, bonus, mint, burn, grant, period, pause, resume };
[[nodiscard]] std::string_view to_string(Kind kind) noexcept;

/// People of one wish; a transaction holds no more.
inline constexpr ptrdiff_t RECIPIENTS_MAX = 200;

struct PaymentRequest {
    Kind kind = Kind::transfer;
    /// Who is paid, or whom it concerns: ids of people. Several for `grant` only.
    std::vector<std::string> users{};
    uint256 amount{};  ///< For each of them.
    std::string category{};
    std::string note{};
    /// The caller's name for this wish: said again, nothing more happens.
    std::string idempotency_key{};
    /// Nor if another administrator says the same by the same name. For what the office signs.
    bool shared_by_admins = false;
};

struct Payment {
    enum class State { sending, done, failed };

    std::string id{};
    std::string user{};
    Kind kind = Kind::transfer;
    std::string receiver{};  ///< Id; empty: nobody, or several.
    uint256 amount{};
    std::string category{};
    std::string note{};
    State state = State::sending;
    std::string failure{};  ///< A sentence.
    Hash transaction{};
    uint64_t block = 0;
    uint64_t created_ms = 0;
};
[[nodiscard]] std::string_view to_string(Payment::State state) noexcept;

/// @param balance  What the ledger says that `who` has now.
[[nodiscard]] Outcome<Payment> create_payment(sql::Database& database, custody::Signer& signer,
                                              const Coin& coin, const User& caller,
                                              const PaymentRequest& request,
                                              const uint256& balance);
/// What that wish has become, if it was taken before.
[[nodiscard]] Outcome<std::optional<Payment>> find_by_idempotency_key(
    sql::Database& database, const User& caller, const PaymentRequest& request);
[[nodiscard]] Outcome<std::optional<Payment>> find_payment(sql::Database& database,
                                                           const std::string& id);

/// One that a node has to get, or whose receipt is awaited.
struct PendingPayment {
    std::string id{};
    std::string raw{};  ///< Hexadecimal.
    Hash transaction{};
    std::string signer{};
};
/// In the order in which each signer signed them.
[[nodiscard]] Outcome<std::vector<PendingPayment>> pending_payments(sql::Database& database,
                                                                    int64_t limit);
/// Why nobody takes it for now; it is sent again.
[[nodiscard]] Outcome<void> record_send_error(sql::Database& database, const std::string& id,
                                              const std::string& trouble);
/// @param failure  Empty: it has been done.
[[nodiscard]] Outcome<void> finish_payment(sql::Database& database, const std::string& id,
                                           uint64_t block, const std::string& failure);

}  // namespace otento::payments
