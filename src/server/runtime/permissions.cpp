#include <server/runtime/permissions.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/static_nodes.hpp>

#include <sys/stat.h>
#include <filesystem>

namespace otento::runtime {
namespace {}  // namespace

Permissions::Permissions(std::string datadir, bool enabled)
    : enabled_(enabled),
      allowed_{.path = datadir + "/permissioned-nodes.json", .allows = true},
      denied_{.path = datadir + "/disallowed-nodes.json", .allows = false} {
    if (!enabled) {
        return;
    }
    if (stamp_of(denied_.path) == Stamp{}) {
        denied_.keys.emplace();  // Without a deny list nobody is denied.
    }
    refresh(allowed_);
    refresh(denied_);
}

Permissions::Stamp Permissions::stamp_of(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0) {
        return {};
    }
    return {.file = status.st_ino,
            .bytes = static_cast<uint64_t>(status.st_size),
            .changed_ns = static_cast<uint64_t>(status.st_mtim.tv_sec) * NS_PER_SECOND +
                          static_cast<uint64_t>(status.st_mtim.tv_nsec)};
}

void Permissions::refresh(List& list) {
    const Stamp stamp = stamp_of(list.path);
    // Clocks of file systems are coarse: soon after an edit another one may bear the same time.
    const bool settled = stamp.changed_ns + 2 * NS_PER_SECOND < SystemClock().unix_ns();
    if (list.stamp == stamp && settled) {
        return;
    }
    const bool never_there = !list.stamp && list.keys && stamp == Stamp{};
    list.stamp = stamp;
    if (never_there) {
        return;
    }
    std::error_code error;
    if (!std::filesystem::is_regular_file(list.path, error)) {  // A pipe would keep this thread.
        hold(list, list.path + (stamp == Stamp{} ? " is missing" : " is not a file"));
        return;
    }
    auto text = text::read_text_file(list.path);
    if (!text) {
        hold(list, text.error().message);
    } else if (*text != list.text) {
        take(list, *std::move(text));
    }
}

void Permissions::take(List& list, std::string text) {
    const auto read = config::parse_node_keys(text, list.path);
    if (!read) {
        hold(list, read.error().message);
        return;
    }
    std::set<p2p::NodeKey> keys(read->keys.begin(), read->keys.end());
    for (const std::string& problem : read->problems) {
        logger::warn("p2p", "invalid entry in a node list: {}; the entry is ignored", problem);
    }
    if (!read->problems.empty() && list.keys) {
        keys.merge(*list.keys);
        logger::warn("p2p",
                     "{}: until the invalid entries are fixed, the nodes in the previous version "
                     "of this file still count as listed",
                     list.path);
    }
    logger::info("p2p", "{}: {} nodes{}", list.path, keys.size(),
                 keys.empty() && list.allows ? ", so no node may connect" : "");
    list.keys = std::move(keys);
    list.text = std::move(text);
    list.problem.clear();
}

void Permissions::hold(List& list, const std::string& problem) {
    list.text.reset();
    if (problem == list.problem) {
        return;
    }
    list.problem = problem;
    if (list.keys) {
        logger::warn(
            "p2p",
            "{}; the last valid version of this node list stays in force ({} nodes). To empty "
            "the list, write [] into the file",
            problem, list.keys->size());
    } else {
        logger::error("p2p",
                      "{}; no node may connect until the file contains a JSON list of enode URLs. "
                      "The file is checked every second",
                      problem);
    }
}

bool Permissions::permits(const p2p::NodeKey& node_key) {
    if (!enabled_) {
        return true;
    }
    refresh(allowed_);
    refresh(denied_);
    return allowed_.keys && denied_.keys && allowed_.keys->contains(node_key) &&
           !denied_.keys->contains(node_key);
}

}  // namespace otento::runtime
