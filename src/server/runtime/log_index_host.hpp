// The thread that adds new blocks to the event log index that eth_getLogs uses, and that sums the
// difficulties of a GoQuorum chain.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>

#include <thread>

namespace otento::runtime {

class LogIndexHost {
  public:
    /// Starts the indexing thread. `chain` must outlive this object.
    explicit LogIndexHost(const chain::Chain& chain);
    LogIndexHost(const LogIndexHost&) = delete;
    LogIndexHost& operator=(const LogIndexHost&) = delete;
    ~LogIndexHost();

  private:
    struct Nothing {};

    void run(const chain::Chain& chain);

    /// A queue that carries no messages. Closing it stops the thread that indexes event logs.
    Inbox<Nothing> stop_{0};
    std::thread thread_;
};

}  // namespace otento::runtime
