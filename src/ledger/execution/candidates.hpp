// Where a block under construction gets its transactions from.
#pragma once

#include <ledger/execution/validate.hpp>
#include <ledger/types/recovered_transaction.hpp>

namespace otento::execution {

/// Yields transactions in the order in which they should be tried. Implemented by the pool.
class CandidateSource {
  public:
    CandidateSource() = default;
    CandidateSource(const CandidateSource&) = delete;
    CandidateSource& operator=(const CandidateSource&) = delete;
    virtual ~CandidateSource() = default;

    /// The next one, or null. Of one sender in nonce order.
    [[nodiscard]] virtual types::RecoveredPtr next() = 0;
    /// The last one yielded was not taken; later ones of that sender will not be yielded.
    virtual void refused(const types::RecoveredTransaction& candidate, TxError error) = 0;
};

}  // namespace otento::execution
