// The thread that keeps the block tree of tamper-evident history up to date.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/attestor/block_tree.hpp>
#include <ledger/chain/chain.hpp>

#include <thread>

namespace otento::runtime {

class BlockTreeHost {
  public:
    /// Starts the thread. `chain` and `tree` must outlive this object.
    BlockTreeHost(const chain::Chain& chain, attestor::BlockTree& tree);
    BlockTreeHost(const BlockTreeHost&) = delete;
    BlockTreeHost& operator=(const BlockTreeHost&) = delete;
    ~BlockTreeHost();

  private:
    void run(const chain::Chain& chain, attestor::BlockTree& tree);

    /// A queue that carries no messages. Closing it stops the thread.
    Inbox<bool> stop_{0};
    std::thread thread_;
};

}  // namespace otento::runtime
