// --permissioned: which node keys may connect at all, by permissioned-nodes.json and
// disallowed-nodes.json in the data directory (docs/reference/goquorum-network.md#node-allowlists),
// on both ports, in both directions. Edits take effect within a second, for standing sessions as
// well.
//
// People edit these files by hand while the ledger runs, and no slip of theirs may part it:
//  - a file that is missing, empty, half saved or no list changes nothing: what was read last
//  holds;
//  - an entry that names no node is passed over, and until it is repaired no node that stood in the
//  list
//    before leaves it: the broken entry may have been its own.
// Only at the start, when nothing was read yet, the safe side is to let nobody in.
#pragma once

#include <cluster/p2p/network.hpp>

#include <optional>
#include <set>
#include <string>

namespace otento::runtime {

/// One owner: the network thread.
class Permissions {
  public:
    Permissions(std::string datadir, bool enabled);

    /// By node key only. The deny list wins; it may be absent at the start, the allow list may not.
    [[nodiscard]] bool permits(const p2p::NodeKey& node_key);

  private:
    /// Tells an edited file without reading it.
    struct Stamp {
        uint64_t file = 0;
        uint64_t bytes = 0;
        uint64_t changed_ns = 0;  ///< 0: there is no file.
        friend bool operator==(const Stamp&, const Stamp&) = default;
    };
    struct List {
        std::string path;
        bool allows = false;                           ///< Else it denies.
        std::optional<std::set<p2p::NodeKey>> keys{};  ///< Empty: never read.
        std::optional<Stamp> stamp{};
        std::optional<std::string> text{};  ///< What `keys` were read from; empty after a problem.
        std::string problem{};              ///< The last that was logged.
    };

    [[nodiscard]] static Stamp stamp_of(const std::string& path);
    static void refresh(List& list);
    static void take(List& list, std::string text);
    static void hold(List& list, const std::string& problem);

    const bool enabled_;
    List allowed_;
    List denied_;
};

}  // namespace otento::runtime
