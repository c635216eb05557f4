// Log compaction (Raft 7), and followers that need compacted entries. Raft only notifies such a
// follower that it needs the state; the follower fetches it outside Raft.
#include <cluster/raft/engine.hpp>

namespace otento::raft {

Outcome Raft::Impl::on(SnapshotTaken& event) {
    if (event.index <= snapshot_index_ || event.index > log_.last()) {
        return {};
    }
    // Applied entries are committed. After a restart the application may know that before Raft
    // does.
    if (event.index > commit_index_) {
        advance_commit(event.index);
        if (role_ == Role::leader) {
            notify_commit();
        }
    }
    snapshot_index_ = event.index;
    // Compact only durable entries. Otherwise a crash could leave a log that ends before its
    // compaction point.
    const Index compact_to = std::min({event.compact_to, event.index, persisted_});
    if (compact_to > log_.base()) {
        log_.compact_to(compact_to);
    }
    configurations_.compact_to(event.index);
    // If a peer's next entry was compacted, probe whether the peer already has it.
    for (auto& [id, peer] : peers_) {
        if (peer.next_index <= log_.base()) {
            peer.to_probe(log_.first());
        }
    }
    return {};
}

/// Notifies a peer that its next entry was compacted and that it must fetch the state. Heartbeats
/// keep probing for the last compacted entry, so a lost notification is repeated, and replication
/// resumes once the peer has the state.
void Raft::Impl::refer_to_state(NodeId id, Progress& peer) {
    peer.next_index = log_.first();
    peer.probe_sent = true;
    send(id,
         StateNeeded{.term = term_, .index = log_.base(), .index_term = log_.term_at(log_.base())});
}

Outcome Raft::Impl::receive(NodeId from, StateNeeded& message) {
    if (message.term < term_) {
        return {};  // The responses to its heartbeats tell the sender that its term is old.
    }
    const bool ours = log_.holds(message.index, message.index_term) ||
                      mutated(Mutation::take_any_log_for_the_state);
    const bool settled = message.index <= commit_index_;
    const bool contradicts_commit = settled && !ours && message.index >= log_.base();
    if (contradicts_leader(from, message.term) || contradicts_commit) {
        return Err(StepError::malformed_message);
    }
    hear_leader(from, message.term);
    if (ours) {
        // The message is out of date. The matching entries are acknowledged at the next heartbeat.
        verified_ = std::max(verified_, message.index);
    } else if (!settled) {
        update_.state_needed = message.index;
    }
    return {};
}

}  // namespace otento::raft
