// What the session guarantees need from the node: its members, network, pool and chain.
#pragma once

#include <cluster/consistency/frames.hpp>
#include <ledger/chain/chain_view.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <functional>

namespace otento::consistency {

/// Another member, as this node sees it at the moment.
struct Member {
    MemberId id = 0;
    bool connected = false;
    /// True if it is connected and its release responds to Request frames.
    bool responds = false;
    /// True if it is connected and gives its clients session guarantees. Only such a member
    /// announces blocks and holds read leases.
    bool announces = false;
};

/// A state of the chain and the number of its newest block.
struct Head {
    uint64_t number = 0;
    std::shared_ptr<const chain::ChainView> view{};
};

/// All functions and callbacks run on the thread that owns the Coordinator. A callback never runs
/// within the call that it was passed to.
class Port {
  public:
    Port() = default;
    Port(const Port&) = delete;
    Port& operator=(const Port&) = delete;
    virtual ~Port() = default;

    [[nodiscard]] virtual std::vector<Member> others() const = 0;
    [[nodiscard]] virtual MemberId leader() const = 0;  ///< 0 if there is none.
    /// Sends a frame to another member. The frame may be lost.
    virtual void send(MemberId to, std::shared_ptr<const Bytes> frame) = 0;

    [[nodiscard]] virtual Head head() const = 0;
    /// Calls `done(true)` once this node has applied every block that was committed at the time of
    /// the call, or `done(false)` if it cannot.
    virtual void catch_up(std::function<void(bool)> done) = 0;

    /// Returns the transaction from this node's pool, or null.
    [[nodiscard]] virtual types::RecoveredPtr pooled(const Hash& hash) const = 0;
    /// Returns the transactions in this node's pool from one sender, or from all, in nonce order.
    [[nodiscard]] virtual std::vector<types::RecoveredPtr> pooled_of(
        const std::optional<Address>& sender) const = 0;
    /// Passes to `done` the backup copies that this node stores of transactions that the `origins`
    /// have accepted.
    virtual void copies_of(std::vector<MemberId> origins,
                           std::function<void(std::vector<types::RecoveredPtr>)> done) = 0;
};

}  // namespace otento::consistency
