// Everything a node can be told: the flags of GoQuorum 2.4's start scripts, geth's modern spellings
// and a TOML file, in one plain struct.
#pragma once

#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <ledger/config/error.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace otento::config {

/// One RPC listener.
struct ListenerOptions {
    bool enabled = false;
    std::string host = "127.0.0.1";
    uint16_t port = 0;
    std::vector<std::string> modules = {"eth", "net", "web3"};
    std::vector<std::string> origins = {};  ///< CORS (HTTP), `Origin` check (WebSocket).
    std::string path_prefix = {};           ///< A URL path that serves JSON-RPC besides `/`.
    friend bool operator==(const ListenerOptions&, const ListenerOptions&) = default;
};

/// The port for operators: every module, for who proves who they are.
struct OperatorPortOptions {
    ListenerOptions listener{.port = 8551, .modules = {}};  ///< No module named: all.
    std::vector<std::string> virtual_hosts = {"localhost"};
    std::string jwt_secret =
        {};                 ///< File with 32 bytes in hex; empty: our own in the data directory.
    std::string jwks = {};  ///< File or URL of a provider's keys.
    std::string issuer = {};
    std::string audience = {};
    std::string tls_certificate = {};
    std::string tls_key = {};
    std::string client_ca = {};
    /// Which clients of the HTTP and WebSocket ports need the operator's token to change the
    /// cluster: "none", "browsers" or "remote".
    std::string token_required_from = "none";
    friend bool operator==(const OperatorPortOptions&, const OperatorPortOptions&) = default;
};

/// Limits of the transaction pool, in transactions.
struct PoolOptions {
    /// geth guarantees so many to an account and lets it have more while there is room; a smaller
    /// value than ours must not shorten what a client could send before.
    uint64_t account_slots = 10'000;
    uint64_t global_slots = 30'000;
    uint64_t account_queue = 1'000;
    uint64_t global_queue = 20'000;
    uint64_t lifetime_s = 3 * 3600;
    uint32_t price_bump_percent = 10;  ///< How much more a replacement transaction must offer.
    friend bool operator==(const PoolOptions&, const PoolOptions&) = default;
};

struct NodeOptions {
    // Files and identity.
    std::string datadir;   ///< Empty: not given.
    std::string keystore;  ///< Empty: `<datadir>/keystore`.
    std::string node_key_file;
    std::string node_key_hex;
    std::string identity;  ///< Part of web3_clientVersion.
    std::string genesis;   ///< Genesis file for a start that finds no chain; GoQuorum used `init`.

    // Network.
    std::optional<uint64_t> network_id;  ///< Absent: the chain id.
    std::string listen_host = "0.0.0.0";
    uint16_t p2p_port = 30303;

    // Who orders blocks; empty: the built-in Raft.
    std::string order;              ///< etcd://HOST:PORT,…/PREFIX
    std::string order_authorities;  ///< PEM files, as etcdctl takes them.
    std::string order_certificate;
    std::string order_key;
    std::string order_user;  ///< NAME:PASSWORD

    // Raft.
    bool raft = true;
    uint16_t raft_port = 50400;
    uint32_t block_time_ms = 50;
    uint64_t confirmations = 12;      ///< Blocks, empty ones too, while a client waits for them.
    std::vector<std::string> join;    ///< Members to ask for our place; see sync::JoinNames.
    uint64_t bootstrap_expect = 0;    ///< Nodes that found a ledger together; 0: none is founded.
    bool leave_on_terminate = false;  ///< SIGTERM means that the disk goes, too.
    uint64_t forget_after_ms = 0;     ///< Silence that counts as death; 0: none does.
    std::string archive;  ///< Where the ledger is archived; none is founded that is there.
    std::string archive_endpoint;
    std::string archive_region;
    std::string join_token;         ///< Lets us in without an operator, where the cluster takes it.
    std::string accept_join_token;  ///< Whoever brings it is added as a peer; empty: nobody is.
    std::string advertise_host;     ///< Name or address others reach this node by.
    uint64_t join_existing = 0;     ///< Raft ID given by the cluster we join; 0: initial cluster.
    bool removed_rejects = false;   ///< A removed node answers no reads either.
    uint64_t log_entries_kept = 10'000;  ///< Behind the state, for members that were away.
    std::vector<uint64_t>
        members_failed;  ///< Raft ids nobody waits for where all members are needed.
    std::vector<std::string> skipped_blocks;  ///< Hashes of invalid committed blocks, in hex.
    uint64_t state_mb_per_second = 64;        ///< To members that fetch the state.
    uint64_t state_block_mb = 2;     ///< Newest blocks fetched before this node takes part.
    uint64_t state_history_mb = 16;  ///< A larger history is fetched after this node has joined.
    std::string raft_log_dir;        ///< Empty: `<datadir>`.
    bool emit_checkpoints = false;
    std::string attest_domain;  ///< The first part of the transparency log's origin; may be empty.
    std::string attest_policy;  ///< The path of the policy for a fetched state; may be empty.
    uint32_t election_timeout_min_ms = 150;
    uint32_t election_timeout_max_ms = 300;
    uint32_t heartbeat_ms = 50;

    // RPC.
    ListenerOptions http{.port = 8545};
    ListenerOptions ws{.port = 8546};
    OperatorPortOptions auth;
    std::vector<std::string> http_virtual_hosts = {"localhost"};
    bool http_page = true;      ///< Browsers get the page of the node.
    bool http_seconds = false;  ///< Answers give seconds on a chain that counts nanoseconds.
    unsigned http_threads = 2;
    std::string tls_certificate;  ///< PEM file that enables TLS on the HTTP and WebSocket ports.
    std::string tls_key;
    uint32_t http_read_timeout_ms = 30'000;
    /// Limits both the execution of a request and the sending of its response.
    uint32_t http_write_timeout_ms = 30'000;
    uint32_t http_idle_timeout_ms = 120'000;
    /// SIGTERM to the end of service, /readyz saying 503. 0: who has no balancer waits for nothing,
    /// and how long one takes to look away only its operator knows.
    uint32_t shutdown_delay_s = 0;
    bool ipc_disabled = false;
    std::string ipc_path = "geth.ipc";  ///< Relative to datadir unless absolute.
    uint64_t rpc_gas_cap = 50'000'000;
    uint256 rpc_tx_fee_cap_wei = 1'000'000'000'000'000'000;  ///< 0: none.
    uint32_t rpc_batch_items_max = 1000;
    uint64_t rpc_batch_bytes_max = 25'000'000;
    uint64_t rpc_log_blocks_max = 0;    ///< 0: no limit.
    uint64_t rpc_log_results_max = 0;   ///< 0: no limit.
    uint64_t rpc_log_terms_max = 1000;  ///< 0: no limit.
    uint32_t rpc_call_timeout_ms = 0;   ///< 0: no limit.
    /// If true, the node accepts transactions that are signed without a chain ID.
    bool rpc_allow_unprotected = true;
    bool revert_reasons = false;  ///< Receipts of reverted transactions include `revertReason`.
    bool rpc_consistent = false;  ///< If true, the node gives its clients session guarantees.

    // Ledger.
    std::optional<uint64_t> gas_limit_ceiling;  ///< --miner.gaslimit
    std::optional<uint64_t> gas_limit_floor;    ///< --miner.gastarget
    uint64_t history_blocks = 0;                ///< State kept for so many blocks; 0: all.
    uint64_t cache_mb = 0;                      ///< 0: our own default.
    PoolOptions pool;
    uint32_t acknowledge_copies = 1;  ///< 1: a hash waits until another member has a copy; or 0.

    // Permissions and accounts.
    bool permissioned = false;
    std::string permission_keys_file;  ///< Keys that sign only quorumPermission changes.
    std::vector<std::string> unlock;
    bool light_kdf = false;  ///< Key files that are quick to open, and to break.
    std::string password_file;
    bool allow_insecure_unlock = false;

    // Observation.
    int verbosity = 3;  ///< geth's scale: 0 silent, 1 error, 2 warn, 3 info, 4 debug, 5 detail.
    std::string log_file;

    friend bool operator==(const NodeOptions&, const NodeOptions&) = default;
};

}  // namespace otento::config
