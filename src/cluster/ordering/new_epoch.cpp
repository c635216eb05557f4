#include <cluster/ordering/new_epoch.hpp>

#include <cluster/raft/configuration.hpp>

#include <common/base/random.hpp>

#include <algorithm>

namespace otento::ordering {
namespace {

/// The opened files of a Raft log, with their summary.
struct Files {
    storage::HardStateStore hard_state;
    storage::SegmentLog log;
    LogFacts facts;
};

StartError unreadable(std::string text) {
    return {StartError::damaged, disk::DiskError::io, std::move(text)};
}

StartError to_start_error(const disk::DiskError& error) {
    return {StartError::disk, error.code, error.text};
}

Result<raft::Configuration, StartError> newest_members(storage::SegmentLog& log,
                                                       const storage::LogBase& base) {
    constexpr auto CONFIGURATION = static_cast<uint8_t>(raft::EntryType::configuration);
    Bytes encoded = base.configuration;
    for (Index index = log.last_index(); index >= log.first_index() && index > base.index;
         --index) {
        if (log.type_at(index) != CONFIGURATION) {
            continue;
        }
        const auto record = log.read(index);
        if (!record) {
            return Err(to_start_error(record.error()));
        }
        encoded = record->payload == nullptr ? Bytes{} : *record->payload;
        break;
    }
    auto configuration = raft::decode_configuration(encoded);
    if (!configuration) {
        return Err(unreadable("the member list in the raft log cannot be decoded"));
    }
    return *std::move(configuration);
}

Result<std::optional<Files>, StartError> open_files(disk::Disk& disk,
                                                    const std::string& directory) {
    const auto identity = storage::HardStateStore::read_identity(disk, directory);
    if (!identity) {
        return Err(unreadable(identity.error().text));
    }
    if (!*identity) {
        return std::optional<Files>{};
    }
    auto hard_state = storage::HardStateStore::open(disk, directory, **identity);
    if (!hard_state) {
        return Err(unreadable(hard_state.error().text));
    }
    const storage::LogBase base = hard_state->base().value_or(storage::LogBase{});
    auto log = storage::SegmentLog::open(disk, {.directory = directory, .salt_seed = random_seed()},
                                         {.index = base.index, .term = base.term});
    if (!log) {
        return Err(to_start_error(log.error()));
    }
    LogFacts facts{.identity = **identity,
                   .last_index = log->last_index(),
                   .last_term = std::max(base.term, log->term_at(log->last_index())),
                   .loss = log->loss()};
    TRY(facts.configuration, newest_members(*log, base));
    return std::optional<Files>(Files{*std::move(hard_state), *std::move(log), std::move(facts)});
}

/// Returns a Raft configuration with `own` as the only voter. The other members are recorded as
/// removed, so that their IDs are not reused.
raft::Configuration single_member_configuration(const raft::Configuration& before,
                                                const raft::Member& own, uint64_t epoch) {
    raft::Configuration out = before;
    out.epoch = epoch;
    out.members = {own};
    out.members.front().voter = true;
    for (const raft::Member& member : before.members) {
        if (member.id != own.id) {
            out.removed.push_back(member.id);
        }
    }
    std::ranges::sort(out.removed);
    return out;
}

}  // namespace

Result<std::optional<LogFacts>, StartError> read_log_facts(disk::Disk& disk,
                                                           const std::string& directory) {
    TRY(const auto files, open_files(disk, directory));
    return files ? std::optional(files->facts) : std::nullopt;
}

Result<void, std::string> read_entries(
    disk::Disk& disk, const std::string& directory, Index from, size_t batch_size,
    const std::function<Result<void, std::string>(const std::vector<raft::Entry>&)>& consume) {
    constexpr uint64_t BATCH_BYTES_MAX = 16 << 20;
    auto files = open_files(disk, directory);
    if (!files || !*files) {
        return Err(files ? directory +
                               " holds no raft log to read; check the path of the data directory"
                         : files.error().text);
    }
    storage::SegmentLog& log = (*files)->log;
    for (Index index = std::max(from, log.first_index()); index <= log.last_index();) {
        const auto records = log.read_range(index, batch_size, BATCH_BYTES_MAX);
        if (!records) {
            return Err(records.error().text);
        }
        std::vector<raft::Entry> entries;
        for (const storage::LogRecord& record : *records) {
            entries.push_back({.index = record.index,
                               .term = record.term,
                               .type = static_cast<raft::EntryType>(record.type),
                               .payload = record.payload});
        }
        TRY_VOID(consume(entries));
        index = entries.back().index + 1;
    }
    return {};
}

Result<void, StartError> begin_epoch(disk::Disk& disk, const std::string& directory,
                                     uint64_t epoch) {
    TRY(auto files, open_files(disk, directory));
    const uint64_t self = files ? files->facts.identity.raft_id : 0;
    const raft::Member* own = files ? files->facts.configuration.find(self) : nullptr;
    if (own == nullptr || epoch <= files->facts.configuration.epoch) {
        return Err(
            unreadable("cannot start a new generation of the cluster (as otento recover and "
                       "restore do): the raft log does not list this node as a "
                       "member, or its generation is not older than the new one"));
    }
    const raft::Configuration alone =
        single_member_configuration(files->facts.configuration, *own, epoch);
    if (!raft::well_formed(alone)) {
        return Err(unreadable("the member list in the raft log is invalid"));
    }

    const Term term = std::max(files->facts.last_term, files->hard_state.hard_state().term) + 1;
    const storage::LogRecord record{
        .index = files->facts.last_index + 1,
        .term = term,
        .type = static_cast<uint8_t>(raft::EntryType::configuration),
        .payload = std::make_shared<const Bytes>(raft::encode_configuration(alone))};
    auto done = files->hard_state.write_hard_state({.term = term, .voted_for = 0});
    if (done && files->log.loss()) {
        done = files->log.clear_loss();  // No other member is left to supply the lost records.
    }
    if (done) {
        done = files->log.append({&record, 1});
    }
    if (done) {
        done = files->log.sync();
    }
    if (!done) {
        return Err(to_start_error(done.error()));
    }
    auto provenance = storage::Provenance::open(disk, directory);
    if (provenance) {
        done = provenance->remember();
    }
    return done ? Result<void, StartError>() : Err(to_start_error(done.error()));
}

}  // namespace otento::ordering
