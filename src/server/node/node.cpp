#include <server/node/node.hpp>

#include <cluster/sync/member_directory.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/base/printable.hpp>
#include <common/base/random.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/static_nodes.hpp>
#include <ledger/keystore/settings.hpp>
#include <ledger/permission_genesis/administrators.hpp>
#include <ledger/permission_genesis/contracts.hpp>
#include <server/backend/open_files.hpp>
#include <server/datadir/unlock.hpp>
#include <server/node/node_parts.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::node {
namespace {

constexpr uint64_t END_WAITS_NS = 500'000'000;

}  // namespace

// --- The steps
// ---------------------------------------------------------------------------------------------

Result<void, std::string> Node::Parts::load_keys() {
    TRY(datadir, datadir::open_datadir(options));
    accounts = std::make_unique<rpc::LocalAccounts>(keystore::key_folder(options),
                                                    keystore::scrypt_cost(options), clock);
    TRY_VOID(datadir::unlock_accounts(options, accounts->keys));
    TRY(node_key, datadir::load_or_make_node_key(options, datadir));
    public_key = *crypto::public_key(node_key);
    logger::info("start", "2 keys: node id {}", to_hex(public_key));
    return {};
}

txpool::PoolLimits Node::Parts::pool_limits() const {
    const config::PoolOptions& wanted = options.pool;
    txpool::PoolLimits out;
    out.count = wanted.global_slots + wanted.global_queue;
    out.executable_per_account = std::max<size_t>(out.executable_per_account, wanted.account_slots);
    out.queued_per_account = wanted.account_queue;
    out.queued = wanted.global_queue;
    out.lifetime_ms = wanted.lifetime_s * 1000;
    out.tx_bytes = genesis.config.tx_size_max;
    return out;
}

Result<void, std::string> Node::Parts::open_pool() {
    auto journal = txpool::Journal::open(*disk, datadir.journal());
    if (!journal) {
        return Err(journal.error().text);
    }
    pool = std::make_unique<txpool::TxPool>(pool_limits(), consensus::make_pool_head(*chain, clock),
                                            *std::move(journal));
    pool_index = pool->index();
    const auto restored = pool->restore(clock.monotonic_ns() / 1'000'000);
    if (restored.taken + restored.refused != 0) {
        logger::info("start", "  pool: {} accepted transactions from before, {} of them done",
                     restored.taken + restored.refused, restored.refused);
    }
    return {};
}

Result<std::unique_ptr<runtime::OrdererHost>, std::string> Node::Parts::open_raft() {
    ordering::ReplicaOptions replica_options;
    replica_options.raft.id = raft_id;
    replica_options.raft.seed = random_seed();
    replica_options.raft.election_timeout_min_ms = options.election_timeout_min_ms;
    replica_options.raft.election_timeout_max_ms = options.election_timeout_max_ms;
    replica_options.raft.heartbeat_ms = options.heartbeat_ms;
    replica_options.raft.gone = options.members_gone;
    if (const auto valid = raft::validate(replica_options.raft); !valid) {
        return Err(fmt::format("{}; see --raftelectionmin, --raftelectionmax, --raftheartbeat",
                               valid.error()));
    }
    replica_options.identity = {
        .raft_id = raft_id, .node_key = public_key, .cluster = chain->genesis_hash()};
    replica_options.log.directory = log_directory();
    replica_options.log.salt_seed = random_seed();
    replica_options.applied_index = chain->applied_index();
    replica_options.bootstrap = place.bootstrap;
    replica_options.fetched = place.fetched;
    replica_options.moved = place.moved;
    if (const auto made = disk->create_directories(replica_options.log.directory); !made) {
        return Err(made.error().text);
    }
    auto replica =
        ordering::Replica::open(*disk, replica_options, clock.monotonic_ns() / 1'000'000);
    if (!replica) {
        return Err(replica.error().text);
    }
    runtime::RaftHostOptions host_options;
    host_options.membership.patience_ms =
        options.election_timeout_max_ms + 2 * options.heartbeat_ms;
    host_options.membership.first_ticket = random_seed() >> 1;  // Room for those that follow.
    if (options.forget_after_ms != 0) {
        host_options.membership.wished = {.forget_after_ms = options.forget_after_ms};
    }
    host_options.log_entries_kept = options.log_entries_kept;
    host_options.own = {.raft_id = raft_id,
                        .node_key = public_key,
                        .host = options.advertise_host,
                        .p2p_port = options.p2p_port,
                        .raft_port = options.raft_port};
    if (options.advertise_host.empty()) {
        host_options.own = {};  // Behind a mapped port we do not know where we are.
    }
    runtime::RaftHooks hooks = raft_hooks();
    watch_health(hooks);
    auto host = std::make_unique<runtime::RaftHost>(
        *std::move(replica), sync::MemberDirectory(place.contacts, place.listed), host_options,
        std::move(hooks), clock);
    const auto status = host->status();
    logger::info("start", "5 raft: id {} of {} members, term {}, log up to entry {}{}", raft_id,
                 status->configuration.members.size(), status->leadership.term, status->last_index,
                 status->doubt == ordering::Doubt::log_damaged
                     ? ", part of the log was corrupt: distrusted until repaired from peers"
                     : "");
    return host;
}

/// Whoever orders the blocks, and the ledger that has them ordered.
Result<void, std::string> Node::Parts::open_order() {
    TRY(raft, options.order.empty() ? open_raft() : open_etcd());
    consensus::LedgerOptions ledger_options;
    ledger_options.raft_id = raft_id;
    ledger_options.founders = place.founders;
    ledger_options.node_secret_key = node_key;
    ledger_options.block_time_ms = options.block_time_ms;
    ledger_options.emit_checkpoints = options.emit_checkpoints;
    ledger_options.gas_limit_floor = options.gas_limit_floor.value_or(0);
    ledger_options.gas_limit_ceiling = options.gas_limit_ceiling.value_or(0);
    for (const std::string& text : options.skipped_blocks) {
        const auto hash = fixed_from_hex<32>(text);
        if (!hash) {
            return Err(fmt::format("--skipblock: \"{}\" is not a block hash (0x and 64 hex digits)",
                                   printable(text)));
        }
        ledger_options.skipped_blocks.push_back(*hash);
    }
    TRY_VOID(open_relay());
    ledger = std::make_unique<runtime::LedgerHost>(
        std::move(ledger_options),
        consensus::Ledger::Parts{*chain, *pool, *raft, recovery, agreed_clock,
                                 [this](const auto& hints) { relay->spread(hints); }},
        *relay, [this](ordering::Index index) {
            raft->applied(index);
            announcer.wake();
        });
    admission =
        std::make_unique<runtime::TransactionAdmission>(runtime::TransactionAdmission::Parts{
            *chain, *raft, pool_index, pool->limits(), *ledger, clock});
    return {};
}

Result<void, std::string> Node::Parts::open_relay() {
    auto copies = txpool::Journal::open(*disk, datadir.copies());
    if (!copies) {
        return Err(copies.error().text);
    }
    consensus::RelayOptions relay_options;
    relay_options.raft_id = raft_id;
    relay_options.first_number = random_seed() >> 1;  // Room for those that follow.
    relay_options.wait_for_copy = options.acknowledge_copies != 0;
    relay_options.tx_bytes_max = pool->limits().tx_bytes;
    relay_options.copies_lifetime_ms = pool->limits().lifetime_ms;
    relay = std::make_unique<runtime::RelayHost>(
        relay_options, runtime::RelayHost::Parts{*chain, *pool, *std::move(copies), *raft, clock});
    return {};
}

/// As whom and where this node meets others.
p2p::NetworkOptions Node::Parts::own_network() const {
    p2p::NetworkOptions out;
    out.understands |= crypto::uses_hints() ? p2p::TAKES_HINTS : 0;
    out.secret_key = node_key;
    out.network_id = network_id;
    out.genesis_hash = chain->genesis_hash();
    out.listen_host = options.listen_host;
    out.p2p_port = options.p2p_port;
    out.raft_port = options.raft_port;
    return out;
}

Result<void, std::string> Node::Parts::listen_p2p() {
    std::vector<p2p::Endpoint> endpoints =
        sync::MemberDirectory(place.contacts, place.listed).follow(*raft->status(), 0).value();
    // Who was removed while away and came back may have a log that begins before: under its old ID.
    std::erase_if(endpoints, [this](const p2p::Endpoint& member) {
        return member.node_key == public_key && member.raft_id != raft_id;
    });
    p2p::NetworkOptions network_options = own_network();
    network_options.raft_id = raft_id;
    network_options.question_bytes_max = sync::REQUEST_BYTES_MAX;
    network_options.own_news = [this] {
        const p2p::News news = own_status();
        if (news.awaited_block != 0) {
            ledger->await_block(news.awaited_block);
        }
        return news;
    };
    network_options.hear_news = [this](uint64_t from, const p2p::News& news) {
        agreed_clock.record(from, news.unix_ms);
        receive_status(from, news);
        if (news.awaited_block != 0) {
            ledger->await_block(news.awaited_block);
        }
    };
    state_server = std::make_unique<sync::StateServer>(
        sync::StateServerOptions{.directory = datadir.outgoing(),
                                 .bytes_per_second = options.state_mb_per_second << 20},
        chain->store(), [host = ledger.get()] { return host->status()->applied_index; }, clock);
    // The file has had this name since data format 1.
    // Where etcd has the log, nobody loses one.
    const bool has_log = options.order.empty();
    TRY(sync::KnownLogs known_logs,
        sync::KnownLogs::open(has_log ? log_directory() + "/acquaintances"
                                      : datadir.geth() + "/acquaintances-by-etcd"));
    network_options.log_birth = 1;
    if (has_log) {
        TRY(network_options.log_birth, sync::load_or_create_log_instance_id(log_directory()));
    }
    // Whose ledger says who may connect needs no file, and one that is there counts until it does.
    std::error_code ignored;
    const bool by_file =
        !chain->config().permissions ||
        std::filesystem::exists(datadir.root + "/permissioned-nodes.json", ignored);
    permissions =
        std::make_unique<runtime::Permissions>(datadir.root, options.permissioned && by_file);
    contract_allowlist.refresh(*chain->view());
    const auto maybe_removed = [this] {
        if (options.order.empty()) {  // Nobody is removed from etcd's.
            static_cast<void>(maintenance.run([this] { wait_to_return(); }));
        }
    };
    const auto on_log_lost = [this] {
        log_lost = true;
        if (!options.join_token.empty()) {
            static_cast<void>(maintenance.run([this] { wait_to_return(); }));
        }
    };
    const auto joined_later = [this](const p2p::NodeKey& key) { return joined_after_log(key); };
    const auto accept_handoff = [this](sync::HandoffRequest given, auto done) {
        return take_over_from_removed(std::move(given), std::move(done));
    };
    const auto founders = [root = datadir.root] {
        return config::load_static_nodes(root).value_or(sync::InitialMembers{});
    };
    router = std::make_unique<runtime::FrameRouter>(
        runtime::FrameRouter::Parts{*raft, *ledger, *relay, *state_server, *chain, maybe_removed,
                                    accept_handoff, founders, options.accept_join_token,
                                    *permissions, contract_allowlist, on_log_lost, joined_later},
        std::move(known_logs));
    auto started = p2p::Network::start(std::move(network_options), endpoints, *router);
    if (!started) {
        return Err(fmt::format("cannot listen on {} port {} (p2p) and {} (raft): {}{}",
                               options.listen_host, options.p2p_port, options.raft_port,
                               to_string(started.error()), OTHER_PORTS));
    }
    network = *std::move(started);
    relay->start(*ledger, *network);
    router->connect(*network);
    logger::info("start", "6 p2p: listening on {} port {}, raft port {}, TLS 1.3",
                 options.listen_host, network->p2p_port(), network->raft_port());
    ledger->start();
    if (has_log) {
        TRY_VOID(watch_cluster());
        hear_members_first();
    }
    raft->start(*ledger, *network);
    for (const p2p::Endpoint& endpoint : endpoints) {
        logger::info("start", "7 member {}: {}", endpoint.raft_id,
                     consensus::enode_text({.raft_id = endpoint.raft_id,
                                            .node_key = endpoint.node_key,
                                            .host = endpoint.host,
                                            .p2p_port = endpoint.p2p_port,
                                            .raft_port = endpoint.raft_port}));
    }
    return {};
}

// --- Start and stop
// ----------------------------------------------------------------------------------------

Result<std::unique_ptr<Node>, std::string> Node::start(
    const config::NodeOptions& options, std::function<void()> wake, ArchiveHead archive_head,
    ReadArchivedGeneration archived_generation) try {
    if (std::string problem = backend::open_files_problem(); !problem.empty()) {
        return Err(std::move(problem));
    }
    auto parts = std::make_unique<Parts>(options, std::move(wake));
    parts->archive_head = std::move(archive_head);
    parts->archived_generation = std::move(archived_generation);
    logger::info("start", "1 config: {} data directory {}", cli::version(), options.datadir);
    std::unique_ptr<Node> node(new Node(std::move(parts)));
    TRY_VOID(node->parts_->load_keys());
    TRY_VOID(node->parts_->open_chain());
    TRY(const bool is_member, node->parts_->take_place());
    if (is_member) {
        TRY_VOID(node->parts_->open_pool());
        TRY_VOID(node->parts_->open_order());
        TRY_VOID(node->parts_->listen_p2p());
        TRY_VOID(node->parts_->complete_chain());
    } else {
        TRY_VOID(node->parts_->join());
    }
    TRY_VOID(node->parts_->listen_rpc());
    TRY_VOID(node->parts_->listen_ipc());
    return node;
} catch (const std::runtime_error& error) {
    // Asio and std::thread throw when the system has no file descriptor or thread left.
    return Err(fmt::format("the node cannot start: {}", error.what()));
}

Node::Node(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

bool Node::wants_restart() const {
    return parts_->restart_wanted;
}

std::string Node::storage_failure() const {
    const auto text = parts_->storage_failure.get();
    return text ? *text : std::string();
}

std::string Node::failure() const {
    const auto text = parts_->join_failure.get();
    return text ? *text : std::string();
}

Node::~Node() {
    stop();
}

void Node::announce_stop() {
    if (parts_->backend) {
        parts_->backend->begin_shutdown();
    }
}

void Node::stop() {
    Parts& parts = *parts_;
    announce_stop();
    parts.hand_on_before_stop();
    parts.health.set_handlers({});
    parts.maintenance.stop();
    parts.renewal.with([](auto& current) { return std::exchange(current, nullptr); }).reset();
    parts.block_fetcher.reset();
    parts.log_index.reset();
    parts.founder.with([](auto& current) { return std::exchange(current, nullptr); }).reset();
    const auto joiner = parts.joiner.with([](const auto& current) { return current; });
    if (joiner) {
        joiner->stop();
    }
    if (parts.raft && parts.network) {
        parts.raft->transfer_leadership(HAND_OVER_MS);
    }
    if (parts.relay) {  // Who waits for a receipt hears in time that it comes later.
        parts.relay->end_waits(parts.clock.monotonic_ns() + END_WAITS_NS);
    }
    parts.stop_rpc();
    parts.slow_rpc.stop();
    parts.announcer.stop();
    if (parts.raft) {
        parts.raft->stop();
    }
    if (parts.state_server) {
        parts.state_server->stop();
    }
    if (parts.network) {
        parts.network->stop();
    }
    if (parts.ledger) {
        parts.admission->stop();
        parts.ledger->stop();
        parts.relay->stop();
    }
    if (parts.chain) {
        if (const auto flushed = parts.chain->flush(); !flushed) {
            logger::warn("stop", "the next start has more to do: {}", flushed.error().detail);
        }
        // Last, because a request to an unreachable node takes seconds to time out.
        parts.discovery.reset();
        parts.archive_watch.reset();
        logger::info("stop", "stopped at block {}", parts.chain->head_number());
        parts.joining_backend.reset();
        parts.backend.reset();
        parts.admission.reset();
        parts.ledger.reset();
        parts.relay.reset();
        parts.pool.reset();
        parts.chain.reset();
    }
}

Result<std::string, std::string> init_datadir(const config::NodeOptions& options,
                                              const std::string& genesis_file, bool public_rules) {
    TRY(const Datadir datadir, datadir::open_datadir(options));
    std::vector<std::string> notices;
    auto genesis = config::load_genesis(genesis_file, &notices);
    if (!genesis) {
        return Err(genesis.error().message);
    }
    if (const auto valid = config::validate_genesis(*genesis, public_rules); !valid) {
        return Err(fmt::format("{}: {}", genesis_file, valid.error().message));
    }
    for (const std::string& notice : notices) {
        logger::warn("init", "{}", notice);
    }
    TRY_VOID(permission_genesis::write_contracts(*genesis));
    const std::string document = config::print_genesis(*genesis);
    chain::ChainOptions wanted =
        datadir::chain_options(options, datadir, datadir::document_of(*genesis, document));
    wanted.state.flat_cache_bytes = wanted.state.trie_cache_bytes = 1 << 20;  // It ends here.
    TRY(const auto chain, open_chain(wanted, datadir));
    std::error_code error;
    if (std::filesystem::exists(datadir.genesis(), error) && chain->head_number() != 0) {
        const auto stored = config::load_genesis(datadir.genesis());
        if (!stored) {
            return Err(stored.error().message);
        }
        const std::string problem = datadir::rule_change_problem(stored->config, genesis->config,
                                                                 chain->head()->block->header);
        if (!problem.empty()) {
            if (stored->config.chain_id != genesis->config.chain_id) {
                return Err(problem);
            }
            return Err(fmt::format(
                "{}. If this node has missed a fork that the other members have, start it once "
                "with --genesis {} instead. Otherwise keep the old rules, or use a new data "
                "directory",
                problem, genesis_file));
        }
    }
    if (chain->head_number() == 0) {  // Later blocks may have added administrators.
        permission_genesis::warn_of_few_administrators(genesis->config);
    }
    TRY_VOID(datadir::keep_document(datadir, document));
    return to_hex0x(chain->genesis_hash());
}

}  // namespace otento::node
