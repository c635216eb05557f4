#include <server/etcd_orderer/registration.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/generation.hpp>
#include <cluster/sync/member_directory.hpp>
#include <common/base/hex.hpp>
#include <common/disk/durable_file.hpp>
#include <common/sources/source_check.hpp>
#include <server/datadir/datadir.hpp>
#include <server/etcd_orderer/connection.hpp>
#include <server/etcd_orderer/etcd_host.hpp>
#include <server/etcd_orderer/migration.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::etcd_orderer {

namespace {

/// The lifetime of a joining node's etcd lease. It is long because nothing renews the lease while
/// the node fetches the state from another member.
constexpr uint32_t JOINING_LEASE_S = 3'600;
constexpr size_t SCAN_BATCH_ENTRIES = 32;

/// Returns the block after which the log in etcd begins, or nothing if etcd has no record of that
/// block and the log contains no block from which to derive it.
Result<std::optional<etcd::StartBlock>, std::string> find_start_block(etcd::LedgerLog& log) {
    TRY(const auto recorded, retry_until_reachable([&] { return log.start_block(); }));
    for (etcd::Index from = 1; !recorded;) {
        TRY(const auto entries,
            retry_until_reachable([&] { return log.read(from, SCAN_BATCH_ENTRIES); }));
        if (entries.empty()) {
            break;
        }
        for (const raft::Entry& entry : entries) {
            if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
                continue;
            }
            if (const auto block = types::decode_block(*entry.payload)) {
                return std::optional(etcd::StartBlock{.number = block->header.number - 1,
                                                      .hash = block->header.parent_hash});
            }
        }
        from = entries.back().index + 1;
    }
    return recorded;
}

/// Searches the log in etcd for the head block of an imported or restored chain, and returns
/// whether it is there. If so, the node applies the log from the entry after that block.
Result<bool, std::string> find_head_in_log(const RegisteringNode& node, etcd::LedgerLog& log,
                                           etcd::Index first) {
    const auto head = node.chain.head();
    const uint64_t number = node.chain.head_number();
    const auto entry_before = [&](const raft::Entry& entry) -> std::optional<etcd::Index> {
        if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
            return std::nullopt;
        }
        const auto block = types::decode_block(*entry.payload);
        if (!block) {
            return std::nullopt;
        }
        if (block->header.number == number && types::header_hash(block->header) == head->hash) {
            return entry.index;
        }
        const bool follows =
            block->header.number == number + 1 && block->header.parent_hash == head->hash;
        return follows ? std::optional(entry.index - 1) : std::nullopt;
    };
    logger::info("start", "searching the log in etcd for this node's head block {}", number);
    for (etcd::Index from = first;;) {
        TRY(const auto entries,
            retry_until_reachable([&] { return log.read(from, SCAN_BATCH_ENTRIES); }));
        if (entries.empty()) {
            return false;
        }
        for (const raft::Entry& entry : entries) {
            const auto applied = entry_before(entry);
            if (!applied) {
                continue;
            }
            logger::info(
                "start",
                "found this node's head block {} in the log in etcd; continuing from log entry {}",
                number, *applied + 1);
            if (*applied != 0 && !node.chain.commit_noop(*applied)) {
                return Err("cannot write to the chain database in " + node.datadir.chain());
            }
            return true;
        }
        from = entries.back().index + 1;
    }
}

/// Returns whether the log, which begins at entry `first`, has everything after this node's head.
/// If not, the node must fetch the state. Fails if the head is not a block of the log's chain.
Result<bool, std::string> log_continues_chain(const RegisteringNode& node, etcd::LedgerLog& log,
                                              etcd::Index first) {
    const uint64_t head = node.chain.head_number();
    bool found = node.chain.applied_index() != 0;
    if (!found && head != 0) {
        TRY(found, find_head_in_log(node, log, first));
    }
    if (found || first > 1) {
        return node.chain.applied_index() + 1 >= first;
    }
    TRY(const auto start, find_start_block(log));
    if (!start || start->hash == node.chain.head()->hash) {
        return true;
    }
    if (head < start->number) {
        return false;
    }
    return Err(fmt::format(
        "--order: the chain in etcd began at block {} and does not have this node's block {}. If "
        "this node's chain is the right one, import or restore it on all nodes and give --order an "
        "unused etcd key. Otherwise start this node with an empty data directory",
        start->number, head));
}

/// Creates the log in etcd. A new chain starts with an empty log, and a Raft cluster migrates its
/// existing one.
Result<void, std::string> create_log(const RegisteringNode& node, etcd::LedgerLog& log) {
    const chain::Chain& chain = node.chain;
    const auto facts =
        ordering::read_log_facts(node.disk, datadir::raft_log_directory(node.options));
    if (!facts) {
        return Err(facts.error().text);
    }
    if (*facts) {
        return migrate_to_etcd(node.options, node.disk, chain, **facts, log);
    }
    if (chain.applied_index() != 0) {
        return Err(std::string(
            "--order: etcd has no log under the key in this flag, but this node has already "
            "applied log entries. If etcd has lost the log, start all nodes once "
            "without --order and then with it. Otherwise correct the key in --order"));
    }
    const std::string objection =
        chain.head_number() == 0 ? node.bootstrap_objection() : std::string();
    if (!objection.empty()) {
        return Err("cannot start a new chain: " + objection);
    }
    return retry_until_reachable([&] {
        return log.create(chain.genesis_hash(),
                          {.number = chain.head_number(), .hash = chain.head()->hash});
    });
}

/// Returns the genesis hash of the log in etcd, after creating the log if there is none.
Result<Hash, std::string> open_log(const RegisteringNode& node, etcd::LedgerLog& log) {
    TRY(auto genesis, retry_until_reachable([&] { return log.genesis(); }));
    if (!genesis) {
        TRY_VOID(create_log(node, log));
        TRY(genesis, retry_until_reachable([&] { return log.genesis(); }));
    }
    if (!genesis) {
        return Err(
            std::string("--order: the log was deleted from etcd just after it was created: check "
                        "that no other program deletes its keys, then start the node again"));
    }
    return *genesis;
}

/// Registers this node as a member of the block log in etcd. The caller has checked that the log
/// has the same genesis as this node.
Result<Registration, std::string> add_member(const RegisteringNode& node, const etcd::Order& order,
                                             etcd::LedgerLog& log) {
    const config::Datadir& datadir = node.datadir;
    const auto address = [&](uint64_t id) {
        return consensus::encode_member(own_address(node.options, order, node.public_key, id));
    };
    Registration out;
    // Read before registering, so that every later member appears after this index.
    TRY(out.all_members_index, retry_until_reachable([&] { return log.last(); }));
    if (out.all_members_index < node.chain.applied_index()) {
        return Err("--order: " +
                   describe_lost_entries(out.all_members_index, node.chain.applied_index()));
    }
    // Checked before registering, so that a rejected node does not become a member.
    TRY(const etcd::Index first, retry_until_reachable([&] { return log.first(); }));
    TRY(const bool continues, log_continues_chain(node, log, first));
    TRY(const uint64_t generation, sync::read_restored_generation(datadir));
    const auto join = [&](const raft::Configuration& known) {
        raft::Configuration next = known;
        next.epoch = std::max(known.epoch, generation);
        if (consensus::find_member(known, node.public_key)) {
            return next;
        }
        const uint64_t id = consensus::highest_id(known) + 1;
        next.members.push_back({.id = id, .voter = true, .address = address(id)});
        return next;
    };
    TRY(out.all_members, retry_until_reachable([&] { return log.update_members(join); }));
    out.raft_id = consensus::find_member(out.all_members, node.public_key)->raft_id;
    std::error_code ignored;
    std::filesystem::remove(datadir.joined(), ignored);
    std::filesystem::remove(datadir.raft_base(), ignored);

    if (!continues) {
        TRY_VOID(disk::write_durably(datadir.fetch_wanted(), {}));
    }
    out.needs_state = std::filesystem::exists(datadir.fetch_wanted(), ignored);
    if (!out.needs_state) {
        return out;
    }
    // Report this node as live, so that the others accept its connections and keep the log for it.
    TRY(const std::string lease,
        retry_until_reachable([&] { return log.grant_lease(JOINING_LEASE_S); }));
    TRY(const etcd::Index last, retry_until_reachable([&] { return log.last(); }));
    TRY_VOID(retry_until_reachable([&] {
        return log.report({.id = out.raft_id, .applied = last, .address = address(out.raft_id)},
                          lease);
    }));
    return out;
}

}  // namespace

Result<Registration, datadir::StartError> register_member(const RegisteringNode& node) {
    TRY(const etcd::Order order,
        datadir::with_code(datadir::INVALID_CONFIGURATION, parse_order_flags(node.options)));
    etcd::LedgerLog log(order, never_stop());
    TRY(const Hash genesis, datadir::with_code(datadir::ETCD_START_FAILED, open_log(node, log)));
    const auto check = sources::check_source(
        {fmt::format("--order: {} in etcd", order.prefix), {genesis}}, {node.chain.genesis_hash()});
    if (check.is_foreign()) {
        return datadir::start_error(
            datadir::GENESIS_MISMATCH,
            check.problem + "; use another key, or start with that ledger's genesis file");
    }
    return datadir::with_code(datadir::ETCD_START_FAILED, add_member(node, order, log));
}

std::vector<sync::JoinTarget> live_member_addresses(const config::NodeOptions& options,
                                                    uint64_t own_id) {
    const auto order = parse_order_flags(options);
    if (!order) {
        return {};
    }
    const auto live = etcd::LedgerLog(*order, never_stop()).live_members();
    if (!live) {
        return {};
    }
    std::vector<sync::JoinTarget> out;
    for (const etcd::LiveMember& one : *live) {
        const auto endpoint = sync::to_endpoint({.id = one.id, .address = one.address});
        if (endpoint && one.id != own_id) {
            out.push_back({.host = endpoint->host, .p2p_port = endpoint->p2p_port});
        }
    }
    return out;
}

}  // namespace otento::etcd_orderer
