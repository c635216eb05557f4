#include <cluster/sync/log_coverage.hpp>

#include <cluster/storage/hard_state.hpp>
#include <cluster/storage/log_recovery.hpp>
#include <cluster/sync/join_file.hpp>
#include <common/base/rlp.hpp>
#include <ledger/types/block.hpp>

namespace otento::sync {
namespace {

using storage::LogSegment;

std::optional<Bytes> read_payload(disk::Disk& disk, const LogSegment& segment, raft::Index index) {
    const storage::RecordPlace& location = segment.place(index);
    Bytes out(location.length);
    const auto file = disk.open(segment.path, disk::OpenMode::read_only);
    const auto read = file ? (*file)->pread(location.offset() + storage::RECORD_HEADER_BYTES, out)
                           : disk::DiskResult<size_t>(size_t{0});
    return read && *read == out.size() ? std::optional(std::move(out)) : std::nullopt;
}

std::optional<Hash> parent_of(BytesView block) {
    rlp::Reader outer(block);
    auto fields = outer.read_list();
    const auto raw = fields ? fields->read_raw() : Err(fields.error());
    if (!raw) {
        return std::nullopt;
    }
    const auto header = types::decode_header(*raw);
    return header ? std::optional(header->parent_hash) : std::nullopt;
}

}  // namespace

namespace {

struct LogStart {
    storage::Identity identity;
    storage::LogBase base;
};

std::optional<LogStart> read_log_start(disk::Disk& disk, const std::string& directory) {
    const auto identity = storage::HardStateStore::read_identity(disk, directory);
    if (!identity || !*identity) {
        return std::nullopt;
    }
    const auto hard_state = storage::HardStateStore::open(disk, directory, **identity);
    return hard_state && hard_state->base()
               ? std::optional(LogStart{**identity, *hard_state->base()})
               : std::nullopt;
}

}  // namespace

bool is_behind_log(disk::Disk& disk, const std::string& directory, raft::Index applied_index) {
    const auto begin = read_log_start(disk, directory);
    if (!begin || begin->base.index <= applied_index) {
        return false;  // This is the case after every clean shutdown.
    }
    const auto log = inspect_log(disk, directory);
    return log && applied_index + 1 < log->first_index;
}

std::optional<LogCoverage> inspect_log(disk::Disk& disk, const std::string& directory) {
    const auto begin = read_log_start(disk, directory);
    if (!begin) {
        return std::nullopt;
    }
    const storage::LogBase& base = begin->base;
    const auto log =
        storage::recover_log(disk, directory, {.index = base.index, .term = base.term});
    auto configuration = raft::decode_configuration(base.configuration);
    if (!log || !configuration) {
        return std::nullopt;
    }
    LogCoverage out;
    out.last_index = log->next_index - 1;
    out.first_index = log->segments.empty() ? log->next_index : log->segments[0].name.first_index;
    std::optional<Hash> built_on;
    for (const LogSegment& segment : log->segments) {
        for (raft::Index index = segment.name.first_index; index < segment.next_index(); ++index) {
            const auto type =
                static_cast<raft::EntryType>(segment.types[index - segment.name.first_index]);
            const bool first_block = type == raft::EntryType::normal && !built_on;
            if (!first_block && type != raft::EntryType::configuration) {
                continue;
            }
            const auto payload = read_payload(disk, segment, index);
            if (first_block) {
                built_on = payload ? parent_of(*payload).value_or(Hash{}) : Hash{};
            } else if (auto newer = payload ? raft::decode_configuration(*payload)
                                            : raft::decode_configuration({})) {
                configuration = std::move(newer);
            }
        }
    }
    out.has_blocks = built_on.has_value();
    out.rebuilds_chain = out.first_index == 1 && built_on == begin->identity.cluster;
    out.others = endpoints_of(*configuration, begin->identity.raft_id);
    return out;
}

}  // namespace otento::sync
