// Tells which messages an administrator has hidden.
#pragma once

#include <wallet/sql/database.hpp>

namespace otento::social {

/// Selects a row if the transaction in the placeholder is a bonus of a hidden post.
inline constexpr std::string_view SELECT_HIDDEN = R"(
    SELECT 1 FROM post_moderation m WHERE m.outcome = 'hidden' AND m.post = coalesce(
        (SELECT CASE WHEN l.emoji = '' THEN l.post END
         FROM payments p JOIN post_payments l ON l.payment = p.id WHERE p.tx = {0}),
        substr({0}, 3, 32)))";

/// Returns true if the transaction is a bonus whose post an administrator has hidden.
[[nodiscard]] Outcome<bool> is_message_hidden(sql::Database& database,
                                              const std::string& transaction);
}  // namespace otento::social
