// Replica: from what is on disk to a running engine.
#include <cluster/ordering/replica_parts.hpp>

#include <common/base/logger.hpp>

#include <fmt/core.h>

namespace otento::ordering {
namespace {

StartError disk_error(disk::DiskError error) {
    return {StartError::disk, error.code, std::move(error.text)};
}

StartError start_error(storage::HardStateError error) {
    switch (error.code) {
        case storage::HardStateError::disk:
            return {StartError::disk, error.disk_code, error.text};
        case storage::HardStateError::other_identity:
            return {StartError::other_identity, disk::DiskError::io, error.text};
        case storage::HardStateError::damaged:
            break;
    }
    return {StartError::damaged, disk::DiskError::io, error.text};
}

StartError damaged(std::string text) {
    return {StartError::damaged, disk::DiskError::io, std::move(text)};
}

/// Where the log begins: what is recorded, or behind the state that was fetched since.
Result<storage::LogBase, StartError> find_base(storage::HardStateStore& hard_state,
                                               const ReplicaOptions& options) {
    storage::LogBase base;
    if (hard_state.base()) {
        base = *hard_state.base();
    } else {
        base.configuration = raft::encode_configuration(options.bootstrap);
        if (base.configuration.size() > storage::HardStateStore::CONFIGURATION_BYTES_MAX) {
            return Err(StartError{StartError::bad_configuration, disk::DiskError::io,
                                  "the initial member list is too large to store; bootstrap with "
                                  "fewer members and add the others later"});
        }
    }
    if (options.fetched && options.fetched->index > base.index) {
        base = {.index = options.fetched->index,
                .term = options.fetched->term,
                .configuration = raft::encode_configuration(options.fetched->configuration)};
    }
    if (base != hard_state.base()) {
        auto written = hard_state.write_base(base);
        if (!written) {
            return Err(disk_error(std::move(written).error()));
        }
    }
    return base;
}

Result<std::vector<raft::EntryInfo>, StartError> describe_entries(storage::SegmentLog& log,
                                                                  Index after) {
    std::vector<raft::EntryInfo> entries;
    entries.reserve(static_cast<size_t>(log.last_index() - after));
    for (Index index = after + 1; index <= log.last_index(); ++index) {
        raft::EntryInfo info{.term = log.term_at(index),
                             .type = static_cast<raft::EntryType>(log.type_at(index)),
                             .bytes = log.length_at(index),
                             .configuration = nullptr};
        if (info.type == raft::EntryType::configuration) {
            auto record = log.read(index);
            if (!record) {
                return Err(disk_error(std::move(record).error()));
            }
            info.configuration = record->payload;
        }
        entries.push_back(std::move(info));
    }
    return entries;
}

/// The newest configuration a log holds, or the one it starts from.
raft::Configuration newest_configuration(const raft::DurableState& durable) {
    for (auto at = durable.entries.rbegin(); at != durable.entries.rend(); ++at) {
        if (at->type == raft::EntryType::configuration && at->configuration != nullptr) {
            auto decoded = raft::decode_configuration(*at->configuration);
            if (decoded) {
                return std::move(decoded).value();
            }
        }
    }
    return durable.configuration;
}

/// What the log once had and has not: marked by the log itself, or betrayed by a state that is
/// ahead of it. Only durable entries are applied, so the log has lost its tail then, however clean
/// it looks.
std::optional<storage::LogLoss> find_loss(const storage::SegmentLog& log,
                                          const ReplicaOptions& options) {
    std::optional<storage::LogLoss> loss = log.loss();
    if (options.applied_index > log.last_index()) {
        const uint64_t from = log.last_index() + 1;
        loss = {.from = loss ? std::min(loss->from, from) : from,
                .until = std::max(loss ? loss->until : 0, options.applied_index)};
    }
    return loss;
}

bool only_voter(const raft::Configuration& configuration, NodeId id) {
    return configuration.voters() == 1 && configuration.is_voter(id);
}

}  // namespace

std::string_view to_string(StartError::Code code) noexcept {
    switch (code) {
        case StartError::disk:
            return "disk error";
        case StartError::other_identity:
            return "other identity";
        case StartError::damaged:
            return "damaged";
        case StartError::state_behind_log:
            return "state behind log";
        case StartError::log_lost:
            return "log lost";
        case StartError::bad_configuration:
            return "bad configuration";
    }
    return "unknown";
}

Result<std::unique_ptr<Replica>, StartError> Replica::open(disk::Disk& disk, ReplicaOptions options,
                                                           uint64_t now_ms) {
    ASSERT(options.identity.raft_id == options.raft.id);
    TRY(Parts parts, load(disk, std::move(options), now_ms));
    return std::unique_ptr<Replica>(new Replica(std::move(parts)));
}

Result<Replica::Parts, StartError> Replica::load(disk::Disk& disk, ReplicaOptions options,
                                                 uint64_t now_ms) {
    auto provenance = storage::Provenance::open(disk, options.log.directory);
    if (!provenance) {
        return Err(disk_error(std::move(provenance).error()));
    }
    auto hard_state = storage::HardStateStore::open(disk, options.log.directory, options.identity);
    if (!hard_state) {
        return Err(start_error(std::move(hard_state).error()));
    }
    TRY(const storage::LogBase base, find_base(*hard_state, options));
    auto log =
        storage::SegmentLog::open(disk, options.log, {.index = base.index, .term = base.term});
    if (!log) {
        return Err(disk_error(std::move(log).error()));
    }
    auto configuration = raft::decode_configuration(base.configuration);
    if (!configuration) {
        return Err(damaged("the member list stored with the raft log cannot be decoded"));
    }
    // Until the first entry after a move from etcd, a later start may leave out more members.
    if (options.moved && options.fetched && options.fetched->index == log->last_index() &&
        options.fetched->configuration.members.size() < configuration->members.size()) {
        configuration = options.fetched->configuration;
        auto written =
            hard_state->write_base({.index = base.index,
                                    .term = base.term,
                                    .configuration = raft::encode_configuration(*configuration)});
        if (!written) {
            return Err(disk_error(std::move(written).error()));
        }
    }

    raft::DurableState durable;
    durable.configuration = std::move(configuration).value();
    TRY(durable.entries, describe_entries(*log, base.index));
    const std::optional<storage::LogLoss> loss = find_loss(*log, options);
    if (loss && only_voter(newest_configuration(durable), options.raft.id)) {
        return Err(StartError{
            StartError::log_lost, disk::DiskError::io,
            fmt::format("log records {} to {} are damaged and this node is the only voter; restore "
                        "a backup of {}",
                        loss->from, loss->until, options.log.directory)});
    }
    if (options.applied_index + 1 < log->first_index()) {
        return Err(StartError{
            StartError::state_behind_log, disk::DiskError::io,
            fmt::format("the state is too old for the raft log: the chain database includes "
                        "entries up to {}, but the log begins at {}",
                        options.applied_index, log->first_index())});
    }
    durable.snapshot_index = base.index;
    durable.snapshot_term = base.term;
    durable.distrusted_until = loss ? loss->until : 0;
    durable.applied_index = options.applied_index;
    // A founder with an empty log may have lost a full one. Who joins was told of it by the others.
    durable.forgetful = provenance->copied() ||
                        (log->last_index() == 0 && !options.bootstrap.members.empty()) ||
                        (options.moved && log->last_index() == base.index);
    if (const auto remembered = provenance->remember(); !remembered) {
        return Err(disk_error(remembered.error()));
    }
    if (provenance->copied()) {
        logger::warn("ordering",
                     "{} is a copy and may be out of date: this node's vote does not count until "
                     "it has caught up with a leader, or all members are running",
                     options.log.directory);
    }
    // A term is made durable before any entry of it, but for a full disk; then no message of it has
    // left.
    const Term log_term = std::max(base.term, log->term_at(log->last_index()));
    durable.term = std::max(hard_state->hard_state().term, log_term);
    durable.voted_for =
        durable.term == hard_state->hard_state().term ? hard_state->hard_state().voted_for : 0;
    if (!raft::validate(durable)) {
        return Err(
            damaged("this node's raft data is damaged: the raft log, the stored term and vote, and "
                    "the member list contradict each other"));
    }
    logger::info("ordering",
                 "raft log opened directory={} first={} last={} base={} term={} applied={} "
                 "distrusted_until={}",
                 options.log.directory, log->first_index(), log->last_index(), base.index,
                 durable.term, options.applied_index, durable.distrusted_until);
    raft::Raft raft(options.raft, std::move(durable), now_ms);
    return Parts{.options = std::move(options),
                 .hard_state = std::move(hard_state).value(),
                 .log = std::move(log).value(),
                 .provenance = std::move(provenance).value(),
                 .raft = std::move(raft),
                 .now_ms = now_ms};
}

}  // namespace otento::ordering
