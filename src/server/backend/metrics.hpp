// Prometheus metrics: what the parts publish about themselves, read at scrape time. Nothing is kept
// between two scrapes, so a value is as true as the part that told it.
#pragma once

#include <cluster/consensus/ledger.hpp>
#include <cluster/ordering/orderer.hpp>
#include <cluster/p2p/network.hpp>
#include <ledger/attestor/status.hpp>

#include <string>
#include <vector>

namespace otento::backend {

/// One reading of everything that is shown. A part that does not run yet has its defaults: no term,
/// no leader, no peers.
struct Readings {
    ordering::Status orderer{};
    consensus::LedgerStatus ledger{};
    txpool::PoolCounts pool{};
    std::vector<p2p::PeerStatus> peers{};
    const chain::Chain* chain = nullptr;  ///< Asked only what any thread may ask.
    bool ready = false;
    attestor::Status attestation{};
};

/// Text exposition format 0.0.4.
[[nodiscard]] std::string metrics_text(const Readings& readings);

}  // namespace otento::backend
