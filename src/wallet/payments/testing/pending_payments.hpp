// Lets tests read the payments that wait in the outbox.
#pragma once

#include <common/base/hex.hpp>
#include <wallet/payments/payments.hpp>

namespace otento::payments {

/// Returns all pending payments, oldest first.
inline std::vector<PendingPayment> pending_payments(sql::Database& database) {
    const auto rows = database.run(R"(
        SELECT p.id, p.raw, p.tx, p.signer, u.address, p.nonce
        FROM payments p JOIN people u ON u.id = p.signer WHERE p.state = 'sending'
        ORDER BY p.created_ms, p.nonce)");
    ASSERT(rows.has_value());
    std::vector<PendingPayment> out;
    for (const sql::Row& row : *rows) {
        out.push_back({.id = row.text(0),
                       .raw = row.text(1),
                       .transaction = fixed_from_hex<32>(row.text(2)).value_or(Hash{}),
                       .signer = row.text(3),
                       .sender = fixed_from_hex<20>(row.text(4)).value_or(Address{}),
                       .nonce = static_cast<uint64_t>(row.number(5))});
    }
    return out;
}

}  // namespace otento::payments
