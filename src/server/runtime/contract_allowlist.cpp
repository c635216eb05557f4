#include <server/runtime/contract_allowlist.hpp>

#include <cluster/consensus/membership.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/permission/registry.hpp>

#include <algorithm>

namespace otento::runtime {

void ContractAllowlist::refresh(const chain::ChainView& view) {
    const auto& rules = view.config().permissions;
    if (!rules || view.head_number() < rules->from_block) {
        return;
    }
    const auto state = view.state_at(view.head_number());
    const auto contract = state && *state ? (*state)->account(rules->nodes)
                                          : state::Found<types::Account>(std::nullopt);
    if (!contract || !*contract || (*contract)->storage_root == storage_root_) {
        return;  // The contract is unchanged or unreadable, so the cached list stays.
    }
    auto nodes = (*state)->read(
        [&](const state::StateView& at) { return permission::Registry(*rules, at).nodes(); });
    if (!nodes) {
        return;
    }
    storage_root_ = (*contract)->storage_root;
    Approvals approvals;
    for (const permission::Node& node : *nodes) {
        if (const auto key = fixed_from_hex<64>(node.key)) {
            approvals[*key] = node.status == permission::APPROVED;
        }
    }
    logger::info("p2p", "the permission contracts list {} nodes, of which {} are approved",
                 approvals.size(),
                 std::ranges::count(approvals, true, &Approvals::value_type::second));
    approvals_.set(std::make_shared<const Approvals>(std::move(approvals)));
}

std::optional<bool> ContractAllowlist::find(const p2p::NodeKey& node_key) const {
    const auto approvals = approvals_.get();
    return approvals && approvals->contains(node_key) ? std::optional(approvals->at(node_key))
                                                      : std::nullopt;
}

bool ContractAllowlist::is_enforced(const raft::Configuration& members) const {
    const auto listed = std::ranges::count_if(members.members, [this](const raft::Member& member) {
        const auto address = consensus::decode_member(member.address);
        return member.voter && address && find(address->node_key).has_value();
    });
    return 2 * static_cast<size_t>(listed) > members.voters();
}

std::optional<bool> ContractAllowlist::permits(const p2p::NodeKey& node_key,
                                               const raft::Configuration& members) const {
    if (!approvals_.get()) {
        return std::nullopt;
    }
    const std::optional<bool> approved = find(node_key);
    const auto member = consensus::find_member(members, node_key);
    if (approved == false && !member) {
        return false;
    }
    if (!is_enforced(members)) {
        return std::nullopt;
    }
    return approved.has_value() || (member && members.is_voter(member->raft_id));
}

bool ContractAllowlist::approves(const p2p::NodeKey& node_key) const {
    return find(node_key).value_or(false);
}

bool ContractAllowlist::excludes(const p2p::NodeKey& node_key,
                                 const raft::Configuration& members) const {
    const std::optional<bool> approved = find(node_key);
    return approved ? !*approved : is_enforced(members);
}

std::vector<uint64_t> ContractAllowlist::unapproved_members(
    const raft::Configuration& members) const {
    std::vector<uint64_t> out;
    for (const raft::Member& member : members.members) {
        const auto address = consensus::decode_member(member.address);
        if (address && !address->gone && find(address->node_key) == false) {
            out.push_back(member.id);
        }
    }
    return out;
}

}  // namespace otento::runtime
