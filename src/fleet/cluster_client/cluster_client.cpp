#include <fleet/cluster_client/cluster_client.hpp>

#include <common/jsonrpc/response.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::cluster_client {
namespace {

using jsonrpc::number_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr uint32_t POLL_TIMEOUT_MS = 3'000;
constexpr uint32_t CHANGE_TIMEOUT_MS = 30'000;

/// Sends `calls` with the first of `bearers` that the node does not reject.
Result<client::BatchResponse, std::string> exchange(const std::string& endpoint,
                                                    const std::vector<std::string>& bearers,
                                                    uint32_t timeout_ms,
                                                    const client::Batch& calls) {
    std::string why = "the fleet has no token for " + endpoint;
    for (const std::string& bearer : bearers) {
        const auto transport = client::open_transport(
            endpoint, {.connect_timeout_ms = 1'000, .timeout_ms = timeout_ms, .bearer = bearer});
        if (!transport) {
            return Err(transport.error().detail);
        }
        auto response = client::batch(**transport, calls);
        if (response) {
            return *std::move(response);
        }
        why = response.error().message;
        if (response.error().transport != client::TransportError::refused) {
            break;
        }
    }
    return Err(std::move(why));
}

Result<NodeStatus, std::string> request_status(const std::string& endpoint,
                                               const std::vector<std::string>& bearers) {
    client::Batch calls;
    calls.add("otento_members").add("otento_autopilot").add("otento_status");
    TRY(const auto response, exchange(endpoint, bearers, POLL_TIMEOUT_MS, calls));
    return parse_node_status(response);
}

bool is_set(Value object, std::string_view key) {
    return text_of(object, key) == "true";
}

reconcile::Member read_member(Value listed) {
    return {.raft_id = number_of<uint64_t>(listed, "raftId"),
            .key = std::string(text_of(listed, "nodeId")),
            .p2p_address = {.host = std::string(text_of(listed, "hostname")),
                            .port = number_of<uint16_t>(listed, "p2pPort")}};
}

/// Returns the members of a cluster whose blocks etcd orders, where any member may become leader.
/// Returns an empty view if there is no leader or `own_id` is not a member.
ClusterView read_etcd_view(Value members, uint64_t own_id) {
    ClusterView out{.ordered_by_etcd = true};
    for (const Value listed : jsonrpc::elements_of(members, "members")) {
        reconcile::Member& member = out.members.emplace_back(read_member(listed));
        member.voter = true;
        if (text_of(listed, "role") == "minter") {
            out.leader = member.raft_id;
        }
    }
    const bool is_member =
        std::ranges::find(out.members, own_id, &reconcile::Member::raft_id) != out.members.end();
    return is_member && out.leader != 0 ? out : ClusterView{};
}

}  // namespace

Result<NodeStatus, std::string> parse_node_status(const client::BatchResponse& response) {
    const auto members = response.result(0);
    const auto autopilot = response.result(1);
    const auto result = response.result(2);
    if (!result) {
        return Err(result.error().message);
    }
    const Value status = *result;
    NodeStatus out{.raft_id = number_of<uint64_t>(status, "raftId"),
                   .ready = is_set(status, "ready"),
                   .head = number_of<uint64_t>(status, "number"),
                   .reason = std::string(text_of(status, "reason")),
                   .missing_blocks = number_of<uint64_t>(status, "missingBlocks")};
    if (members && !autopilot &&
        out.ready) {  // A ready member lacks an autopilot only if etcd orders the blocks.
        out.view = read_etcd_view(*members, out.raft_id);
    }
    if (!members || !autopilot) {
        return out;
    }
    out.voters_min = number_of<uint64_t>(*autopilot, "minVoters");
    out.view.leader = number_of<uint64_t>(*autopilot, "decides");
    const auto listed = members->find("members");
    const auto records = autopilot->find("members");
    if (out.view.leader == 0 || !listed || !records) {
        return out;
    }
    for (const Value entry : *listed) {
        reconcile::Member member = read_member(entry);
        for (const Value record : *records) {
            if (number_of<uint64_t>(record, "raftId") == member.raft_id) {
                member.voter = is_set(record, "voter");
                member.failed = is_set(record, "gone");
            }
        }
        out.view.members.push_back(std::move(member));
    }
    return out;
}

Result<NodeStatus, std::string> query_node(const std::string& endpoint, const std::string& bearer) {
    return request_status(endpoint, {bearer});
}

Result<ClusterView, std::string> ClusterClient::poll() {
    std::string why = "the fleet has no running node to query";
    std::vector<uint64_t> ready;
    std::map<uint64_t, uint64_t> heads;
    ClusterView out;
    responses_.clear();
    for (const std::string& url : urls_) {
        auto status = request_status(url, bearers_);
        responses_.emplace(url, status);
        if (!status) {
            why = status.error();
            continue;
        }
        if (status->raft_id != 0) {
            heads[status->raft_id] = status->head;
        }
        if (status->ready && status->raft_id != 0) {
            ready.push_back(status->raft_id);
        }
        if (out.members.empty()) {
            out = std::move(status->view);
            why = url + " cannot report the cluster's members, because that node knows no leader";
        }
    }
    if (out.members.empty()) {
        return Err(std::move(why));
    }
    out.heads = std::move(heads);
    for (reconcile::Member& member : out.members) {
        member.serving = std::ranges::find(ready, member.raft_id) != ready.end();
    }
    return out;
}

Result<void, std::string> ClusterClient::call(const std::vector<std::string>& urls,
                                              std::string_view method,
                                              const std::string& parameter) const {
    std::string why = "the fleet has no running node to query";
    for (const std::string& url : urls) {
        const auto response =
            exchange(url, bearers_, CHANGE_TIMEOUT_MS, client::Batch().add(method, parameter));
        if (!response) {
            why = response.error();
            continue;
        }
        // The node forwarded the call to the leader, so another node would return the same result.
        if (const auto result = response->result(0); !result) {
            return Err(result.error().message);
        }
        return {};
    }
    return Err(std::move(why));
}

Result<void, std::string> ClusterClient::report_failed(uint64_t raft_id) {
    return call(urls_, "otento_reportGone", std::to_string(raft_id));
}

Result<void, std::string> ClusterClient::leave(const std::string& url, uint64_t raft_id) {
    return call({url}, "otento_reportGone", std::to_string(raft_id));
}

Result<void, std::string> ClusterClient::promote(uint64_t raft_id) {
    return call(urls_, "raft_promoteToPeer", std::to_string(raft_id));
}

Result<void, std::string> ClusterClient::remove(uint64_t raft_id) {
    return call(urls_, "raft_removePeer", std::to_string(raft_id));
}

Result<void, std::string> ClusterClient::set_voters_min(uint64_t voters) {
    return call(urls_, "otento_setAutopilot", fmt::format(R"({{"minVoters":{}}})", voters));
}

}  // namespace otento::cluster_client
