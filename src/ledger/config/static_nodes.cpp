#include <ledger/config/static_nodes.hpp>

#include <common/base/hex.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/json_input.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::config {

namespace {

Result<void, Error> want_entry(const JsonInput& entry) {
    if (!entry.is_string()) {
        return Err(
            entry.error(fmt::format("expected an enode URL, got {}", describe(entry.kind()))));
    }
    return {};
}

Result<Enode, Error> member(const JsonInput& entry) {
    TRY_VOID(want_entry(entry));
    auto enode = parse_enode(entry.text());
    if (!enode) {
        return Err(entry.error(enode.error().message));
    }
    if (!enode->raft_port) {
        return Err(entry.error(
            fmt::format("raftport querystring parameter not specified in static-node enode ID: {}. "
                        "please check your static-nodes.json file.",
                        to_string(*enode))));
    }
    return enode;
}

}  // namespace

Result<std::vector<Enode>, Error> parse_static_nodes(std::string json, const std::string& name) {
    TRY(const JsonDocument document, parse_json(std::move(json), {.name = name}));
    const JsonInput root = document.root();
    TRY_VOID(root.want(JsonKind::array));
    if (root.size() > STATIC_NODES_MAX) {
        return Err(
            root.error(fmt::format("the file lists {} nodes, but a node list may have at most {}",
                                   root.size(), STATIC_NODES_MAX)));
    }
    std::vector<Enode> nodes;
    for (const JsonInput entry : root) {
        TRY(Enode enode, member(entry));
        const auto same = std::ranges::find(nodes, enode.node_id, &Enode::node_id);
        if (same != nodes.end()) {
            return Err(entry.error(fmt::format(
                "this entry of the node list names the same node as entry {}: remove one of them",
                same - nodes.begin() + 1)));
        }
        nodes.push_back(std::move(enode));
    }
    return nodes;
}

Result<std::vector<Enode>, Error> read_static_nodes(const std::string& path) {
    TRY(auto text, text::read_text_file(path));
    return parse_static_nodes(std::move(text), path);
}

Result<std::vector<Enode>, Error> load_static_nodes(const std::string& datadir) {
    for (const char* place : {"/static-nodes.json", "/geth/static-nodes.json"}) {
        const std::string path = datadir + place;
        if (text::file_exists(path)) {
            return read_static_nodes(path);
        }
    }
    return std::vector<Enode>{};
}

Result<NodeKeyList, Error> parse_node_keys(std::string json, const std::string& name) {
    TRY(const JsonDocument document, parse_json(std::move(json), {.name = name}));
    TRY_VOID(document.root().want(JsonKind::array));
    NodeKeyList out;
    for (const JsonInput entry : document.root()) {
        if (const auto wanted = want_entry(entry); !wanted) {
            out.problems.push_back(wanted.error().message);
            continue;
        }
        if (entry.text().empty()) {
            continue;  // What a line was emptied for.
        }
        const auto key = parse_enode_id(entry.text());
        if (key) {
            out.keys.push_back(*key);
        } else {
            out.problems.push_back(entry.error(key.error().message).message);
        }
    }
    return out;
}

std::string print_static_nodes(const std::vector<Enode>& nodes) {
    std::string out = "[";
    for (size_t i = 0; i < nodes.size(); ++i) {
        out += fmt::format("{}\n  \"{}\"", i == 0 ? "" : ",", to_string(nodes[i]));
    }
    out += "\n]\n";
    return out;
}

Result<uint64_t, Error> raft_id_by_position(const std::vector<Enode>& nodes, const NodeId& own) {
    if (nodes.empty()) {
        return Err(
            Error{fmt::format("Raft-based consensus requires either (1) an initial peers list (in "
                              "static-nodes.json) including "
                              "this enode hash ({}), or (2) the flag --raftjoinexisting RAFT_ID, "
                              "where RAFT_ID has been issued "
                              "by an existing cluster member calling raft.addPeer(ENODE_ID) with "
                              "an enode ID containing this "
                              "node's enode hash.",
                              to_hex(own))});
    }
    std::string ids;
    for (size_t i = 0; i < nodes.size(); ++i) {
        if (nodes[i].node_id == own) {
            return uint64_t{i + 1};
        }
        ids += (i == 0 ? "" : " ") + to_hex(nodes[i].node_id);
    }
    return Err(Error{fmt::format("failed to find local enode ID ({}) amongst peer IDs: [{}]",
                                 to_hex(own), ids)});
}

}  // namespace otento::config
