#include <cluster/sync/member_identity.hpp>

#include <cluster/storage/hard_state.hpp>
#include <cluster/sync/generation.hpp>
#include <cluster/sync/join_file.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::sync {
namespace {

/// Returns the position of `own_key` in the list, counted from 1 like the Raft IDs of a new
/// cluster, or 0 if it is not listed.
uint64_t position(const std::vector<config::Enode>& enodes, const p2p::NodeKey& own_key) {
    for (size_t i = 0; i < enodes.size(); ++i) {
        if (enodes[i].node_id == own_key) {
            return i + 1;
        }
    }
    return 0;
}

std::vector<p2p::Endpoint> others_of(const std::vector<config::Enode>& enodes,
                                     const p2p::NodeKey& own_key) {
    std::vector<p2p::Endpoint> out;
    for (size_t i = 0; i < enodes.size(); ++i) {
        const config::Enode& enode = enodes[i];
        if (enode.node_id != own_key) {
            out.push_back({.raft_id = i + 1,
                           .node_key = enode.node_id,
                           .host = enode.host,
                           .p2p_port = enode.tcp_port,
                           .raft_port = enode.raft_port.value_or(0)});
        }
    }
    return out;
}

consensus::MemberAddress to_member(const config::Enode& enode, uint64_t raft_id) {
    return {.raft_id = raft_id,
            .node_key = enode.node_id,
            .host = enode.host,
            .p2p_port = enode.tcp_port,
            .raft_port = enode.raft_port.value_or(0)};
}

raft::Configuration bootstrap_of(const std::vector<config::Enode>& enodes) {
    raft::Configuration out;
    for (const config::Enode& enode : enodes) {
        const uint64_t id = out.members.size() + 1;
        out.members.push_back(
            {.id = id, .voter = true, .address = consensus::encode_member(to_member(enode, id))});
    }
    return out;
}

/// Checks that the initial configuration fits into the fixed-size file in which the Raft log stores
/// it.
Result<void, std::string> check_size(raft::Configuration bootstrap) {
    const size_t members = bootstrap.members.size();
    while (raft::encode_configuration(bootstrap).size() >
           storage::HardStateStore::CONFIGURATION_BYTES_MAX) {
        bootstrap.members.pop_back();
    }
    if (bootstrap.members.size() == members) {
        return {};
    }
    return Err(fmt::format(
        "static-nodes.json has {} members, but a cluster can start with at most {} that have "
        "addresses of this length. List fewer, and add the others after the start",
        members, bootstrap.members.size()));
}

Result<void, std::string> retire_log(const std::string& log_directory, uint64_t raft_id) {
    const std::string moved_to = fmt::format("{}.left-{}", log_directory, raft_id);
    std::error_code error;
    std::filesystem::remove_all(moved_to, error);
    std::filesystem::rename(log_directory, moved_to, error);
    if (error) {
        return Err(
            fmt::format("cannot rename the old raft log {}: {}", log_directory, error.message()));
    }
    logger::info("start", "the raft log of this node's former raft ID {} was moved to {}", raft_id,
                 moved_to);
    return {};
}

std::string contradiction(uint64_t wanted, uint64_t remembered, const std::string& directory) {
    return fmt::format(
        "--raftjoinexisting {} conflicts with {}, which belongs to raft ID {}. Start without the "
        "flag to continue as {}; to rejoin as {}, move {} away first",
        wanted, directory, remembered, remembered, wanted, directory);
}

}  // namespace

Result<MemberIdentity, std::string> find_member_identity(const config::NodeOptions& options,
                                                         const config::Datadir& datadir,
                                                         disk::Disk& disk,
                                                         const std::string& log_directory,
                                                         const p2p::NodeKey& own_key) {
    auto stored = storage::HardStateStore::read_identity(disk, log_directory);
    if (!stored) {
        return Err(stored.error().text);
    }
    auto enodes = config::load_static_nodes(datadir.root);
    if (!enodes) {
        if (!*stored) {
            return Err(enodes.error().message);
        }
        logger::warn("start",
                     "{}; ignoring the file, because the raft log already lists the members",
                     enodes.error().message);
        enodes = std::vector<config::Enode>{};
    }
    TRY(const std::optional<Joined> joined, read_joined(datadir.joined()));
    TRY(const std::optional<uint64_t> successor, read_superseded(log_directory));
    // A restored cluster numbers its members from 1 again, so it may assign the same ID.
    const bool joined_successor =
        joined && successor.value_or(0) != 0 && joined->configuration.epoch >= *successor;
    if (*stored && joined && (joined->raft_id != (*stored)->raft_id || joined_successor)) {
        // The cluster has assigned a new ID, so the log of the old ID is obsolete.
        TRY_VOID(retire_log(log_directory, (*stored)->raft_id));
        stored = std::optional<storage::Identity>{};
    }
    MemberIdentity out;
    out.listed = others_of(*enodes, own_key);
    const uint64_t listed = position(*enodes, own_key);
    if (*stored) {
        const storage::Identity& identity = **stored;
        if (identity.node_key != own_key) {
            return Err(fmt::format(
                "{} belongs to the node key {}..., but this node has the key {}...: two data "
                "directories have been mixed up. Use the node key that belongs to this log",
                log_directory, to_hex(BytesView(identity.node_key).first(8)),
                to_hex(BytesView(own_key).first(8))));
        }
        if (options.join_existing != 0 && options.join_existing != identity.raft_id) {
            return Err(contradiction(options.join_existing, identity.raft_id, log_directory));
        }
        out.raft_id = identity.raft_id;
        out.remembered = true;
    } else if (joined) {
        out.raft_id = joined->raft_id;
    } else if (options.join_existing == 0 &&
               (options.join.empty() || options.bootstrap_expect != 0)) {
        out.raft_id = listed;
    }
    if (listed != 0 && listed == out.raft_id && !joined) {
        out.bootstrap = bootstrap_of(*enodes);
        TRY(out.bootstrap.epoch, read_restored_generation(datadir));
        if (!out.remembered) {
            TRY_VOID(check_size(out.bootstrap));
        }
    }
    if (joined && joined->raft_id == out.raft_id) {
        out.contacts = endpoints_of(joined->configuration, out.raft_id);
        out.member_keys = joined->member_keys;
        if (joined->base.index != 0) {
            out.fetched = joined->base;
        }
        return out;
    }
    out.contacts = out.listed;
    return out;
}

}  // namespace otento::sync
