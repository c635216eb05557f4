// Decides whether the members that a policy names have vouched for a block.
#pragma once

#include <cluster/sync/dialer.hpp>
#include <cluster/sync/requests.hpp>
#include <common/tlog/policy.hpp>

#include <map>
#include <string>
#include <vector>

namespace otento::sync {

/// Collects cosignatures on trees that end in one block. It trusts only the policy's keys: neither
/// the cluster's membership nor the sender of a response counts.
class CosignatureTally {
  public:
    /// @param policy      Must outlive the tally, and must satisfy tlog::requires_members().
    /// @param block_hash  The hash that this node has computed from the header of block `number`.
    CosignatureTally(const tlog::Policy& policy, uint64_t number, const Hash& block_hash)
        : policy_(policy), size_(number + 1), leaf_(tlog::leaf_hash(block_hash)) {}

    /// Verifies and counts an untrusted response. The error says why it does not count.
    [[nodiscard]] Result<void, std::string> add(const HeadCosignature& response);
    /// Requests a cosignature from each member that the policy names and that has given none yet,
    /// until the threshold is met. `configuration` supplies only their addresses.
    void collect(const Dialer& dialer, const raft::Configuration& configuration);

    /// Returns true if the policy's member threshold has cosigned the same checkpoint.
    [[nodiscard]] bool threshold_met() const;
    /// Returns the members that have not cosigned, each with the reason from the last collect().
    [[nodiscard]] std::string missing() const;

  private:
    [[nodiscard]] bool has_cosigned(size_t witness) const;
    [[nodiscard]] Result<void, std::string> request(const Dialer& dialer,
                                                    const raft::Configuration& configuration,
                                                    const tlog::Witness& witness);

    const tlog::Policy& policy_;
    const uint64_t size_;
    const Hash leaf_;
    /// The cosigners of each checkpoint, by its text.
    std::map<std::string, std::vector<tlog::Cosigner>> cosigners_;
    /// Why a witness's cosignature was not counted. The key is its index in `policy_.witnesses`.
    std::map<size_t, std::string> problems_;
};

}  // namespace otento::sync
