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
        out.push_back({.id = row.text("id"),
                       .raw = row.text("raw"),
                       .transaction = row.hash("tx"),
                       .signer = row.text("signer"),
                       .sender = row.address("address"),
                       .nonce = row.natural("nonce")});
    }
    return out;
}

}  // namespace otento::payments
