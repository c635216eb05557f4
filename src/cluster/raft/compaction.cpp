// What is gone from the log's front: compaction (Raft 7), and followers that would need it. They
// get the state by other ways than the log's; here they only learn that they have to.
#include <cluster/raft/engine.hpp>

namespace otento::raft {

Outcome Raft::Impl::on(SnapshotTaken& event) {
    if (event.index <= snapshot_index_ || event.index > log_.last()) {
        return {};
    }
    // Applied entries are committed. After a restart the application may know that before we do.
    if (event.index > commit_index_) {
        advance_commit(event.index);
        if (role_ == Role::leader) {
            notify_commit();
        }
    }
    snapshot_index_ = event.index;
    // Not beyond what is durable: a log that ends before its own compaction point makes no sense.
    const Index compact_to = std::min({event.compact_to, event.index, persisted_});
    if (compact_to > log_.base()) {
        log_.compact_to(compact_to);
    }
    configurations_.compact_to(event.index);
    // Whoever was to get next what is gone is asked whether it has it.
    for (auto& [id, peer] : peers_) {
        if (peer.next_index <= log_.base()) {
            peer.to_probe(log_.first());
        }
    }
    return {};
}

/// Our log no longer has what comes next for this peer. Heartbeats go on asking for the last entry
/// that is gone, so that a lost message is sent again, and the log goes on when the peer has it.
void Raft::Impl::refer_to_state(NodeId id, Progress& peer) {
    peer.next_index = log_.first();
    peer.probe_sent = true;
    send(id,
         StateNeeded{.term = term_, .index = log_.base(), .index_term = log_.term_at(log_.base())});
}

Outcome Raft::Impl::receive(NodeId from, StateNeeded& message) {
    if (message.term < term_) {
        return {};  // Its sender learns so by its heartbeats.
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
        // The message was late. What is equal up to there is acknowledged at the next heartbeat.
        verified_ = std::max(verified_, message.index);
    } else if (!settled) {
        update_.state_needed = message.index;
    }
    return {};
}

}  // namespace otento::raft
