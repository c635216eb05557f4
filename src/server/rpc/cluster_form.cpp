#include <server/rpc/cluster_form.hpp>

namespace otento::rpc {
namespace {

/// Number of blocks by which a member may lag and still count as in sync. Some slack is needed
/// because its reported head can be a second old.
constexpr uint64_t BEHIND_MAX = 100;

/// Writes the members as a JSON array, and calls `more` to add further fields to each one.
template <typename More>
void write_members(jsonrpc::Writer& out, const std::vector<ClusterMember>& members,
                   const More& more) {
    out.begin_array();
    for (const auto& member : members) {
        out.begin_object();
        out.key("raftId").number(member.raft_id);
        out.key("nodeId").string(member.node_id);
        out.key("p2pPort").number(uint64_t{member.p2p_port});
        out.key("raftPort").number(uint64_t{member.raft_port});
        out.key("hostname").string(member.hostname);
        out.key("role").string(member.role);
        out.key("nodeActive").boolean(member.node_active);
        more(member);
        out.end_object();
    }
    out.end_array();
}

}  // namespace

void write_cluster(jsonrpc::Writer& out, const std::vector<ClusterMember>& members) {
    write_members(out, members, [](const ClusterMember&) {});
}

void write_cluster_progress(jsonrpc::Writer& out, const std::vector<ClusterMember>& members) {
    write_members(out, members, [&out](const ClusterMember& member) {
        out.key("number");
        if (member.head_number) {
            out.number(*member.head_number);
        } else {
            out.null();
        }
    });
}

void write_cluster_sync(jsonrpc::Writer& out, const std::vector<ClusterMember>& members,
                        uint64_t head) {
    write_members(out, members, [&out, head](const ClusterMember& member) {
        out.key("inSync").boolean(member.node_active && member.head_number &&
                                  *member.head_number + BEHIND_MAX >= head);
    });
}

}  // namespace otento::rpc
