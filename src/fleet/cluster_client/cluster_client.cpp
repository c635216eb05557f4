#include <fleet/cluster_client/cluster_client.hpp>

#include <common/client/transport.hpp>
#include <common/jsonrpc/response.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::cluster_client {
namespace {

using jsonrpc::number_of;
using jsonrpc::result_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr std::string_view STATUS_REQUESTS =
    R"([{"jsonrpc":"2.0","id":1,"method":"otento_members"},)"
    R"({"jsonrpc":"2.0","id":2,"method":"otento_autopilot"},)"
    R"({"jsonrpc":"2.0","id":3,"method":"otento_status"}])";
constexpr uint32_t POLL_TIMEOUT_MS = 3'000;
constexpr uint32_t CHANGE_TIMEOUT_MS = 30'000;

/// Sends `calls` with the first of `bearers` that the node does not reject.
Result<std::string, std::string> exchange(const std::string& endpoint,
                                          const std::vector<std::string>& bearers,
                                          uint32_t timeout_ms, std::string_view calls) {
    std::string why = "the fleet has no token for " + endpoint;
    for (const std::string& bearer : bearers) {
        const auto transport = client::open_transport(
            endpoint, {.connect_timeout_ms = 1'000, .timeout_ms = timeout_ms, .bearer = bearer});
        auto response = transport
                            ? (*transport)->exchange(calls)
                            : Result<std::string, client::TransportFailure>(Err(transport.error()));
        if (response) {
            return *std::move(response);
        }
        why = response.error().detail;
        if (response.error().error != client::TransportError::refused) {
            break;
        }
    }
    return Err(std::move(why));
}

Result<NodeStatus, std::string> request_status(const std::string& endpoint,
                                               const std::vector<std::string>& bearers) {
    TRY(std::string response, exchange(endpoint, bearers, POLL_TIMEOUT_MS, STATUS_REQUESTS));
    return parse_node_status(std::move(response));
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

Result<NodeStatus, std::string> parse_node_status(std::string response) {
    const auto document = jsonrpc::parse(std::move(response));
    if (!document) {
        return Err(std::string("the node's response is not valid JSON"));
    }
    TRY(const Value status, result_of(document->root(), "3"));
    NodeStatus out{.raft_id = number_of<uint64_t>(status, "raftId"),
                   .ready = is_set(status, "ready"),
                   .head = number_of<uint64_t>(status, "number"),
                   .reason = std::string(text_of(status, "reason")),
                   .missing_blocks = number_of<uint64_t>(status, "missingBlocks")};
    const auto members = result_of(document->root(), "1");
    const auto autopilot = result_of(document->root(), "2");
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
    const std::string calls = fmt::format(
        R"([{{"jsonrpc":"2.0","id":1,"method":"{}","params":[{}]}}])", method, parameter);
    for (const std::string& url : urls) {
        auto response = exchange(url, bearers_, CHANGE_TIMEOUT_MS, calls);
        if (!response) {
            why = response.error();
            continue;
        }
        const auto document = jsonrpc::parse(*std::move(response));
        if (!document) {
            why = "the node's response is not valid JSON";
            continue;
        }
        // The node forwarded the call to the leader, so another node would return the same result.
        TRY_VOID(result_of(document->root(), "1"));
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
