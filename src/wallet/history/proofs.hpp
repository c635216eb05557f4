// Gets proof files from a node for the transactions and balances that a user may see.
#pragma once

#include <wallet/coin/node_client.hpp>
#include <wallet/messages/error.hpp>
#include <wallet/users/users.hpp>

#include <string>

namespace otento::history {

using users::User;

/// Returns the proof file of a transaction of the coin. A user may have those of their own history
/// and of bonuses, which are public. An auditor or administrator may have all. Any other hash gives
/// TRANSACTION_NOT_FOUND, whether or not the transaction exists.
[[nodiscard]] Outcome<std::string> prove_transaction(sql::Database& database,
                                                     coin::NodeClient& node, const User& caller,
                                                     const Hash& transaction);

/// Returns the proof file of a user's balance in the coin `contract` at the newest attested block.
[[nodiscard]] Outcome<std::string> prove_balance(coin::NodeClient& node, const Address& contract,
                                                 const User& holder);

}  // namespace otento::history
