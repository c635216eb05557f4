#include <cluster/sync/member_directory.hpp>

#include <cluster/consensus/membership.hpp>

#include <algorithm>

namespace otento::sync {
namespace {

/// How long a removed member stays in the peer list. This is longer than Raft keeps notifying it of
/// the removal, and long enough for a response.
constexpr uint64_t REMOVED_PEER_GRACE_MS = 5'000;

}  // namespace

std::optional<p2p::Endpoint> to_endpoint(const raft::Member& member) {
    const auto address = consensus::decode_member(member.address);
    if (!address) {
        return std::nullopt;
    }
    return p2p::Endpoint{.raft_id = member.id,
                         .node_key = address->node_key,
                         .host = address->host,
                         .p2p_port = address->p2p_port,
                         .raft_port = address->raft_port};
}

/// Adds the addresses that static-nodes.json lists for the member's key. If all members move at
/// once, every address in the log is wrong and only that file can be right. Trying them is safe,
/// because peers are authenticated by key.
void MemberDirectory::add_listed(p2p::Endpoint& member) const {
    for (const p2p::Endpoint& listed : listed_) {
        const p2p::PeerAddress address{listed.host, listed.p2p_port, listed.raft_port};
        const p2p::PeerAddress known{member.host, member.p2p_port, member.raft_port};
        if (listed.node_key == member.node_key && listed.raft_port != 0 && address != known) {
            member.others.push_back(address);
        }
    }
}

void MemberDirectory::set_discovered(std::vector<p2p::Endpoint> discovered) {
    discovered_ = std::move(discovered);
    configuration_index_ = UINT64_MAX;  // The next follow() reports the result.
}

void MemberDirectory::add_discovered(const raft::Configuration& configuration,
                                     std::vector<p2p::Endpoint>& members) const {
    for (const p2p::Endpoint& found : discovered_) {
        const auto known = std::ranges::find(members, found.node_key, &p2p::Endpoint::node_key);
        if (known != members.end() && known->raft_id == found.raft_id) {
            if (known->host != found.host || known->p2p_port != found.p2p_port ||
                known->raft_port != found.raft_port) {
                known->others.push_back({found.host, found.p2p_port, found.raft_port});
            }
        } else if (found.raft_id > consensus::highest_id(configuration)) {
            // Once the log has reached this ID, the log decides whether it is still a member.
            if (known != members.end()) {
                members.erase(known);  // The node has rejoined under a new ID.
            }
            members.push_back(found);
        }
    }
}

std::optional<std::vector<p2p::Endpoint>> MemberDirectory::follow(const ordering::Status& status,
                                                                  uint64_t now_ms) {
    const bool expired = now_ms >= next_deadline_ms();
    if (status.configuration_index == configuration_index_ && !expired) {
        return std::nullopt;
    }
    configuration_index_ = status.configuration_index;
    std::vector<p2p::Endpoint> members;
    for (const raft::Member& member : status.configuration.members) {
        if (auto endpoint = to_endpoint(member)) {
            add_listed(*endpoint);
            members.push_back(*std::move(endpoint));
        }
    }
    for (const p2p::Endpoint& old : members_) {
        if (status.configuration.find(old.raft_id) == nullptr) {
            leaving_.push_back({.endpoint = old, .until_ms = now_ms + REMOVED_PEER_GRACE_MS});
        }
    }
    members_ = members;
    // Compare by key: a node that rejoined under a new ID is a member again.
    std::erase_if(leaving_, [&](const Leaving& leaving) {
        return now_ms >= leaving.until_ms ||
               std::ranges::any_of(members, [&](const p2p::Endpoint& member) {
                   return member.node_key == leaving.endpoint.node_key;
               });
    });
    for (const Leaving& leaving : leaving_) {
        members.push_back(leaving.endpoint);
    }
    if (status.configuration.find(status.self) == nullptr) {
        for (const p2p::Endpoint& contact : contacts_) {
            const bool known = std::ranges::any_of(members, [&](const p2p::Endpoint& member) {
                return member.raft_id == contact.raft_id || member.node_key == contact.node_key;
            });
            if (!known) {
                members.push_back(contact);
            }
        }
    }
    add_discovered(status.configuration, members);
    return members;
}

uint64_t MemberDirectory::next_deadline_ms() const noexcept {
    uint64_t deadline = UINT64_MAX;
    for (const Leaving& leaving : leaving_) {
        deadline = std::min(deadline, leaving.until_ms);
    }
    return deadline;
}

}  // namespace otento::sync
