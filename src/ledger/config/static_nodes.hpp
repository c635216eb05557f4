// static-nodes.json: the initial cluster, one enode URL a line, and raft IDs by position
// (docs/reference/goquorum-network.md#static-nodes).
#pragma once

#include <ledger/config/enode.hpp>

#include <string>
#include <vector>

namespace otento::config {

/// Most entries that are read. How many members a cluster may really have depends on the length of
/// their addresses and is checked where it starts.
inline constexpr size_t STATIC_NODES_MAX = 1024;

/// A JSON array of enode URLs. Every entry must have a raftport; no node may stand in it twice. An
/// error names the place.
/// @param name  Of the file, for messages.
[[nodiscard]] Result<std::vector<Enode>, Error> parse_static_nodes(
    std::string json, const std::string& name = "static-nodes.json");

/// The list in a file.
[[nodiscard]] Result<std::vector<Enode>, Error> read_static_nodes(const std::string& path);

/// `<datadir>/static-nodes.json` if it exists, otherwise `<datadir>/geth/static-nodes.json`; an
/// empty list if neither does.
[[nodiscard]] Result<std::vector<Enode>, Error> load_static_nodes(const std::string& datadir);

/// A list that says who may connect (permissioned-nodes.json, disallowed-nodes.json): only the
/// nodes' keys count, hosts and ports may be missing or wrong.
struct NodeKeyList {
    std::vector<NodeId> keys{};           ///< As in the file; one may stand in it twice.
    std::vector<std::string> problems{};  ///< One for each entry that is no node, with its place.
};
/// Fails only if the text is no list at all.
[[nodiscard]] Result<NodeKeyList, Error> parse_node_keys(std::string json, const std::string& name);

/// The file again: one entry a line.
[[nodiscard]] std::string print_static_nodes(const std::vector<Enode>& nodes);

/// Position of our node in the list, counting from 1; GoQuorum's texts when the list is empty or we
/// are not in it.
[[nodiscard]] Result<uint64_t, Error> raft_id_by_position(const std::vector<Enode>& nodes,
                                                          const NodeId& own);

}  // namespace otento::config
