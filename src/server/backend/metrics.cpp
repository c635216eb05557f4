#include <server/backend/metrics.hpp>

#include <cluster/health/leader_eligibility.hpp>

#include <prometheus/text_serializer.h>

#include <unistd.h>
#include <algorithm>
#include <fstream>
#include <utility>

namespace otento::backend {
namespace {

using prometheus::MetricType;

/// Resident memory of this process in bytes.
double resident_bytes() {
    std::ifstream statm("/proc/self/statm");
    uint64_t size = 0;
    uint64_t resident = 0;
    statm >> size >> resident;
    return static_cast<double>(resident) * static_cast<double>(sysconf(_SC_PAGESIZE));
}

/// Collects metrics in the order in which they are shown.
class Families {
  public:
    void gauge(const char* name, const char* help, double value) {
        family(name, help, MetricType::Gauge).metric.push_back(sample(MetricType::Gauge, value));
    }
    void gauge(const char* name, const char* help, uint64_t value) {
        gauge(name, help, static_cast<double>(value));
    }
    /// Grows while the process runs.
    void counter(const char* name, const char* help, double value) {
        family(name, help, MetricType::Counter)
            .metric.push_back(sample(MetricType::Counter, value));
    }
    void counter(const char* name, const char* help, uint64_t value) {
        counter(name, help, static_cast<double>(value));
    }
    /// One value for each value of a label.
    void by(const char* label, const char* name, const char* help, MetricType type,
            const std::vector<std::pair<std::string, uint64_t>>& values) {
        auto& metrics = family(name, help, type).metric;
        for (const auto& [text, value] : values) {
            metrics.push_back(sample(type, static_cast<double>(value)));
            metrics.back().label = {{label, text}};
        }
    }
    /// One value for each peer, by raft id.
    void by_peer(const char* name, const char* help, MetricType type,
                 const std::vector<std::pair<uint64_t, uint64_t>>& values) {
        std::vector<std::pair<std::string, uint64_t>> texts;
        for (const auto& [id, value] : values) {
            texts.emplace_back(std::to_string(id), value);
        }
        by("peer", name, help, type, texts);
    }

    [[nodiscard]] std::string text() const {
        return prometheus::TextSerializer().Serialize(families_);
    }

  private:
    prometheus::MetricFamily& family(const char* name, const char* help, MetricType type) {
        return families_.emplace_back(prometheus::MetricFamily{name, help, type, {}});
    }
    static prometheus::ClientMetric sample(MetricType type, double value) {
        prometheus::ClientMetric out;
        if (type == MetricType::Counter) {
            out.counter.value = value;
        } else {
            out.gauge.value = value;
        }
        return out;
    }

    std::vector<prometheus::MetricFamily> families_;
};

/// The leader hears of every member's log; the others see who is connected to them.
void add_raft_peers(Families& out, const Readings& readings) {
    const ordering::Status& status = readings.orderer;
    const bool leads = status.leadership.role == raft::Role::leader;
    std::vector<std::pair<uint64_t, uint64_t>> lag;
    std::vector<std::pair<uint64_t, uint64_t>> active;
    for (const raft::Member& member : status.configuration.members) {
        if (member.id == status.self) {
            continue;
        }
        const auto heard = std::ranges::find(status.progress, member.id, &raft::PeerProgress::id);
        const bool known = leads && heard != status.progress.end();
        const auto link = std::ranges::find(readings.peers, member.id, &p2p::PeerStatus::raft_id);
        const uint64_t has = known ? std::min(heard->match_index, status.last_index) : 0;
        lag.emplace_back(member.id, leads ? status.last_index - has : 0);
        active.emplace_back(member.id, known
                                           ? heard->recently_active
                                           : link != readings.peers.end() && link->raft_connected);
    }
    out.by_peer("otento_raft_peer_lag_entries",
                "Number of log entries that the leader has yet to replicate to the member; 0 on "
                "nodes that are not the leader",
                MetricType::Gauge, lag);
    out.by_peer("otento_raft_peer_active",
                "1 if the member responded to this leader recently; on other nodes, 1 if the Raft "
                "connection to it is up",
                MetricType::Gauge, active);
}

void add_raft(Families& out, const Readings& readings) {
    const ordering::Status& status = readings.orderer;
    out.gauge("otento_raft_term", "Current Raft term of this node", status.leadership.term);
    out.gauge("otento_raft_is_leader", "1 if this node is the leader, otherwise 0",
              uint64_t{status.leadership.role == raft::Role::leader});
    out.gauge("otento_raft_leader_id",
              "Raft ID of the current leader, or 0 if this node knows of none",
              status.leadership.leader);
    out.gauge("otento_raft_commit_index",
              "Index of the last log entry that this node knows to be committed",
              status.commit_index);
    out.gauge("otento_raft_leader_commit_index",
              "Highest commit index that this node has received from a leader",
              status.leader_commit_index);
    out.gauge("otento_raft_last_index", "Index of the last entry in this node's Raft log",
              status.last_index);
    out.gauge("otento_raft_persisted_index",
              "Index of the last Raft log entry that this node has synced to disk",
              status.persisted_index);
    out.counter("otento_raft_elections_total", "Number of elections that this node has started",
                status.elections);
    out.counter("otento_raft_leader_changes_total",
                "Number of leader changes that this node has seen since it started",
                status.leader_changes);
    out.counter("otento_raft_sync_seconds_sum",
                "Total time in seconds spent syncing the Raft log to disk (fdatasync)",
                status.sync_seconds_sum);
    out.counter("otento_raft_sync_count", "Number of times that the Raft log was synced to disk",
                status.sync_count);
    out.gauge("otento_raft_log_repairing",
              "1 while this node fetches damaged Raft log entries from other members",
              uint64_t{status.doubt == ordering::Doubt::log_damaged});
    std::vector<std::pair<std::string, uint64_t>> ineligible;
    for (const std::string_view reason : health::INELIGIBILITY_REASONS) {
        ineligible.emplace_back(reason, status.unfit == reason);
    }
    out.by(
        "reason", "otento_leader_ineligible",
        "1 while this node avoids leadership for the labeled reason: log (no space), disk (slow), "
        "state (cannot apply blocks), clock (skewed) or rules (differ from the majority's)",
        MetricType::Gauge, ineligible);
    out.by("reason", "otento_unfit", "Alias of otento_leader_ineligible, with the same values",
           MetricType::Gauge, ineligible);
    add_raft_peers(out, readings);
}

void add_ledger(Families& out, const Readings& readings) {
    const consensus::LedgerStatus& status = readings.ledger;
    out.gauge("otento_head_block", "Block number (height) of the newest applied block",
              status.head);
    out.gauge("otento_applied_index", "Index of the last log entry applied to the state",
              status.applied_index);
    out.gauge("otento_apply_backlog_entries",
              "Number of committed log entries that are not applied yet",
              uint64_t{status.apply_backlog});
    out.counter("otento_blocks_minted_total",
                "Number of blocks that this node has proposed as leader", status.blocks_minted);
    out.counter("otento_blocks_applied_total", "Number of blocks applied since the node started",
                status.blocks_applied);
    out.counter("otento_transactions_applied_total",
                "Number of transactions applied since the node started",
                status.transactions_applied);
    out.counter("otento_senders_hinted_total",
                "Number of transactions whose sender this node verified with a signature recovery "
                "hint from the leader, which is faster than a full ecrecover",
                status.senders_hinted);
    out.counter(
        "otento_noop_blocks_total",
        "Number of committed blocks that were skipped because they did not extend the chain",
        status.noop_blocks);
    out.counter("otento_proposals_lost_total",
                "Number of blocks that this node proposed and that were discarded before commit",
                status.proposals_lost);
    out.gauge("otento_speculative_blocks",
              "Number of blocks that this node has proposed and that are not committed yet",
              uint64_t{status.speculative_blocks});
    out.gauge("otento_halted",
              "1 if this node has halted and applies no more blocks; /readyz gives the reason",
              uint64_t{status.state == consensus::LedgerState::halted});
    out.gauge("otento_pool_executable",
              "Number of transactions in the pool that are ready for a block",
              uint64_t{readings.pool.executable});
    out.gauge("otento_pool_queued",
              "Number of transactions in the pool that wait for a transaction with a lower nonce",
              uint64_t{readings.pool.queued});
    out.gauge("otento_pool_bytes", "Memory used by the transactions in the pool, in bytes",
              uint64_t{readings.pool.bytes});
}

void add_process(Families& out, const Readings& readings) {
    out.gauge("otento_ready", "1 if /readyz returns HTTP 200, otherwise 0",
              uint64_t{readings.ready});
    const chain::Chain* const chain = readings.chain;
    const auto store = chain != nullptr ? chain->store().statistics() : database::StoreStatistics{};
    out.gauge("otento_missing_blocks",
              "Number of historical blocks that this node still has to fetch after joining",
              chain != nullptr ? chain::missing_blocks(*chain->view()) : 0);
    out.gauge(
        "otento_missing_history",
        "1 while this node lacks the earlier states and the indexes of old blocks, otherwise 0",
        uint64_t{chain != nullptr && chain->view()->missing_history() != 0});
    out.gauge("otento_log_index_blocks",
              "Number of blocks covered by the event log index that eth_getLogs uses",
              chain != nullptr ? chain->log_index_blocks() : 0);
    out.gauge("otento_store_memory_bytes", "Memory used by the chain database, in bytes",
              store.memory_bytes);
    out.gauge("otento_store_disk_bytes",
              "Size of the chain database's table files on disk, in bytes", store.disk_bytes);
    out.gauge("process_resident_memory_bytes", "Resident memory of the process, in bytes",
              resident_bytes());
    std::vector<std::pair<uint64_t, uint64_t>> connected;
    std::vector<std::pair<uint64_t, uint64_t>> dropped;
    for (const p2p::PeerStatus& peer : readings.peers) {
        connected.emplace_back(peer.raft_id, peer.raft_connected);
        dropped.emplace_back(peer.raft_id, peer.frames_dropped);
    }
    out.by_peer("otento_peer_connected",
                "1 if the Raft connection to the member is up, otherwise 0", MetricType::Gauge,
                connected);
    out.by_peer("otento_peer_frames_dropped_total",
                "Number of frames to the member that were dropped because it was disconnected or "
                "its send queue was full",
                MetricType::Counter, dropped);
}

void add_attestation(Families& out, const attestor::Status& status) {
    out.gauge("otento_attest_tree_size",
              "Number of blocks for which this node can compute a checkpoint at once",
              status.tree_size);
    out.gauge("otento_attest_checkpoint_size",
              "Number of blocks in the newest published checkpoint, or 0 if this node has none",
              status.checkpoint_size);
    out.gauge(
        "otento_attest_checkpoint_age_seconds",
        "Time since this node first received the newest published checkpoint, or 0 if it has none",
        status.checkpoint_age_s);
    out.counter("otento_attest_cosignatures_total",
                "Number of checkpoints that this node has cosigned", status.cosignatures);
    out.counter(
        "otento_attest_checkpoint_mismatches_total",
        "Number of published checkpoints whose root differed from that of this node's chain",
        status.mismatches);
}

}  // namespace

std::string metrics_text(const Readings& readings) {
    Families out;
    add_raft(out, readings);
    add_ledger(out, readings);
    add_attestation(out, readings.attestation);
    add_process(out, readings);
    return out.text();
}

}  // namespace otento::backend
