#include <fleet/roster/roster.hpp>

#include <common/client/transport.hpp>
#include <common/jsonrpc/response.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::roster {
namespace {

using jsonrpc::number_of;
using jsonrpc::result_of;
using jsonrpc::text_of;
using jsonrpc::Value;

constexpr std::string_view QUESTIONS = R"([{"jsonrpc":"2.0","id":1,"method":"otento_members"},)"
                                       R"({"jsonrpc":"2.0","id":2,"method":"otento_autopilot"},)"
                                       R"({"jsonrpc":"2.0","id":3,"method":"otento_status"}])";
constexpr uint32_t LOOKING_MS = 3'000;
constexpr uint32_t TELLING_MS = 30'000;

Result<std::string, std::string> exchange(const std::string& endpoint, const std::string& bearer,
                                          uint32_t timeout_ms, std::string_view calls) {
    const auto transport = client::open_transport(
        endpoint, {.connect_timeout_ms = 1'000, .timeout_ms = timeout_ms, .bearer = bearer});
    auto answer = transport ? (*transport)->exchange(calls)
                            : Result<std::string, client::TransportFailure>(Err(transport.error()));
    if (!answer) {
        return Err(std::string(answer.error().detail));
    }
    return *std::move(answer);
}

bool is_set(Value object, std::string_view key) {
    return text_of(object, key) == "true";
}

reconcile::Member read_member(Value listed) {
    return {.raft_id = number_of<uint64_t>(listed, "raftId"),
            .key = std::string(text_of(listed, "nodeId")),
            .place = {.host = std::string(text_of(listed, "hostname")),
                      .port = number_of<uint16_t>(listed, "p2pPort")}};
}

/// Reads the members of a cluster that etcd orders, where any member may lead.
View read_etcd_view(Value members, uint64_t own_id) {
    View out{.ordered_by_etcd = true};
    for (const Value listed : jsonrpc::elements_of(members, "members")) {
        reconcile::Member& member = out.members.emplace_back(read_member(listed));
        member.voter = true;
        if (text_of(listed, "role") == "minter") {
            out.leader = member.raft_id;
        }
    }
    const bool is_member =
        std::ranges::find(out.members, own_id, &reconcile::Member::raft_id) != out.members.end();
    return is_member && out.leader != 0 ? out : View{};
}

}  // namespace

Result<Word, std::string> read_word(std::string answer) {
    const auto document = jsonrpc::parse(std::move(answer));
    if (!document) {
        return Err(std::string("the answer is no JSON"));
    }
    TRY(const Value status, result_of(document->root(), "3"));
    Word out{.raft_id = number_of<uint64_t>(status, "raftId"),
             .ready = is_set(status, "ready"),
             .head = number_of<uint64_t>(status, "number"),
             .reason = std::string(text_of(status, "reason")),
             .missing_blocks = number_of<uint64_t>(status, "missingBlocks")};
    const auto members = result_of(document->root(), "1");
    const auto pilot = result_of(document->root(), "2");
    if (members && !pilot && out.ready) {  // Only under etcd does a ready member lack an autopilot.
        out.view = read_etcd_view(*members, out.raft_id);
    }
    if (!members || !pilot) {
        return out;
    }
    out.view.leader = number_of<uint64_t>(*pilot, "decides");
    const auto listed = members->find("members");
    const auto records = pilot->find("members");
    if (out.view.leader == 0 || !listed || !records) {
        return out;
    }
    for (const Value place : *listed) {
        reconcile::Member member = read_member(place);
        for (const Value record : *records) {
            if (number_of<uint64_t>(record, "raftId") == member.raft_id) {
                member.voter = is_set(record, "voter");
                member.gone = is_set(record, "gone");
            }
        }
        out.view.members.push_back(std::move(member));
    }
    return out;
}

Result<Word, std::string> ask_node(const std::string& endpoint, const std::string& bearer) {
    TRY(std::string answer, exchange(endpoint, bearer, LOOKING_MS, QUESTIONS));
    return read_word(std::move(answer));
}

Result<View, std::string> Roster::look() {
    std::string why = "no node is known";
    std::vector<uint64_t> ready;
    std::map<uint64_t, uint64_t> heads;
    View out;
    responses_.clear();
    for (const std::string& url : urls_) {
        auto word = ask_node(url, bearer_);
        responses_.emplace(url, word);
        if (!word) {
            why = word.error();
            continue;
        }
        if (word->raft_id != 0) {
            heads[word->raft_id] = word->head;
        }
        if (word->ready && word->raft_id != 0) {
            ready.push_back(word->raft_id);
        }
        if (out.members.empty()) {
            out = std::move(word->view);
            why = url + " knows no leader";
        }
    }
    if (out.members.empty()) {
        return Err(std::move(why));
    }
    out.heads = std::move(heads);
    for (reconcile::Member& member : out.members) {
        member.serves = std::ranges::find(ready, member.raft_id) != ready.end();
    }
    return out;
}

Result<void, std::string> Roster::call(const std::vector<std::string>& urls,
                                       std::string_view method, uint64_t raft_id) const {
    std::string why = "no node is known";
    const std::string calls =
        fmt::format(R"([{{"jsonrpc":"2.0","id":1,"method":"{}","params":[{}]}}])", method, raft_id);
    for (const std::string& url : urls) {
        auto answer = exchange(url, bearer_, TELLING_MS, calls);
        if (!answer) {
            why = answer.error();
            continue;
        }
        const auto document = jsonrpc::parse(*std::move(answer));
        if (!document) {
            why = "the answer is no JSON";
            continue;
        }
        // Whoever answers has asked the leader: another one would say the same.
        TRY_VOID(result_of(document->root(), "1"));
        return {};
    }
    return Err(std::move(why));
}

Result<void, std::string> Roster::report_gone(uint64_t raft_id) {
    return call(urls_, "otento_reportGone", raft_id);
}

Result<void, std::string> Roster::leave(const std::string& url, uint64_t raft_id) {
    return call({url}, "otento_reportGone", raft_id);
}

Result<void, std::string> Roster::promote(uint64_t raft_id) {
    return call(urls_, "raft_promoteToPeer", raft_id);
}

Result<void, std::string> Roster::remove(uint64_t raft_id) {
    return call(urls_, "raft_removePeer", raft_id);
}

}  // namespace otento::roster
