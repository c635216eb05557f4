// Removes members that the permission contracts no longer approve.
#pragma once

#include <common/base/clock.hpp>
#include <ledger/chain/chain.hpp>
#include <server/runtime/contract_allowlist.hpp>
#include <server/runtime/orderer_host.hpp>

namespace otento::lifecycle {

/// Keeps the node allowlist current, and reports unapproved members to the autopilot, which decides
/// when to remove them. Each member reports itself, and the leader also reports the others, which
/// may be offline. Only the announcer thread uses it.
class AllowlistEnforcer {
  public:
    /// The components needed to enforce the node allowlist. All must outlive the AllowlistEnforcer.
    struct Parts {
        const chain::Chain& chain;
        runtime::ContractAllowlist& allowlist;
        runtime::OrdererHost& orderer;
        const Clock& clock;
        /// True if unapproved members are reported for removal from the Raft cluster. False if etcd
        /// orders the blocks, because an unapproved node then withdraws by itself.
        bool removes_members = true;
    };

    explicit AllowlistEnforcer(Parts parts) : parts_(parts) {}

    /// Reloads the allowlist and reports an unapproved member, at most once every two seconds.
    void update();

  private:
    const Parts parts_;
    /// The monotonic time at which this node last requested the removal of a member that the
    /// permission contracts do not approve.
    uint64_t reported_ms_ = 0;
};

}  // namespace otento::lifecycle
