// The stable error codes of reversals and leavers.
#pragma once

#include <wallet/messages/error_codes.hpp>

namespace otento::treasury {

inline constexpr ErrorCode ALREADY_REVERSED{
    "ALREADY_REVERSED", "Every transaction of the request is reversed or is being reversed.",
    "No action is needed. /api/admin/reversal shows the state of a transaction."};
inline constexpr ErrorCode REVERSAL_NOT_POSSIBLE{
    "REVERSAL_NOT_POSSIBLE",
    "A transaction is not a bonus or transfer between users, its recipient lacks the coins, or its "
    "sender is disabled. Nothing was reversed.",
    "Preview each transaction with /api/admin/reversal, which names the problem."};
inline constexpr ErrorCode PROPOSAL_OBSOLETE{
    "PROPOSAL_OBSOLETE",
    "The leaver of the proposal was enabled or merged or has no coins left, or no user waits for "
    "its allowances.",
    "Withdraw the proposal."};

}  // namespace otento::treasury
