// Everything a running node consists of. Steps that are long live in files of their own.
#pragma once

#include <cluster/etcd/ledger_log.hpp>
#include <cluster/health/agreed_clock.hpp>
#include <cluster/health/chain_agreement.hpp>
#include <cluster/health/chain_health.hpp>
#include <cluster/ordering/new_epoch.hpp>
#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/bootstrapper.hpp>
#include <cluster/sync/joiner.hpp>
#include <cluster/sync/member_discovery.hpp>
#include <cluster/sync/member_identity.hpp>
#include <cluster/sync/state_renewal.hpp>
#include <cluster/sync/state_server.hpp>
#include <common/cli/version.hpp>
#include <common/net/ipc_server.hpp>
#include <server/backend/backend.hpp>
#include <server/backend/joining_backend.hpp>
#include <server/backend/operator_access.hpp>
#include <server/datadir/datadir.hpp>
#include <server/lifecycle/archive_watch.hpp>
#include <server/node/node.hpp>
#include <server/rpc/http_gateway.hpp>
#include <server/runtime/announcer.hpp>
#include <server/runtime/frame_router.hpp>
#include <server/runtime/head_report.hpp>
#include <server/runtime/ledger_host.hpp>
#include <server/runtime/log_index_host.hpp>
#include <server/runtime/raft_host.hpp>
#include <server/runtime/task_threads.hpp>
#include <server/runtime/thread_pool.hpp>
#include <server/runtime/transaction_admission.hpp>

#include <atomic>

namespace otento::node {

constexpr uint64_t HAND_OVER_MS = 1000;
constexpr unsigned RECOVERY_WORKERS = 1;  // Beside the thread that asks.
constexpr unsigned SLOW_RPC_THREADS = 2;
constexpr size_t SLOW_RPC_WAITING_MAX = 1000;
constexpr size_t MAINTENANCE_WAITING_MAX = 16;
/// What to do where the ports of the cluster are taken.
constexpr std::string_view OTHER_PORTS = "; --port and --raftport take others";

/// Whoever reaches it speaks HTTP or WebSocket there.
struct RpcPort {
    const config::ListenerOptions& wanted;
    std::unique_ptr<rpc::Dispatcher> dispatcher = {};
    std::unique_ptr<rpc::HttpGateway> gateway = {};
    std::unique_ptr<net::HttpServer> server = {};
};

/// In order of construction; destroyed in reverse.
struct Node::Parts {
    Parts(const config::NodeOptions& wanted, std::function<void()> on_change)
        : options(wanted), wake(std::move(on_change)) {}

    const config::NodeOptions options;  ///< Others below begin with what it says.
    SystemClock clock;
    health::AgreedClock agreed_clock{clock};  ///< What blocks go by.
    Datadir datadir;
    Hash node_key;
    crypto::PublicKey public_key;
    chain::GenesisDocument genesis;
    uint64_t network_id = 0;
    uint64_t raft_id = 0;
    sync::MemberIdentity place;  ///< Who we are, as far as is known before the raft log is open.
    std::function<void()> wake;
    ArchiveHead archive_head;
    ReadArchivedGeneration archived_generation;
    Hash rules;  ///< The digest of the chain's rules.

    rpc::Confirmations confirmations{clock, options.confirmations};
    std::unique_ptr<rpc::LocalAccounts> accounts;  ///< Outlives all that may answer a send.
    std::unique_ptr<storage::Disk> disk = storage::make_posix_disk();
    runtime::ThreadPool recovery{RECOVERY_WORKERS};
    health::ChainHealth health;
    std::unique_ptr<chain::Chain> chain;
    /// Log entry up to which the chain is made anew after its database was lost; 0: it was not.
    raft::Index replayed_until = 0;
    std::unique_ptr<txpool::TxPool> pool;
    std::shared_ptr<const txpool::PoolIndex> pool_index;
    std::unique_ptr<runtime::OrdererHost> raft;  ///< Or an etcd in its place.
    raft::Configuration everybody;               ///< Of etcd's log, where that orders,
    raft::Index everybody_until = 0;             ///< as of this entry.
    std::unique_ptr<runtime::RelayHost> relay;
    runtime::Announcer announcer;
    runtime::HeadReport head_report;  ///< The announcer's.
    std::unique_ptr<runtime::LedgerHost> ledger;
    std::unique_ptr<runtime::TransactionAdmission> admission;
    std::unique_ptr<sync::StateServer> state_server;
    std::unique_ptr<runtime::Permissions> permissions;
    runtime::ContractAllowlist contract_allowlist;
    uint64_t sent_away_ms = 0;  ///< The announcer's: when it last told a member to leave.
    health::ChainAgreement agreement;
    Published<std::vector<p2p::Endpoint>> discovered;  ///< The members that other nodes report.
    std::unique_ptr<runtime::FrameRouter> router;
    std::unique_ptr<p2p::Network> network;
    std::unique_ptr<sync::BlockFetcher> block_fetcher;
    std::unique_ptr<runtime::LogIndexHost> log_index;
    /// Null where the database is whole, or nobody can replace it.
    Guarded<std::shared_ptr<sync::StateRenewal>> renewal;
    Published<std::string> damage_advice;  ///< Where the database is damaged and stays so.
    std::unique_ptr<backend::NodeBackend> backend;
    /// While the node is no member: before it is one, and after it was removed.
    Guarded<std::shared_ptr<sync::Joiner>> joiner;
    bool joining = false;
    std::atomic<bool> leaving = false;     ///< It wants to be removed.
    std::atomic<bool> superseded = false;  ///< The ledger has gone on without its log.
    std::atomic<uint64_t> successor = 0;   ///< The generation that did so, if known.
    std::atomic<bool> log_lost = false;    ///< The members know its ID with another log.
    Guarded<std::shared_ptr<sync::Bootstrapper>> founder;  ///< While there is no ledger.
    std::unique_ptr<sync::MemberDiscovery> discovery;      ///< Only with Raft.
    std::unique_ptr<ArchiveWatch> archive_watch;           ///< Only with Raft and --archive.
    uint64_t watch_started_ns = 0;
    std::unique_ptr<backend::JoiningBackend> joining_backend;
    rpc::Backend* shown = nullptr;  ///< One of the two.
    std::atomic<bool> restart_wanted = false;
    Published<std::string> storage_failure;  ///< Only a new start gets over it.
    Published<std::string> join_failure;
    runtime::TaskThreads maintenance{1, MAINTENANCE_WAITING_MAX};
    runtime::TaskThreads slow_rpc{SLOW_RPC_THREADS, SLOW_RPC_WAITING_MAX};
    std::unique_ptr<rpc::Interests> interests;
    RpcPort ws{options.ws};
    RpcPort http{options.http};
    RpcPort auth{options.auth.listener};
    backend::OperatorAccess access;
    std::unique_ptr<rpc::Dispatcher> ipc_dispatcher;
    std::unique_ptr<net::IpcServer> ipc;

    [[nodiscard]] Result<void, std::string> load_keys();
    [[nodiscard]] Result<void, std::string> open_chain();
    [[nodiscard]] bool is_damage(chain::ChainError error) const;
    [[nodiscard]] Result<void, std::string> meet_damage(const std::string& damage);
    [[nodiscard]] Result<void, std::string> reach_log();
    [[nodiscard]] std::vector<p2p::Endpoint> members_by_log();
    void watch_chain();
    void follow_permissions();
    void check_chain();
    void replace_chain(const std::string& why);
    void renew_state(const std::vector<p2p::Endpoint>& members);
    [[nodiscard]] std::optional<rpc::Readiness> chain_notice() const;
    [[nodiscard]] std::string replay_notice() const;
    [[nodiscard]] txpool::PoolLimits pool_limits() const;
    [[nodiscard]] Result<void, std::string> open_pool();
    [[nodiscard]] std::string log_directory() const { return datadir::raft_log_directory(options); }
    [[nodiscard]] std::string client_version() const {
        return std::string(cli::version()) +
               (options.identity.empty() ? "" : "/" + options.identity) + "/linux-x86_64/c++23";
    }
    [[nodiscard]] rpc::NodeInfo own_info() const;
    [[nodiscard]] Result<bool, std::string> take_place();
    [[nodiscard]] Result<void, std::string> join();
    [[nodiscard]] Result<sync::JoinOptions, std::string> join_options() const;
    [[nodiscard]] sync::Dialer dialer() const;
    [[nodiscard]] Result<void, std::string> complete_chain();
    void start_joiner(sync::JoinOptions wanted);
    [[nodiscard]] Result<void, std::string> found_or_join(sync::JoinOptions wanted);
    [[nodiscard]] std::string founding_objection() const;
    [[nodiscard]] std::string progress() const;
    [[nodiscard]] p2p::NetworkOptions own_network() const;
    void wait_to_return();
    [[nodiscard]] health::OwnChain own_chain() const;
    [[nodiscard]] p2p::News own_status();
    void receive_status(uint64_t from, const p2p::News& news);
    [[nodiscard]] Result<void, std::string> watch_cluster();
    void apply_discovery(const sync::Discovery& found);
    [[nodiscard]] bool joined_after_log(const p2p::NodeKey& key) const;
    void end_epoch(uint64_t generation);
    void stop_as_superseded();
    [[nodiscard]] std::optional<rpc::Readiness> identity_notice() const;
    [[nodiscard]] Result<void, std::string> update_kept_genesis();
    void hear_members_first();
    [[nodiscard]] std::string silence_reason() const;
    [[nodiscard]] bool is_stranger() const;
    [[nodiscard]] std::string stranger_notice() const;
    [[nodiscard]] bool take_over_from_removed(sync::HandoffRequest given,
                                              std::function<void(std::vector<std::string>)> done);
    void hand_on_before_stop() const;
    [[nodiscard]] runtime::RaftHooks raft_hooks();
    void watch_health(runtime::RaftHooks& hooks);
    [[nodiscard]] health::HealthSignals health_signals(const raft::Configuration& members);
    void fail_storage(const std::string& reason);
    void restart() {
        restart_wanted = true;
        wake();
    }
    [[nodiscard]] Result<void, std::string> open_order();
    [[nodiscard]] Result<std::unique_ptr<runtime::OrdererHost>, std::string> open_raft();
    [[nodiscard]] Result<std::unique_ptr<runtime::OrdererHost>, std::string> open_etcd();
    [[nodiscard]] Result<bool, std::string> take_place_in_etcd();
    [[nodiscard]] Result<bool, std::string> log_continues_chain(etcd::LedgerLog& log,
                                                                etcd::Index first);
    [[nodiscard]] Result<bool, std::string> find_head_in_log(etcd::LedgerLog& log,
                                                             etcd::Index first);
    [[nodiscard]] std::vector<sync::JoinTarget> living_by_etcd() const;
    [[nodiscard]] Result<void, std::string> begin_in_etcd(etcd::LedgerLog& log);
    [[nodiscard]] Result<void, std::string> bring_log(
        etcd::LedgerLog& log, const ordering::LogFacts& own,
        const std::vector<etcd::MigratingMember>& offers);
    [[nodiscard]] Result<void, std::string> return_to_raft();
    [[nodiscard]] Result<void, std::string> make_raft_base();
    [[nodiscard]] consensus::MemberAddress own_member(uint64_t id, const etcd::Order& order) const;
    [[nodiscard]] static Bytes encode_base(const ordering::SnapshotMeta& base);
    [[nodiscard]] static std::optional<ordering::SnapshotMeta> decode_base(BytesView in);
    [[nodiscard]] Result<void, std::string> open_relay();
    [[nodiscard]] Result<void, std::string> listen_p2p();
    [[nodiscard]] Result<void, std::string> listen_rpc();
    [[nodiscard]] Result<void, std::string> listen_ipc();
    void stop_rpc();
    [[nodiscard]] Result<void, std::string> open_port(RpcPort& port, const RpcPort& messages);
    [[nodiscard]] Result<void, std::string> open_operator_port();
    [[nodiscard]] net::HttpHandler http_handler(rpc::HttpGateway& gateway);
    [[nodiscard]] std::unique_ptr<rpc::Dispatcher> make_dispatcher(
        const config::ListenerOptions& listener, std::string_view flag);
    [[nodiscard]] rpc::Options rpc_options(std::vector<std::string> modules);
};

}  // namespace otento::node
