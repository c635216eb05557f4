#include <cluster/sync/join_response.hpp>

#include <cluster/consensus/membership.hpp>

#include <fmt/core.h>

namespace otento::sync {

std::string host_of(const std::string& remote) {
    std::string host = remote.substr(0, remote.rfind(':'));
    if (host.size() > 2 && host.front() == '[') {
        host = host.substr(1, host.size() - 2);
    }
    return host;
}

JoinResponse join_response_to(const crypto::PublicKey& node_key, const ordering::Status& orderer,
                              const consensus::MemberKeys& member_keys) {
    JoinResponse out;
    out.can_omit_history = true;
    if (orderer.configuration.find(orderer.self) == nullptr) {
        // A new member that has not yet received the entry that added it has an outdated member
        // list.
        out.text =
            "the contacted node is not in its own member list and cannot answer join requests; try "
            "another member";
        return out;
    }
    out.epoch = orderer.configuration.epoch;
    const auto member = consensus::find_member(orderer.configuration, node_key);
    if (!member) {
        for (const auto& [raft_id, key] : member_keys) {
            if (key == node_key) {
                out.removed = true;
                out.text = fmt::format(
                    "the joining node's former raft ID {} was removed from the cluster", raft_id);
            }
        }
        return out;
    }
    out.raft_id = member->raft_id;
    out.configuration = raft::encode_configuration(orderer.configuration);
    out.member_keys = consensus::encode_member_keys(member_keys);
    out.commit_index = orderer.commit_index;
    out.leader = orderer.leadership.leader;
    return out;
}

}  // namespace otento::sync
