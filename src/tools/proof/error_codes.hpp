// Error codes of `otento verify`, and of the checks that --policy enables.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::proof {

inline constexpr ErrorCode ATTEST_CHECKPOINT_REJECTED{
    "ATTEST_CHECKPOINT_REJECTED",
    "The checkpoint is malformed, belongs to another log, or lacks signatures that the policy "
    "requires.",
    "Check that the policy is the current one for this ledger. Accept a policy with a new origin "
    "only after the operator has explained which blocks were discarded."};

inline constexpr ErrorCode ATTEST_CHECKPOINT_STALE{
    "ATTEST_CHECKPOINT_STALE",
    "The checkpoint's cosignatures are older than --max-age, so newer blocks may be hidden.",
    "Get a current copy of the history. To check an old copy on purpose, raise --max-age."};

inline constexpr ErrorCode PROOF_INVALID{
    "PROOF_INVALID", "The proof file is malformed, or it does not prove what it contains.",
    "Do not rely on the file. Request a new proof, and report the failure if it happens again."};

}  // namespace otento::proof
