// Detects that the log in etcd has lost entries that a node has already applied.
#include <server/etcd_orderer/etcd_host.hpp>

#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::etcd_orderer {

std::string describe_lost_entries(ordering::Index last, ordering::Index applied) {
    return fmt::format(
        "the log in etcd ends at entry {}, but a node has already applied entry {}. etcd was "
        "emptied or restored from a backup, or the etcd key in --order holds an outdated log from "
        "an earlier use of etcd. Stop "
        "all nodes, start them once without --order until they are ready, and then start them with "
        "--order and an unused etcd key",
        last, applied);
}

EtcdHost::LogEnd EtcdHost::check_log_end(const std::vector<etcd::LiveMember>& live) {
    ordering::Index newest = delivered_;
    for (const etcd::LiveMember& one : live) {
        newest = std::max(newest, one.applied);
    }
    // Reads are linearizable, so an intact log has every entry that was applied before this one.
    const auto last = log_.last();
    if (!last) {
        record_failure(last.error());
        return LogEnd::unknown;
    }
    if (*last >= newest) {
        head_ = std::max(head_, *last);
        return LogEnd::intact;
    }
    expelled_ = describe_lost_entries(*last, newest);
    logger::error("order", "this node has halted: {}", expelled_);
    lose_leadership();
    return LogEnd::lost;
}

}  // namespace otento::etcd_orderer
