// The thread that keeps the index of logs close behind the head.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>

#include <thread>

namespace otento::runtime {

class LogIndexHost {
  public:
    /// @param chain  Outlives the host.
    explicit LogIndexHost(const chain::Chain& chain);
    LogIndexHost(const LogIndexHost&) = delete;
    LogIndexHost& operator=(const LogIndexHost&) = delete;
    ~LogIndexHost();

  private:
    struct Nothing {};

    void run(const chain::Chain& chain);

    Inbox<Nothing> stop_{0};  ///< Only ever closed.
    std::thread thread_;
};

}  // namespace otento::runtime
