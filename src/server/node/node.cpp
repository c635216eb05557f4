#include <server/node/node.hpp>

#include <cluster/health/block_time_guard.hpp>
#include <cluster/health/member_watch.hpp>
#include <cluster/sync/member_directory.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/cli/version.hpp>
#include <ledger/attestor/settings.hpp>
#include <ledger/config/static_nodes.hpp>
#include <ledger/keystore/settings.hpp>
#include <server/backend/backend.hpp>
#include <server/backend/joining_backend.hpp>
#include <server/backend/open_files.hpp>
#include <server/backend/readiness.hpp>
#include <server/backend/rpc_listeners.hpp>
#include <server/datadir/unlock.hpp>
#include <server/etcd_orderer/connection.hpp>
#include <server/etcd_orderer/etcd_host.hpp>
#include <server/etcd_orderer/migration.hpp>
#include <server/etcd_orderer/registration.hpp>
#include <server/lifecycle/allowlist_enforcer.hpp>
#include <server/lifecycle/attestation.hpp>
#include <server/lifecycle/chain_repair.hpp>
#include <server/lifecycle/health_monitor.hpp>
#include <server/lifecycle/member_removal.hpp>
#include <server/node/component_options.hpp>
#include <server/runtime/announcer.hpp>
#include <server/runtime/block_tree_host.hpp>
#include <server/runtime/frame_router.hpp>
#include <server/runtime/head_report.hpp>
#include <server/runtime/log_index_host.hpp>
#include <server/runtime/thread_pool.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::node {

namespace {

using datadir::start_error;
using datadir::with_code;
using StartResult = Result<void, datadir::StartError>;

constexpr unsigned RECOVERY_WORKERS = 1;  // The calling thread recovers senders too.
constexpr unsigned SLOW_RPC_THREADS = 2;
constexpr size_t SLOW_RPC_WAITING_MAX = 1000;
constexpr size_t MAINTENANCE_WAITING_MAX = 16;
/// How long a call that waits for a receipt may continue once the node has begun to stop.
constexpr uint64_t END_WAITS_NS = 500'000'000;
/// The files that store the peers' log instance IDs, with Raft and with etcd. The names are part of
/// the data format.
constexpr const char* RAFT_KNOWN_LOGS_FILE = "/acquaintances";
constexpr const char* ETCD_KNOWN_LOGS_FILE = "/acquaintances-by-etcd";

}  // namespace

/// Owns the components of a node and connects them. They are destroyed in reverse order.
///
/// The orderer's hooks refer to components that are created after it. That is safe, because hooks
/// run only on threads that start_network() starts, when all of those components exist.
struct Node::Components {
    Components(const config::NodeOptions& wanted, std::function<void()> wake)
        : options(wanted), run_state(std::move(wake)) {}

    // Every node has these.
    const config::NodeOptions options;
    const bool uses_raft = options.order.empty();
    const std::string log_directory = datadir::raft_log_directory(options);
    SystemClock clock;
    health::AgreedClock agreed_clock{clock};
    config::Datadir datadir;
    lifecycle::NodeKeys keys;
    sync::MemberIdentity identity;
    etcd_orderer::Registration registration;  ///< Used only with --order.
    lifecycle::RunState run_state;
    lifecycle::ArchiveHead archive_head;
    lifecycle::ReadArchivedGeneration archived_generation;
    rpc::Confirmations confirmations{clock, options.confirmations};
    std::unique_ptr<rpc::LocalAccounts> accounts;  ///< Must outlive every pending send.
    std::unique_ptr<disk::Disk> disk = disk::make_posix_disk();
    runtime::ThreadPool recovery{RECOVERY_WORKERS};
    health::ChainHealth chain_health;
    lifecycle::LoadedChain loaded;
    std::unique_ptr<lifecycle::PeerSettings> peer_settings;
    runtime::Announcer announcer;
    attestor::Settings attest_settings;
    std::unique_ptr<attestor::Attestor> attestation;
    std::unique_ptr<runtime::BlockTreeHost> block_tree;

    // Only a member has these. They are null or unused while the node is joining.
    std::unique_ptr<txpool::TxPool> pool;
    std::shared_ptr<const txpool::PoolIndex> pool_index;
    std::unique_ptr<runtime::OrdererHost> orderer;
    std::unique_ptr<runtime::RelayHost> relay;
    std::unique_ptr<runtime::LedgerHost> ledger;
    std::unique_ptr<runtime::TransactionAdmission> admission;
    std::unique_ptr<runtime::ConsistencyHost> consistency;
    std::unique_ptr<sync::StateServer> state_server;
    std::unique_ptr<runtime::Permissions> permissions;
    runtime::ContractAllowlist contract_allowlist;
    std::unique_ptr<runtime::FrameRouter> router;
    std::unique_ptr<p2p::Network> network;
    std::unique_ptr<runtime::LogIndexHost> log_index;
    std::unique_ptr<lifecycle::StatusExchange> status_exchange;
    std::unique_ptr<lifecycle::HealthMonitor> health_monitor;
    std::unique_ptr<lifecycle::GenerationWatch> generation;
    std::unique_ptr<lifecycle::MemberRemoval> removal;
    std::unique_ptr<lifecycle::ChainRepair> chain_repair;
    std::unique_ptr<lifecycle::AllowlistEnforcer> allowlist_enforcer;
    std::unique_ptr<backend::NodeBackend> member_backend;

    // Every node has these too, except that a member has no joining_backend.
    std::unique_ptr<lifecycle::ClusterJoin> cluster_join;
    std::unique_ptr<backend::JoiningBackend> joining_backend;
    runtime::TaskThreads maintenance{1, MAINTENANCE_WAITING_MAX};
    runtime::TaskThreads slow_rpc{SLOW_RPC_THREADS, SLOW_RPC_WAITING_MAX};
    std::unique_ptr<rpc::Interests> interests;
    std::unique_ptr<backend::RpcListeners> listeners;

    [[nodiscard]] StartResult start();
    void stop();

  private:
    [[nodiscard]] StartResult load_keys();
    [[nodiscard]] StartResult open_chain();
    [[nodiscard]] Result<bool, datadir::StartError> find_identity();
    void start_attestor(bool is_member);
    [[nodiscard]] StartResult start_joining();
    [[nodiscard]] StartResult open_pool();
    [[nodiscard]] runtime::RaftHooks raft_hooks();
    [[nodiscard]] StartResult open_raft();
    [[nodiscard]] StartResult open_etcd();
    [[nodiscard]] StartResult open_ledger();
    void create_lifecycle();
    [[nodiscard]] Result<p2p::NetworkOptions, std::string> create_router();
    [[nodiscard]] StartResult start_network();
    void create_member_backend();
    [[nodiscard]] StartResult start_rpc();
    void close_chain();
    [[nodiscard]] rpc::NodeInfo own_info() const;
    [[nodiscard]] chain::Chain& chain() const { return *loaded.chain; }
    [[nodiscard]] sources::LedgerIdentity ledger_identity() const {
        return {.genesis = chain().genesis_hash(), .chain_id = chain().config().chain_id};
    }
};

// --- Start

StartResult Node::Components::start() {
    TRY_VOID(load_keys());
    TRY_VOID(open_chain());
    TRY(const bool is_member, find_identity());
    start_attestor(is_member);
    if (is_member) {
        TRY_VOID(open_pool());
        TRY_VOID(uses_raft ? open_raft() : open_etcd());
        TRY_VOID(open_ledger());
        create_lifecycle();
        TRY_VOID(start_network());
        TRY_VOID(chain_repair->start());
        log_index = std::make_unique<runtime::LogIndexHost>(chain());
        create_member_backend();
    } else {
        TRY_VOID(start_joining());
    }
    return start_rpc();
}

StartResult Node::Components::load_keys() {
    TRY(datadir, with_code(datadir::DATADIR_UNUSABLE, datadir::open_datadir(options)));
    accounts = std::make_unique<rpc::LocalAccounts>(keystore::key_folder(options),
                                                    keystore::scrypt_cost(options), clock);
    TRY_VOID(with_code(datadir::KEY_UNUSABLE, datadir::unlock_accounts(options, accounts->keys)));
    TRY(keys.secret_key,
        with_code(datadir::KEY_UNUSABLE, datadir::load_or_make_node_key(options, datadir)));
    keys.public_key = *crypto::public_key(keys.secret_key);
    logger::info("start", "2 keys: node id {}", to_hex(keys.public_key));
    return {};
}

StartResult Node::Components::open_chain() {
    TRY_VOID(lifecycle::load_chain(options, datadir, *disk, chain_health, loaded));
    TRY(attest_settings,
        with_code(datadir::INVALID_CONFIGURATION,
                  attestor::load_settings({options.attest_domain, options.attest_policy},
                                          chain().genesis_hash())));
    peer_settings = std::make_unique<lifecycle::PeerSettings>(
        options, datadir, keys, chain(), loaded.genesis, attest_settings.policy);
    cluster_join = std::make_unique<lifecycle::ClusterJoin>(lifecycle::ClusterJoin::Parts{
        options, datadir, chain(), *peer_settings, maintenance, run_state, archive_head});
    return {};
}

/// Sets `identity`. Returns false if the node must first join a cluster or fetch the state.
Result<bool, datadir::StartError> Node::Components::find_identity() {
    if (!uses_raft) {
        const auto objection = [this] {
            return lifecycle::bootstrap_objection(archive_head, options.archive);
        };
        TRY(registration, etcd_orderer::register_member(
                              {options, datadir, *disk, chain(), keys.public_key, objection}));
        identity.raft_id = registration.raft_id;
        identity.remembered = true;  // The cluster exists, so the node must not bootstrap one.
        return !registration.needs_state;
    }
    TRY(identity, with_code(datadir::MEMBER_IDENTITY_INVALID,
                            sync::find_member_identity(options, datadir, *disk, log_directory,
                                                       keys.public_key)));
    TRY_VOID(etcd_orderer::return_to_raft(options, datadir, chain(), keys.public_key, identity));
    lifecycle::default_to_single_member(options, chain(), keys.public_key, identity);
    std::error_code ignored;
    return identity.raft_id != 0 && !std::filesystem::exists(datadir.fetch_wanted(), ignored);
}

void Node::Components::start_attestor(bool is_member) {
    attestation = std::make_unique<attestor::Attestor>(
        attestor::AttestorOptions{
            .origin = attest_settings.origin,
            .node_key = keys.secret_key,
            .raft_id = is_member ? identity.raft_id : 0,
            .tree_path = datadir.block_tree(),
            .obstacle =
                [this] {
                    const auto peers_notice = [this] { return cluster_join->non_member_notice(); };
                    return lifecycle::cosigning_obstacle(
                        *ledger, *generation,
                        backend::exclusion_reason(*orderer->status(), identity.raft_id,
                                                  peers_notice));
                }},
        clock);
    block_tree = std::make_unique<runtime::BlockTreeHost>(chain(), attestation->tree());
}

StartResult Node::Components::start_joining() {
    lifecycle::ClusterJoin::LiveMembers live_members;
    if (!uses_raft) {
        live_members = [this] {
            return etcd_orderer::live_member_addresses(options, identity.raft_id);
        };
    }
    const auto sources = lifecycle::find_chain_sources(*disk, log_directory, datadir);
    TRY_VOID(cluster_join->start(identity, sources.members, std::move(live_members)));
    joining_backend = std::make_unique<backend::JoiningBackend>(backend::JoiningBackend::Parts{
        chain(), [this] { return cluster_join->progress(); },
        [this] { return cluster_join->awaits_cosignatures(); }, *attestation, *accounts,
        client_version(options), peer_settings->network_id(), own_info(), options.http_seconds,
        identity.remembered && chain().head_number() == 0});
    return {};
}

StartResult Node::Components::open_pool() {
    auto journal = txpool::Journal::open(*disk, datadir.journal());
    if (!journal) {
        return start_error(datadir::DISK_FAILED, journal.error().text);
    }
    pool = std::make_unique<txpool::TxPool>(pool_limits(options, loaded.genesis.config),
                                            consensus::make_pool_head(chain(), clock),
                                            *std::move(journal));
    pool_index = pool->index();
    const auto restored = pool->restore(clock.monotonic_ns() / NS_PER_MS);
    if (restored.taken + restored.refused != 0) {
        logger::info("start",
                     "  pool: {} transactions restored from the journal, {} of them already "
                     "committed or no longer valid",
                     restored.taken + restored.refused, restored.refused);
    }
    return {};
}

runtime::RaftHooks Node::Components::raft_hooks() {
    runtime::RaftHooks out;
    out.flush_state = [this](std::function<void(bool)> done) {
        const bool queued = maintenance.run([this, done] {
            const auto flushed = chain().store().flush();
            if (!flushed) {
                logger::warn(
                    "raft",
                    "cannot compact the raft log, because flushing the chain database failed: {}",
                    flushed.error().text);
            }
            done(flushed.has_value());
        });
        if (!queued) {
            done(false);
        }
    };
    out.fetch_state = [this] { run_state.restart_to_fetch_state(datadir.fetch_wanted()); };
    out.sightings = [this, watch = health::MemberWatch()]() mutable {
        return watch.update(network->peers(), *chain().view(), std::chrono::steady_clock::now());
    };
    out.missing_blocks = [this] { return chain::missing_blocks(*chain().view()); };
    out.removed = [this] { removal->start_rejoining(); };
    out.health_signals = [this](const raft::Configuration& members) {
        return health_monitor->check(members);
    };
    out.log_failed = [this](const std::string& reason) { run_state.fail_storage(reason); };
    const auto time_of = [this](BytesView block) {
        return health::block_time_ns(block, chain().config());
    };
    const auto head_time = [this] {
        const auto view = chain().view();
        return health::block_time_ns(view->head()->block->header, view->config());
    };
    const auto guard = std::make_shared<health::BlockTimeGuard>(
        health::BlockTimeGuard::Parts{agreed_clock, time_of, head_time},
        options.election_timeout_max_ms);
    out.admits = [guard](const raft::Message& message, uint64_t now_ms) {
        return guard->admits(message, now_ms);
    };
    return out;
}

StartResult Node::Components::open_raft() {
    TRY(const ordering::ReplicaOptions wanted,
        with_code(datadir::INVALID_CONFIGURATION,
                  replica_options(options, identity, keys.public_key, chain())));
    if (const auto made = disk->create_directories(log_directory); !made) {
        return start_error(datadir::DISK_FAILED, made.error().text);
    }
    auto replica = ordering::Replica::open(*disk, wanted, clock.monotonic_ns() / NS_PER_MS);
    if (!replica) {
        return Err(start_error_of(replica.error()));
    }
    orderer = std::make_unique<runtime::RaftHost>(
        *std::move(replica), sync::MemberDirectory(identity.contacts, identity.listed),
        raft_host_options(options, identity.raft_id, keys.public_key), raft_hooks(), clock);
    const auto status = orderer->status();
    logger::info(
        "start",
        "5 raft: this node has ID {} in a cluster of {} members, term {}, log up to entry {}{}",
        identity.raft_id, status->configuration.members.size(), status->leadership.term,
        status->last_index,
        status->doubt == ordering::Doubt::log_damaged
            ? ", part of the Raft log was corrupt: the log is not trusted until other "
              "members have repaired it"
            : "");
    return {};
}

StartResult Node::Components::open_etcd() {
    TRY(etcd::Order order, etcd_orderer::parse_order_flags(options));
    const auto own = etcd_orderer::own_address(options, order, keys.public_key, identity.raft_id);
    etcd_orderer::EtcdHostOptions wanted{
        .order = std::move(order),
        .own = {.id = identity.raft_id, .voter = true, .address = consensus::encode_member(own)},
        .applied = chain().applied_index(),
        .all_members = registration.all_members,
        .all_members_index = registration.all_members_index,
        .log_entries_kept = options.log_entries_kept};
    etcd_orderer::EtcdHooks hooks;
    hooks.fetch_state = [this] { run_state.restart_to_fetch_state(datadir.fetch_wanted()); };
    hooks.health_signals = [this](const raft::Configuration& members) {
        return health_monitor->check(members);
    };
    hooks.excluded = [this](const raft::Configuration& members) {
        return contract_allowlist.excludes(keys.public_key, members);
    };
    hooks.save_members = [this](ordering::Term term, const raft::Configuration& members) {
        if (const auto saved = etcd_orderer::save_members(datadir, term, members); !saved) {
            logger::warn("order", "{}", saved.error());
        }
    };
    hooks.head = [this] { return chain().head_number(); };
    if (archived_generation) {
        hooks.query_archive = [this](std::function<void(std::optional<uint64_t>)> done) {
            const bool queued = maintenance.run([this, done] {
                const auto archived = archived_generation();
                const std::string problem =
                    archived ? archived->foreign_problem(ledger_identity()) : archived.error();
                if (!problem.empty()) {
                    logger::warn("order",
                                 "cannot read the archive, so the log in etcd is not compacted: {}",
                                 problem);
                }
                done(problem.empty() ? archived->head : std::nullopt);
            });
            if (!queued) {
                done(std::nullopt);
            }
        };
    }
    logger::info("start",
                 "5 order: etcd at {} orders the blocks; this node has member ID {} and has "
                 "applied the log up to entry {}",
                 wanted.order.access.endpoints[0], identity.raft_id, wanted.applied);
    orderer = std::make_unique<etcd_orderer::EtcdHost>(std::move(wanted), std::move(hooks), clock);
    return {};
}

/// Creates the path of a transaction: admission, the ledger thread and the relay thread.
StartResult Node::Components::open_ledger() {
    TRY(consensus::LedgerOptions wanted,
        with_code(datadir::INVALID_CONFIGURATION,
                  ledger_options(options, identity, keys.secret_key)));
    auto copies = txpool::Journal::open(*disk, datadir.copies());
    if (!copies) {
        return start_error(datadir::DISK_FAILED, copies.error().text);
    }
    relay = std::make_unique<runtime::RelayHost>(
        relay_options(options, identity.raft_id, pool->limits()),
        runtime::RelayHost::Parts{chain(), *pool, *std::move(copies), *orderer, clock});
    ledger = std::make_unique<runtime::LedgerHost>(
        std::move(wanted),
        consensus::Ledger::Parts{chain(), *pool, *orderer, recovery, agreed_clock,
                                 [this](const auto& hints) { relay->spread(hints); }},
        *relay, [this](ordering::Index index) {
            consistency->on_applied();
            orderer->applied(index);
            announcer.wake();
        });
    admission =
        std::make_unique<runtime::TransactionAdmission>(runtime::TransactionAdmission::Parts{
            chain(), *orderer, pool_index, pool->limits(), *ledger, clock});
    const auto is_cut_off = [this] {
        return !chain_repair->replay_notice().empty() || member_backend->raft_role().empty();
    };
    consistency = std::make_unique<runtime::ConsistencyHost>(runtime::ConsistencyHost::Parts{
        identity.raft_id, chain(), pool_index, *relay, *orderer, clock, is_cut_off});
    return {};
}

/// Creates the components that supervise a running member. None of them starts a thread yet.
void Node::Components::create_lifecycle() {
    using lifecycle::AllowlistEnforcer, lifecycle::ChainRepair, lifecycle::GenerationWatch;
    using lifecycle::HealthMonitor, lifecycle::MemberRemoval, lifecycle::StatusExchange;
    status_exchange = std::make_unique<StatusExchange>(
        StatusExchange::Parts{chain(), *orderer, *ledger, confirmations, agreed_clock, loaded.rules,
                              options.rpc_consistent});
    health_monitor = std::make_unique<HealthMonitor>(
        HealthMonitor::Parts{chain(), *ledger, agreed_clock, *status_exchange, run_state});
    const auto on_excluded = [this] { removal->start_rejoining(); };
    generation = std::make_unique<GenerationWatch>(
        GenerationWatch::Parts{*orderer, clock, log_directory, identity.raft_id, keys.public_key,
                               ledger_identity(), on_excluded});
    removal = std::make_unique<MemberRemoval>(MemberRemoval::Parts{
        *orderer, *ledger, *relay, *peer_settings, *cluster_join, *generation, maintenance});
    const auto find_sources = [this] {
        return lifecycle::find_chain_sources(*disk, log_directory, datadir);
    };
    chain_repair = std::make_unique<ChainRepair>(
        ChainRepair::Parts{chain(), chain_health, datadir, *peer_settings, *orderer, *ledger,
                           pool_index, maintenance, run_state, find_sources},
        loaded.replay_until);
    allowlist_enforcer = std::make_unique<AllowlistEnforcer>(
        AllowlistEnforcer::Parts{chain(), contract_allowlist, *orderer, clock, uses_raft});
}

/// Creates the components that handle frames from peers, and returns the network's options.
Result<p2p::NetworkOptions, std::string> Node::Components::create_router() {
    p2p::NetworkOptions out = peer_settings->network_options();
    out.raft_id = identity.raft_id;
    out.question_bytes_max = sync::REQUEST_BYTES_MAX;
    out.own_news = [this] { return status_exchange->own_status(); };
    out.hear_news = [this](uint64_t from, const p2p::News& status) {
        status_exchange->receive(from, status);
    };
    state_server = std::make_unique<sync::StateServer>(
        sync::StateServerOptions{.directory = datadir.outgoing(),
                                 .bytes_per_second = options.state_mb_per_second << 20},
        chain().store(), [host = ledger.get()] { return host->status()->applied_index; }, clock);
    TRY(sync::KnownLogs known_logs,
        sync::KnownLogs::open(uses_raft ? log_directory + RAFT_KNOWN_LOGS_FILE
                                        : datadir.geth() + ETCD_KNOWN_LOGS_FILE));
    out.log_birth = 1;  // With etcd, a node has no log of its own that it could lose.
    if (uses_raft) {
        TRY(out.log_birth, sync::load_or_create_log_instance_id(log_directory));
    }
    // A chain with permission contracts needs no allowlist file. If the file exists, it applies
    // until the contracts' list is enforced.
    std::error_code ignored;
    const bool by_file =
        !chain().config().permissions ||
        std::filesystem::exists(datadir.root + "/permissioned-nodes.json", ignored);
    permissions =
        std::make_unique<runtime::Permissions>(datadir.root, options.permissioned && by_file);
    contract_allowlist.refresh(*chain().view());

    const auto maybe_removed = [this] {
        if (uses_raft) {  // With etcd, members are not removed.
            removal->start_rejoining();
        }
    };
    const auto on_log_lost = [this] {
        removal->record_lost_log();
        if (!options.join_token.empty()) {
            removal->start_rejoining();
        }
    };
    const auto joined_later = [this](const p2p::NodeKey& key) {
        return generation->joined_after_log(key);
    };
    const auto accept_handoff = [this](sync::HandoffRequest request, auto done) {
        return lifecycle::accept_from_removed_node(*orderer, *admission, maintenance,
                                                   std::move(request), std::move(done));
    };
    const auto initial_members = [root = datadir.root] {
        return config::load_static_nodes(root).value_or(sync::InitialMembers{});
    };
    const auto cosign = [this](const sync::GetCosignature& request, auto respond) {
        return slow_rpc.run([this, request, respond = std::move(respond)] {
            respond(sync::encode_head_cosignature(
                lifecycle::cosign_head(*attestation, *chain().view(), request)));
        });
    };
    router = std::make_unique<runtime::FrameRouter>(
        runtime::FrameRouter::Parts{*orderer, *ledger, *relay, *consistency, *state_server, chain(),
                                    maybe_removed, accept_handoff, initial_members,
                                    options.accept_join_token, *permissions, contract_allowlist,
                                    on_log_lost, joined_later, cosign},
        std::move(known_logs));
    return out;
}

/// Starts the network, relay, ledger and orderer threads, in that order.
StartResult Node::Components::start_network() {
    std::vector<p2p::Endpoint> endpoints = sync::MemberDirectory(identity.contacts, identity.listed)
                                               .follow(*orderer->status(), 0)
                                               .value();
    // The log of a node that was removed and has rejoined may still list it under its old ID.
    std::erase_if(endpoints, [this](const p2p::Endpoint& member) {
        return member.node_key == keys.public_key && member.raft_id != identity.raft_id;
    });
    TRY(p2p::NetworkOptions wanted, create_router());
    auto started = p2p::Network::start(std::move(wanted), endpoints, *router);
    if (!started) {
        return start_error(datadir::PORT_UNAVAILABLE,
                           fmt::format("cannot listen on {} port {} (p2p) and {} (raft): {}{}",
                                       options.listen_host, options.p2p_port, options.raft_port,
                                       to_string(started.error()), lifecycle::PEER_PORT_ADVICE));
    }
    network = *std::move(started);
    relay->start(*ledger, *network);
    consistency->start(*network);
    router->connect(*network);
    logger::info("start", "6 p2p: listening on {} port {}, raft port {}, TLS 1.3",
                 options.listen_host, network->p2p_port(), network->raft_port());
    ledger->start();
    if (uses_raft) {
        TRY_VOID(generation->start(*peer_settings, identity.listed, archived_generation));
        removal->wait_for_peers(*network);
    }
    orderer->start(*ledger, *network);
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

rpc::NodeInfo Node::Components::own_info() const {
    const uint16_t p2p_port = network ? network->p2p_port() : options.p2p_port;
    const std::string& host =
        options.advertise_host.empty() ? options.listen_host : options.advertise_host;
    return {.self = backend::to_cluster_member({.raft_id = identity.raft_id,
                                                .node_key = keys.public_key,
                                                .host = host,
                                                .p2p_port = p2p_port,
                                                .raft_port = options.raft_port}),
            .listen_host = options.listen_host,
            .listen_port = p2p_port,
            .datadir = datadir.root,
            .rules = loaded.rules};
}

void Node::Components::create_member_backend() {
    member_backend = std::make_unique<backend::NodeBackend>(
        backend::BackendOptions{
            .client_version = client_version(options),
            .network_id = peer_settings->network_id(),
            .raft_id = identity.raft_id,
            .info = own_info(),
            .seconds = options.http_seconds,
            .run_elsewhere =
                [this](std::function<void()> task) { return slow_rpc.run(std::move(task)); },
            .non_member_notice = [this] { return cluster_join->non_member_notice(); },
            .chain_notice = [this] { return chain_repair->damage_notice(); },
            .replay_notice = [this] { return chain_repair->replay_notice(); },
            .identity_notice =
                [this] {
                    return lifecycle::identity_notice(*generation, *status_exchange, *cluster_join);
                },
            .history_notice = [this] { return chain_repair->history_notice(); },
            .request_rule_change =
                [this](const Hash& request) { status_exchange->request_rule_change(request); }},
        backend::NodeBackend::Parts{chain(), pool_index, *admission, *relay, *orderer, *ledger,
                                    *network, *accounts, *attestation,
                                    options.rpc_consistent ? consistency.get() : nullptr});
}

/// Starts the announcer thread and the JSON-RPC servers.
StartResult Node::Components::start_rpc() {
    rpc::Backend& served =
        member_backend ? static_cast<rpc::Backend&>(*member_backend) : *joining_backend;
    interests = std::make_unique<rpc::Interests>(served, clock, confirmations,
                                                 [this] { announcer.wake(); });
    announcer.start([this, report = std::make_shared<runtime::HeadReport>()] {
        if (ledger) {
            const auto status = ledger->status();
            if (const auto line = report->update(status->head, status->transactions_applied,
                                                 clock.monotonic_ns() / NS_PER_MS)) {
                logger::info("ledger", "{}", *line);
            }
            allowlist_enforcer->update();
        }
        // Wake up in time to log the last blocks before an idle period.
        return std::min(interests->announce(),
                        std::chrono::milliseconds(runtime::HeadReport::INTERVAL_MS));
    });

    std::function<std::string()> rejection;
    if (member_backend) {
        // A superseded node's blocks may differ from the cluster's, so it must not serve them.
        rejection = [this] {
            if (generation->is_superseded()) {
                return std::string(lifecycle::SUPERSEDED_MESSAGE);
            }
            return options.removed_rejects ? member_backend->removed_reason() : std::string();
        };
    }
    listeners = std::make_unique<backend::RpcListeners>(backend::RpcListeners::Parts{
        options, served, *interests, clock, slow_rpc, std::move(rejection)});
    return listeners->start(datadir.jwt_secret());
}

// --- Stop

/// Stops whatever has been started. It may follow a failed start, and may be called again.
void Node::Components::stop() {
    if (removal) {
        removal->wait_for_handoff();
    }
    chain_health.set_handlers({});
    maintenance.stop();
    if (chain_repair) {
        chain_repair->stop();
    }
    log_index.reset();
    block_tree.reset();
    if (cluster_join) {
        cluster_join->stop();
    }
    if (orderer && network) {
        orderer->transfer_leadership(runtime::LEADERSHIP_TRANSFER_TIMEOUT_MS);
    }
    if (relay) {  // Calls that wait for a receipt must respond before the listeners close.
        relay->end_waits(clock.monotonic_ns() + END_WAITS_NS);
    }
    if (interests) {
        interests->member_waits.finish();
    }
    if (listeners) {
        listeners->stop();
    }
    if (consistency) {
        consistency->stop();
    }
    slow_rpc.stop();
    announcer.stop();
    if (orderer) {
        orderer->stop();
    }
    if (state_server) {
        state_server->stop();
    }
    if (network) {
        network->stop();
    }
    if (admission) {
        admission->stop();
        ledger->stop();
        relay->stop();
    }
    if (loaded.chain) {
        close_chain();
    }
}

/// Flushes and closes the chain, and destroys the components that refer to it.
void Node::Components::close_chain() {
    if (const auto flushed = chain().flush(); !flushed) {
        logger::warn(
            "stop",
            "cannot flush the chain database, so the next start will replay more of the log: {}",
            flushed.error().detail);
    }
    if (generation) {  // Last, because a request to an unreachable node takes seconds to time out.
        generation->stop();
    }
    logger::info("stop", "stopped at block {}", chain().head_number());
    joining_backend.reset();
    member_backend.reset();
    allowlist_enforcer.reset();
    chain_repair.reset();
    removal.reset();
    generation.reset();
    health_monitor.reset();
    status_exchange.reset();
    consistency.reset();
    admission.reset();
    ledger.reset();
    relay.reset();
    pool.reset();
    loaded.chain.reset();
}

// --- Node

Result<std::unique_ptr<Node>, datadir::StartError> Node::start(
    const config::NodeOptions& options, std::function<void()> wake,
    lifecycle::ArchiveHead archive_head,
    lifecycle::ReadArchivedGeneration archived_generation) try {
    if (std::string problem = backend::open_files_problem(); !problem.empty()) {
        return start_error(datadir::RESOURCE_LIMIT, std::move(problem));
    }
    auto components = std::make_unique<Components>(options, std::move(wake));
    components->archive_head = std::move(archive_head);
    components->archived_generation = std::move(archived_generation);
    logger::info("start", "1 config: {} data directory {}", cli::version(), options.datadir);
    std::unique_ptr<Node> node(new Node(std::move(components)));
    TRY_VOID(node->components_->start());
    return node;
} catch (const std::runtime_error& error) {
    // Asio and std::thread throw when the system has no file descriptor or thread left.
    return start_error(datadir::RESOURCE_LIMIT,
                       fmt::format("the node cannot start: {}", error.what()));
}

Node::Node(std::unique_ptr<Components> components) : components_(std::move(components)) {}

Node::~Node() {
    stop();
}

bool Node::wants_restart() const {
    return components_->run_state.wants_restart();
}

std::string Node::failure() const {
    return components_->run_state.failure();
}

std::string Node::storage_failure() const {
    return components_->run_state.storage_failure();
}

void Node::announce_stop() {
    if (components_->member_backend) {
        components_->member_backend->begin_shutdown();
    }
}

void Node::leave() {
    const auto& removal = components_->removal;
    // With etcd, a node has no vote and can simply stop.
    if (components_->uses_raft && removal && removal->is_member()) {
        announce_stop();
        removal->leave();
    }
}

void Node::stop() {
    announce_stop();
    components_->stop();
}

}  // namespace otento::node
