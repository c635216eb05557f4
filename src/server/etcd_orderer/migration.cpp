#include <server/etcd_orderer/migration.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/join_file.hpp>
#include <common/disk/durable_file.hpp>
#include <server/datadir/datadir.hpp>
#include <server/etcd_orderer/connection.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::etcd_orderer {

namespace {

constexpr size_t COPY_BATCH_ENTRIES = 100;
/// Appended to the name of the Raft log's directory after a migration to etcd.
constexpr const char* OLD_RAFT_LOG_SUFFIX = ".before-etcd";

/// Copies into etcd the entries of the local Raft log that some member has not applied yet.
Result<void, std::string> copy_raft_log(disk::Disk& disk, const std::string& log_directory,
                                        const chain::Chain& chain, etcd::LedgerLog& log,
                                        const ordering::LogFacts& own,
                                        const std::vector<etcd::MigratingMember>& offers) {
    ordering::Index from = own.last_index;
    for (const etcd::MigratingMember& one : offers) {
        from = std::min(from, one.applied);
    }
    // Delete any entries that an interrupted migration has left.
    TRY_VOID(retry_until_reachable([&] { return log.compact(UINT64_MAX); }));
    const auto done = ordering::read_entries(
        disk, log_directory, from + 1, COPY_BATCH_ENTRIES,
        [&](const std::vector<raft::Entry>& entries) -> Result<void, std::string> {
            logger::info("start",
                         "migrating the Raft log: writing entries {} to {} of {} into etcd",
                         entries.front().index, entries.back().index, own.last_index);
            return retry_until_reachable([&] { return log.import_entries(entries); });
        });
    if (!done) {
        return Err(done.error());
    }
    return retry_until_reachable([&] {
        return log.finish_migration(chain.genesis_hash(), own.last_term, own.last_index,
                                    own.configuration);
    });
}

/// Returns the comma-separated IDs of the members that have not yet announced in etcd that they are
/// ready to migrate their Raft log.
std::string missing_members(const config::NodeOptions& options, const raft::Configuration& members,
                            const std::vector<etcd::MigratingMember>& offers) {
    std::string missing;
    for (const raft::Member& member : members.members) {
        const bool expected =
            std::ranges::find(options.members_failed, member.id) == options.members_failed.end();
        if (expected &&
            std::ranges::find(offers, member.id, &etcd::MigratingMember::id) == offers.end()) {
            missing += (missing.empty() ? "" : ", ") + std::to_string(member.id);
        }
    }
    return missing;
}

/// Encodes a log position and member list for the files `ordered-by-etcd` and `raft-base`.
Bytes encode_base(const ordering::SnapshotMeta& base) {
    Bytes out;
    append_be(out, base.index);
    append_be(out, base.term);
    append(out, raft::encode_configuration(base.configuration));
    return out;
}

std::optional<ordering::SnapshotMeta> decode_base(BytesView in) {
    if (in.size() < 16) {
        return std::nullopt;
    }
    auto configuration = raft::decode_configuration(in.subspan(16));
    return configuration
               ? std::optional(ordering::SnapshotMeta{.index = load_be<uint64_t>(in.data()),
                                                      .term = load_be<uint64_t>(in.data() + 8),
                                                      .configuration = *std::move(configuration)})
               : std::nullopt;
}

/// Chooses and stores the index and term at which the new Raft log starts.
///
/// Nodes stop one after another, and each new leader appends an entry, so nodes with the same
/// blocks can have different last entries. The index is therefore derived from the head block: it
/// is equal on nodes with the same head, and higher on a node with more blocks.
Result<void, std::string> make_raft_base(const config::Datadir& datadir, chain::Chain& chain) {
    constexpr uint64_t ENTRIES = uint64_t{1} << 40;
    constexpr uint64_t TERMS = uint64_t{1} << 20;
    std::error_code ignored;
    if (!std::filesystem::exists(datadir.raft_base(), ignored)) {
        TRY(const auto record, disk::read_file_if_present(datadir.ordered_by_etcd()));
        auto base = record ? decode_base(*record) : std::nullopt;
        if (!base) {
            return Err(datadir.ordered_by_etcd() +
                       " is damaged, so this node cannot return from etcd to Raft");
        }
        base->index = (chain.applied_index() / ENTRIES + 1) * ENTRIES + chain.head_number();
        base->term = (base->term / TERMS + 1) * TERMS;
        logger::info("start",
                     "etcd has ordered this chain up to entry {}; ordering switches back to Raft "
                     "as soon as all "
                     "members are started without --order",
                     chain.applied_index());
        TRY_VOID(disk::write_durably(datadir.raft_base(), encode_base(*base)));
    }
    TRY(const auto record, disk::read_file_if_present(datadir.raft_base()));
    const auto base = record ? decode_base(*record) : std::nullopt;
    if (base && chain.applied_index() < base->index) {
        if (const auto skipped = chain.commit_noop(base->index); !skipped) {
            return Err(skipped.error().detail);
        }
        if (const auto flushed = chain.store().flush(); !flushed) {
            return Err(flushed.error().text);  // Raft assumes that this index is durable.
        }
    }
    std::filesystem::remove(datadir.ordered_by_etcd(), ignored);
    return {};
}

}  // namespace

Result<void, std::string> migrate_to_etcd(const config::NodeOptions& options, disk::Disk& disk,
                                          const chain::Chain& chain, const ordering::LogFacts& own,
                                          etcd::LedgerLog& log) {
    const std::string log_directory = datadir::raft_log_directory(options);
    if (own.loss) {
        return Err(fmt::format(
            "part of {} is damaged, so this node's Raft log cannot be migrated to etcd: start the "
            "node once without --order, so that the other members repair the log",
            log_directory));
    }
    const etcd::MigratingMember offer{.id = own.identity.raft_id,
                                      .last_term = own.last_term,
                                      .last_index = own.last_index,
                                      .applied = chain.applied_index()};
    TRY_VOID(retry_until_reachable([&] { return log.announce_migration(offer); }));
    auto log_at = std::chrono::steady_clock::now() + STARTUP_POLL_INTERVAL;
    for (;;) {
        TRY(const auto migrated, retry_until_reachable([&] { return log.genesis(); }));
        if (migrated) {
            break;
        }
        TRY(const auto offers, retry_until_reachable([&] { return log.migrating_members(); }));
        const std::string missing = missing_members(options, own.configuration, offers);
        const auto newest =
            std::ranges::max_element(offers, {}, [](const etcd::MigratingMember& one) {
                return std::tuple(one.last_term, one.last_index, UINT64_MAX - one.id);
            });
        if (missing.empty() && newest != offers.end() && newest->id == offer.id) {
            TRY_VOID(copy_raft_log(disk, log_directory, chain, log, own, offers));
            break;
        }
        if (stop_signal_pending()) {
            return Err(std::string("stopped by a signal while waiting for the other members"));
        }
        if (!missing.empty() && std::chrono::steady_clock::now() >= log_at) {
            log_at = std::chrono::steady_clock::now() + STARTUP_LOG_INTERVAL;
            logger::info(
                "start",
                "this cluster moves from Raft to etcd when all its members are started with "
                "--order; still waiting for: {}. List permanently failed members in "
                "--members.failed",
                missing);
        }
        std::this_thread::sleep_for(STARTUP_POLL_INTERVAL);
    }
    std::error_code error;
    const std::string old_log = log_directory + OLD_RAFT_LOG_SUFFIX;
    std::filesystem::remove_all(old_log, error);
    std::filesystem::rename(log_directory, old_log, error);
    logger::info("start", "etcd orders this chain now; the old raft log was moved to {}", old_log);
    return {};
}

Result<void, std::string> save_members(const config::Datadir& datadir, ordering::Term term,
                                       const raft::Configuration& members) {
    return disk::write_durably(datadir.ordered_by_etcd(),
                               encode_base({.index = 0, .term = term, .configuration = members}));
}

Result<void, std::string> return_to_raft(const config::NodeOptions& options,
                                         const config::Datadir& datadir, chain::Chain& chain,
                                         const crypto::PublicKey& public_key,
                                         sync::MemberIdentity& identity) {
    std::error_code ignored;
    if (std::filesystem::exists(datadir.ordered_by_etcd(), ignored)) {
        TRY_VOID(make_raft_base(datadir, chain));
    }
    if (std::filesystem::exists(datadir.joined(), ignored)) {
        return {};  // The node was behind, and has since fetched the state from a member.
    }
    TRY(const auto record, disk::read_file_if_present(datadir.raft_base()));
    auto base = record ? decode_base(*record) : std::nullopt;
    if (base) {
        std::erase_if(base->configuration.members, [&options](const raft::Member& member) {
            return std::ranges::find(options.members_failed, member.id) !=
                   options.members_failed.end();
        });
    }
    const auto own = base ? consensus::find_member(base->configuration, public_key) : std::nullopt;
    if (own) {
        identity.raft_id = own->raft_id;
        identity.bootstrap = base->configuration;
        identity.fetched = *base;
        identity.moved = true;
        identity.contacts = sync::endpoints_of(base->configuration, own->raft_id);
    }
    return {};
}

}  // namespace otento::etcd_orderer
