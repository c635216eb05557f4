// The flags of the node itself. Their descriptions appear in --help, the man page and the flag
// reference.
#include <common/text/text_file.hpp>
#include <ledger/config/flags.hpp>
#include <ledger/config/web_names.hpp>

#include <algorithm>
#include <iterator>

namespace otento::config {
namespace {

using cli::Flag;
using cli::Wrong;
using enum cli::ValueKind;

void add_group(std::vector<Flag>& out, std::string_view title, std::vector<Flag> rows) {
    for (Flag& row : rows) {
        row.group = title;
    }
    std::ranges::move(rows, std::back_inserter(out));
}

// --- Parsers for individual flags

/// Stores a secret in `out`. A value of the form file:PATH is replaced by the first line of that
/// file.
Wrong set_secret(std::string& out, std::string_view value) {
    constexpr std::string_view FILE_PREFIX = "file:";
    if (!value.starts_with(FILE_PREFIX)) {
        out = value;
        return {};
    }
    auto line = text::read_first_line(std::string(value.substr(FILE_PREFIX.size())));
    if (!line) {
        return "cannot be read: " + line.error().message;
    }
    out = *std::move(line);
    return {};
}

/// Parses geth's `[Node.P2P] ListenAddr`, the only setting that combines a host and a port.
Wrong set_listen_address(NodeOptions& options, std::string_view value) {
    const size_t colon = value.rfind(':');
    if (colon == std::string_view::npos) {
        return "the listen address must be HOST:PORT or :PORT";
    }
    if (colon > 0) {
        options.listen_host = value.substr(0, colon);
    }
    return cli::assign(options.p2p_port, value.substr(colon + 1));
}

/// Returns the handler for a setting that names a JSON-RPC server's host. It also enables that
/// server, because geth's TOML file has no separate key to enable one.
cli::Value opens(ListenerOptions& listener) {
    return {host, [&listener](std::string_view value) {
                listener.enabled = !value.empty();
                return cli::assign(listener.host, value);
            }};
}

/// Stores a duration from geth's TOML file, which is in nanoseconds, as seconds.
Wrong set_lifetime_ns(uint64_t& seconds, std::string_view value) {
    Wrong wrong = cli::assign(seconds, value);
    seconds /= 1'000'000'000;
    return wrong;
}

Wrong set_fee_cap(uint256& out, std::string_view value) {
    const auto wei = cli::parse_ether(value);
    out = wei.value_or(out);
    return wei ? std::nullopt : Wrong("the value must be an amount of ether, such as 1 or 0.5");
}

/// Returns the handler for a duration in geth's TOML file, which is in nanoseconds. It stores
/// milliseconds, rounded up, and keeps the default if the duration is less than `ignored_below_ms`.
cli::Value nanoseconds_into(uint32_t& out_ms, uint32_t ignored_below_ms = 0) {
    return {number, [&out_ms, ignored_below_ms](std::string_view value) {
                constexpr uint64_t NANOSECONDS_PER_MS = 1'000'000;
                uint64_t ns = 0;
                Wrong wrong = cli::assign(ns, value);
                const uint64_t ms = ns / NANOSECONDS_PER_MS + (ns % NANOSECONDS_PER_MS != 0);
                if (ms >= ignored_below_ms) {
                    out_ms = static_cast<uint32_t>(std::min<uint64_t>(ms, UINT32_MAX));
                }
                return wrong;
            }};
}

Wrong set_seconds_as_ms(uint32_t& out_ms, std::string_view value) {
    uint32_t count = 0;
    Wrong wrong = cli::store(seconds, count, value);
    out_ms = static_cast<uint32_t>(std::min<uint64_t>(uint64_t{count} * 1000, UINT32_MAX));
    return wrong;
}

/// Adds one of the cache sizes in geth's TOML file to the total. geth divides --cache among them.
Wrong add_cache_size(uint64_t& total_mb, std::string_view value) {
    uint32_t part_mb = 0;
    Wrong wrong = cli::assign(part_mb, value);
    total_mb += part_mb;
    return wrong;
}

cli::Value path_prefix(ListenerOptions& listener) {
    const auto valid = [](const std::string& prefix) {
        return prefix.empty() ||
               (prefix.starts_with('/') && prefix.find_first_of("?# ") == std::string::npos);
    };
    return {text, listener.path_prefix, valid,
            "the URL path must begin with / and contain no ?, # or space"};
}

/// Returns the handler for a list of host names or origins. It applies `normalise` to each entry.
cli::Value web_names(std::vector<std::string>& names, std::string (*normalise)(std::string_view)) {
    return {words,
            [&names, normalise](std::string_view value) {
                Wrong wrong = cli::assign(names, value);
                std::ranges::transform(names, names.begin(), normalise);
                return wrong;
            },
            cli::shown(names)};
}

// --- Groups

void add_files(std::vector<Flag>& out, CommandLine& line) {
    NodeOptions& o = line.options;
    const auto read_settings = [&line](std::string_view file) -> Wrong {
        const auto applied = apply_toml_file(line, std::string(file));
        return applied ? std::nullopt : Wrong(applied.error().message);
    };
    add_group(
        out, "Files and keys",
        {
            {{"datadir", "Node.DataDir"},
             {path, o.datadir},
             "Directory for the node's chain data, keys and Raft log"},
            {{"genesis"},
             {path, o.genesis},
             "Genesis file from which to initialise the chain if the data directory has none"},
            {.names = {"config"},
             .value = {path, read_settings},
             .help = "TOML file with settings; flags override it",
             .is_file = true},
            {{"nodekey"},
             {path, o.node_key_file},
             "File that contains the node's private key in hex"},
            {.names = {"nodekeyhex"},
             .value = {word, o.node_key_hex},
             .help = "The node's private key in hex, as an alternative to --nodekey",
             .secret = true},
            {{"identity", "Node.UserIdent"},
             {text, o.identity},
             "Custom node name to include in web3_clientVersion"},
            {{"keystore", "Node.KeyStoreDir"},
             {path, o.keystore},
             "Directory of the accounts' key files (default: <datadir>/keystore)"},
            {{"unlock"},
             {accounts, o.unlock},
             "Accounts to unlock at startup so that the node signs for them without a password, "
             "given as addresses or keystore indexes"},
            {{"password"},
             {path, o.password_file},
             "File with the passwords for --unlock, one per line"},
            {{"allow-insecure-unlock", "Node.InsecureUnlockAllowed"},
             {toggle, o.allow_insecure_unlock},
             "Let HTTP and WebSocket clients unlock accounts and sign with unlocked accounts"},
            {{"permissioned.keys"},
             {path, o.permission_keys_file},
             "File in the format of a fleet's accounts.json, with keys that sign only "
             "quorumPermission changes. The HTTP and WebSocket ports use them only if "
             "--rpc.operator-token is set"},
            {{"lightkdf", "Node.UseLightweightKDF"},
             {toggle, o.light_kdf},
             "Encrypt new key files with a faster but weaker key derivation"},
        });
}

void add_network(std::vector<Flag>& out, NodeOptions& o) {
    const auto private_id = [](const std::optional<uint64_t>& id) { return id != 1; };
    add_group(
        out, "Network and membership",
        {
            {{"networkid", "Eth.NetworkId"},
             {number, o.network_id, private_id, "Cannot have chain id or network id as 1."},
             "Network ID; nodes with different IDs do not connect (default: the chain ID)"},
            {{"port"}, {port, o.p2p_port}, "TCP port for connections from other nodes"},
            {{"Node.P2P.ListenAddr"},
             {text, [&o](std::string_view value) { return set_listen_address(o, value); }}},
            {{"listen.addr"},
             {host, o.listen_host},
             "Local address on which the peer port and the Raft port listen"},
            {{"advertise"},
             {host, o.advertise_host},
             "Host name or IP address at which other nodes reach this node"},
            {{"join"},
             each(text, o.join),  // Not normalised to lower case, because a value may be a path.
             "Node to contact in order to join or bootstrap a cluster: HOST:PORT (its peer port), "
             "an enode URL, dns:NAME, srv:NAME or file:PATH; may be repeated"},
            {{"bootstrap-expect"},
             {number, o.bootstrap_expect},
             "If no cluster exists yet, bootstrap one when this many nodes, including this one, "
             "have found each other; 0 never bootstraps"},
            {.names = {"join-token"},
             .value = {text,
                       [&o](std::string_view value) { return set_secret(o.join_token, value); }},
             .help = "Token that lets this node join a cluster without an operator's approval (see "
                     "--accept-join-token); use file:PATH to keep it off the command line",
             .secret = true},
            {.names = {"accept-join-token"},
             .value = {text,
                       [&o](std::string_view value) {
                           return set_secret(o.accept_join_token, value);
                       }},
             .help = "Add any node that presents this token to the cluster; file:PATH reads it "
                     "from a file (default: no token is accepted)",
             .secret = true},
            {{"archive"},
             {path, o.archive},
             "Location of the chain's archive, a directory or s3://BUCKET/PREFIX. A new node "
             "takes its state and history from it, and does not bootstrap a new chain if it holds "
             "one. With --order, the node keeps blocks in etcd until they are archived"},
            {{"archive.endpoint"},
             {text, o.archive_endpoint},
             "URL of the S3-compatible server that holds the archive, if it is not Amazon S3"},
            {{"archive.region"},
             {word, o.archive_region},
             "Region of the S3 bucket that holds the archive"},
            {{"leave-on-terminate"},
             {toggle, o.leave_on_terminate},
             "On SIGTERM, leave the cluster permanently once another node can replace this one; "
             "use it for nodes whose disk is deleted when they stop"},
            {{"autopilot.forget-after"},
             {milliseconds, o.forget_after_ms},
             "Treat a member as permanently failed after it has been unreachable for this long, "
             "such as 2h; at least 1m, or 0 for never"},
            {{"permissioned", "Node.EnableNodePermission", "Eth.EnableNodePermission",
              "Node.P2P.EnableNodePermission"},
             {toggle, o.permissioned},
             "Accept connections only from the nodes listed in permissioned-nodes.json and not in "
             "disallowed-nodes.json, and apply the contracts named in permission-config.json"},
            {{"removed.reject", "removed.refuse"},
             {toggle, o.removed_rejects},
             "Reject all JSON-RPC requests, including reads, after this node is removed from the "
             "cluster"},
        });
}

void add_order(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "Block ordering with etcd",
        {
            {{"order"},
             {text, o.order},
             "Order blocks with etcd instead of the built-in Raft: etcd://HOST:PORT,…/PREFIX, or "
             "etcds://… for TLS"},
            {{"order.cacert"},
             {path, o.order_authorities},
             "CA certificate (PEM) used to verify the etcd servers"},
            {{"order.cert"},
             {path, o.order_certificate},
             "Client certificate (PEM) that this node presents to etcd"},
            {{"order.key"}, {path, o.order_key}, "Private key (PEM) for --order.cert"},
            {.names = {"order.user"},
             .value = {text,
                       [&o](std::string_view value) { return set_secret(o.order_user, value); }},
             .help = "etcd credentials as NAME:PASSWORD; use file:PATH to keep them off the "
                     "command line",
             .secret = true},
        });
}

void add_raft(std::vector<Flag>& out, CommandLine& line) {
    NodeOptions& o = line.options;
    RaftTimes& times = line.raft_times;
    add_group(
        out, "Raft",
        {
            {{"raft", "Eth.RaftMode"},
             {toggle, o.raft, std::identity{},
              "Raft cannot be disabled with this flag; omit the flag or set it to true"},
             "Use Raft consensus; accepted for compatibility with GoQuorum and cannot be false"},
            {{"raftport"}, {port, o.raft_port}, "TCP port for Raft traffic"},
            {{"raftblocktime"},
             {milliseconds, o.block_time_ms},
             "Minimum average interval between blocks, in milliseconds"},
            {{"confirmations"},
             {number, o.confirmations},
             "Maximum number of confirmations that a client can wait for; while it waits on an "
             "idle chain, the leader creates empty blocks. 0 disables empty blocks"},
            {{"raftjoinexisting"},
             {number, o.join_existing},
             "Join an existing cluster with this Raft ID, as returned by raft_addPeer; 0 for none. "
             "Use --join to say where the cluster is"},
            {{"raftelectionmin"},
             {milliseconds, times.election_min_ms},
             "Minimum election timeout in milliseconds (default: 150, or half of "
             "--raftelectionmax)"},
            {{"raftelectionmax"},
             {milliseconds, times.election_max_ms},
             "Maximum election timeout in milliseconds (default: 300, or twice --raftelectionmin)"},
            {{"raftheartbeat"},
             {milliseconds, times.heartbeat_ms},
             "Interval between the leader's heartbeats in milliseconds (default: 50, or a third of "
             "the minimum election timeout if that is less)"},
            {{"raftlogdir", "Node.RaftLogDir"},
             {path, o.raft_log_dir},
             "Directory for the Raft log (default: <datadir>)"},
            {{"raftlogkeep"},
             {number, o.log_entries_kept, std::identity{},
              "the number of Raft log entries to keep must be 1 or more"},
             "Number of applied Raft log entries to keep so that lagging members can catch up from "
             "the log"},
            {{"members.failed", "members.gone"},
             each(words, o.members_failed),
             "Raft IDs of members that have failed permanently, so that the cluster does not wait "
             "for them when it needs every member in order to start; give every node the same "
             "list"},
            {{"skipblock"},
             each(words, o.skipped_blocks),
             "Hashes of committed blocks to skip because no member can execute them; may be "
             "repeated"},
            {{"statesync.mbps"},
             {megabytes, o.state_mb_per_second},
             "Rate limit for sending the state to members that download it, in megabytes per "
             "second"},
            {{"statesync.blocks"},
             {megabytes, o.state_block_mb},
             "Megabytes of recent blocks that a joining node downloads before it takes part in the "
             "cluster; it downloads older blocks afterwards"},
            {{"statesync.history"},
             {megabytes, o.state_history_mb},
             "Megabytes of historical states and indexes that a new node downloads before it takes "
             "part in the cluster; it fetches a larger history afterwards"},
            {{"emitcheckpoints"},
             {toggle, o.emit_checkpoints},
             "Log GoQuorum's QUORUM-CHECKPOINT lines, which test harnesses read"},
        });
}

void add_rpc(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "JSON-RPC",
        {
            {{"http", "rpc"}, {toggle, o.http.enabled}, "Serve JSON-RPC over HTTP"},
            {{"http.addr", "rpcaddr"},
             {host, o.http.host},
             "Local address on which the HTTP server listens"},
            {{"Node.HTTPHost"}, opens(o.http)},
            {{"http.port", "rpcport", "Node.HTTPPort"},
             {port, o.http.port},
             "TCP port of the HTTP server"},
            {{"http.api", "rpcapi", "Node.HTTPModules"},
             {words, o.http.modules},
             "JSON-RPC namespaces to serve on the HTTP port"},
            {{"http.corsdomain", "rpccorsdomain", "Node.HTTPCors"},
             web_names(o.http.origins, origin_of),
             "Web origins that may send cross-origin (CORS) requests to the HTTP server; * allows "
             "all"},
            {{"http.vhosts", "rpcvhosts", "Node.HTTPVirtualHosts"},
             web_names(o.http_virtual_hosts, virtual_host_of),
             "Host names that the HTTP server accepts in the Host header; * allows all"},
            {{"http.seconds"},
             {toggle, o.http_seconds},
             "Report block timestamps in seconds even on GoQuorum chains, which store nanoseconds; "
             "ethers.js requires this. A client can override it in the URL"},
            {{"http.rpcprefix", "Node.HTTPPathPrefix"},
             path_prefix(o.http),
             "Serve JSON-RPC also at every URL path that begins with this prefix; / stays "
             "available"},
            {{"http.tlscert"},
             {path, o.tls_certificate},
             "Server certificate (PEM) that makes the HTTP and WebSocket ports use TLS; it is "
             "reloaded when the file changes"},
            {{"http.tlskey"}, {path, o.tls_key}, "Private key (PEM) for --http.tlscert"},
            // geth replaces a timeout of less than a second with its default.
            {{"Node.HTTPTimeouts.ReadTimeout"}, nanoseconds_into(o.http_read_timeout_ms, 1000)},
            {{"Node.HTTPTimeouts.WriteTimeout"}, nanoseconds_into(o.http_write_timeout_ms, 1000)},
            {{"Node.HTTPTimeouts.IdleTimeout"}, nanoseconds_into(o.http_idle_timeout_ms, 1000)},
            {{"http.page"},
             {toggle, o.http_page},
             "Serve the block explorer at / on the HTTP port"},
            {{"http.threads"},
             {number, o.http_threads},
             "Number of threads for each JSON-RPC server"},
            {{"shutdown.delay"},
             {seconds, o.shutdown_delay_s},
             "Seconds to keep serving after SIGTERM while /readyz returns 503, so that load "
             "balancers can drain the node"},
        });
}

void add_websocket_and_ipc(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "JSON-RPC",
        {
            {{"ws"},
             {toggle, o.ws.enabled},
             "Serve JSON-RPC over WebSocket on a separate port; the HTTP port also accepts "
             "WebSocket connections"},
            {{"ws.addr", "wsaddr"},
             {host, o.ws.host},
             "Local address on which the WebSocket server listens"},
            {{"Node.WSHost"}, opens(o.ws)},
            {{"ws.port", "wsport", "Node.WSPort"},
             {port, o.ws.port},
             "TCP port of the WebSocket server"},
            {{"ws.api", "wsapi", "Node.WSModules"},
             {words, o.ws.modules},
             "JSON-RPC namespaces to serve on the WebSocket port"},
            {{"ws.origins", "wsorigins", "Node.WSOrigins"},
             web_names(o.ws.origins, origin_of),
             "Web origins that may open a WebSocket connection (default: pages served from this "
             "machine)"},
            {{"ws.rpcprefix", "Node.WSPathPrefix"},
             path_prefix(o.ws),
             "Accept connections on the WebSocket port only at / and at URL paths that begin with "
             "this prefix (default: at every path)"},
            {{"ipcdisable"}, {toggle, o.ipc_disabled}, "Do not serve JSON-RPC on the IPC socket"},
            {{"ipcpath", "Node.IPCPath"},
             {path, o.ipc_path},
             "Path of the IPC socket; a relative path is inside the data directory"},
        });
}

void add_calls(std::vector<Flag>& out, NodeOptions& o) {
    const auto set_call_timeout = [&o](std::string_view value) {
        return set_seconds_as_ms(o.rpc_call_timeout_ms, value);
    };
    add_group(
        out, "JSON-RPC",
        {
            {{"rpc.evmtimeout"},
             {milliseconds, o.rpc_call_timeout_ms},
             "Time after which eth_call is aborted, such as 5s; 0 for no limit"},
            {{"vm.calltimeout"},
             {seconds, set_call_timeout},
             "The same as --rpc.evmtimeout, in seconds"},
            {{"Eth.EVMCallTimeOut", "Eth.RPCEVMTimeout"}, nanoseconds_into(o.rpc_call_timeout_ms)},
            {{"rpc.allow-unprotected-txs", "Node.AllowUnprotectedTxs"},
             {toggle, o.rpc_allow_unprotected},
             "Accept transactions that are signed without a chain ID (EIP-155)"},
            {{"revertreason"},
             {toggle, o.revert_reasons},
             "Add the field revertReason to the receipts of reverted transactions"},
            {{"rpc.gascap", "Eth.RPCGasCap"},
             {number, o.rpc_gas_cap},
             "Maximum gas for eth_call, eth_estimateGas and other simulated calls; 0 for no limit"},
            {{"rpc.txfeecap", "Eth.RPCTxFeeCap"},
             {ether,
              [&o](std::string_view value) { return set_fee_cap(o.rpc_tx_fee_cap_wei, value); },
              "1"},
             "Maximum fee in ether of a transaction submitted over JSON-RPC; 0 for no limit"},
            {{"rpc.batch-request-limit", "Node.BatchRequestLimit"},
             {number, o.rpc_batch_items_max},
             "Maximum number of calls in a JSON-RPC batch"},
            {{"rpc.batch-response-max-size", "Node.BatchResponseMaxSize"},
             {bytes, o.rpc_batch_bytes_max},
             "Maximum size of the response to a JSON-RPC batch, in bytes"},
            {{"rpc.consistent"},
             {toggle, o.rpc_consistent},
             "Give clients session guarantees, so that the nodes behind a load balancer behave "
             "like a single node; set it on all nodes"},
            {{"rpc.logquerylimit", "Eth.LogQueryLimit"},
             {number, o.rpc_log_terms_max},
             "Maximum number of addresses, and of topics per position, in a log filter; 0 for no "
             "limit"},
            {{"rpc.logblocksmax"},
             {number, o.rpc_log_blocks_max},
             "Maximum number of blocks that one eth_getLogs call may search; 0 for no limit"},
            {{"rpc.logresultsmax"},
             {number, o.rpc_log_results_max},
             "Maximum number of logs that one eth_getLogs call may return; 0 for no limit"},
        });
}

void add_operator_port(std::vector<Flag>& out, OperatorPortOptions& o) {
    const auto known_clients = [](const std::string& clients) {
        return clients == "none" || clients == "browsers" || clients == "remote";
    };
    add_group(
        out, "Authenticated JSON-RPC for operators",
        {
            {{"authrpc"},
             {toggle, o.listener.enabled},
             "Serve JSON-RPC on a separate operator port that requires a token or a client "
             "certificate"},
            {{"authrpc.addr", "Node.AuthAddr"},
             {host, o.listener.host},
             "Local address on which the operator port listens"},
            {{"authrpc.port", "Node.AuthPort"},
             {port, o.listener.port},
             "TCP port for operator requests"},
            {{"authrpc.api"},
             {words, o.listener.modules},
             "JSON-RPC namespaces to serve on the operator port (default: all)"},
            {{"authrpc.vhosts", "Node.AuthVirtualHosts"},
             web_names(o.virtual_hosts, virtual_host_of),
             "Host names that the operator port accepts in the Host header; * allows all"},
            {{"authrpc.jwtsecret", "Node.JWTSecret"},
             {path, o.jwt_secret},
             "File with the secret for HS256 tokens, as 64 hexadecimal digits; created if it is "
             "missing (default: <datadir>/geth/jwtsecret)"},
            {{"authrpc.jwks"},
             {text, o.jwks},
             "File or URL with an identity provider's public keys (JWKS), used to verify RS256 and "
             "ES256 tokens"},
            {{"authrpc.audience"},
             {text, o.audience},
             "Audience (aud claim) that tokens verified with --authrpc.jwks must have"},
            {{"authrpc.issuer"},
             {text, o.issuer},
             "Issuer (iss claim) that tokens verified with --authrpc.jwks must have (default: "
             "any)"},
            {{"authrpc.tlscert"},
             {path, o.tls_certificate},
             "Server certificate (PEM) that enables HTTPS on the operator port"},
            {{"authrpc.tlskey"}, {path, o.tls_key}, "Private key (PEM) for --authrpc.tlscert"},
            {{"authrpc.clientca"},
             {path, o.client_ca},
             "CA certificates (PEM) used to verify the clients of the operator port. Clients then "
             "need no token unless --authrpc.jwtsecret or --authrpc.jwks is also set"},
            {{"rpc.operator-token"},
             {word, o.token_required_from, known_clients,
              "the clients that need the operator token must be given as 'none', 'browsers' or "
              "'remote'"},
             "Which clients of the HTTP and WebSocket ports need the operator token to change the "
             "cluster: none, browsers, or remote (browsers and clients on other machines)"},
        });
}

void add_ledger(std::vector<Flag>& out, NodeOptions& o) {
    const auto one_or_none = [](uint32_t copies) { return copies <= 1; };
    const auto set_lifetime = [&o](std::string_view value) {
        return set_lifetime_ns(o.pool.lifetime_s, value);
    };
    const auto add_cache = [&o](std::string_view value) {
        return add_cache_size(o.cache_mb, value);
    };
    add_group(
        out, "Ledger",
        {
            {{"acknowledge.copies"},
             {number, o.acknowledge_copies, one_or_none, "must be 0 or 1"},
             "Number of other members that must store a transaction before this node returns its "
             "hash. With 1, the transaction survives the loss of any one machine; with 0, it is "
             "only on this node's disk"},
            {{"miner.gaslimit", "Eth.MinerGasCeil", "Eth.Miner.GasCeil"},
             {number, o.gas_limit_ceiling},
             "Block gas limit towards which the leader adjusts new blocks; on a GoQuorum chain, "
             "the upper bound of that limit"},
            {{"miner.gastarget", "targetgaslimit", "Eth.MinerGasFloor", "Eth.Miner.GasFloor"},
             {number, o.gas_limit_floor},
             "Lower bound of the block gas limit on a GoQuorum chain; on other chains, the target "
             "if --miner.gaslimit is not set"},
            {{"history"},
             {number, o.history_blocks},
             "Number of recent blocks whose state is kept; 0 keeps the state of every block"},
            {{"cache"},
             {megabytes, o.cache_mb},
             "Total size of the state and database caches in megabytes; 0 uses the built-in sizes"},
            {{"Eth.DatabaseCache", "Eth.TrieCleanCache", "Eth.TrieDirtyCache", "Eth.SnapshotCache"},
             {number, add_cache}},
            {{"txpool.pricebump", "Eth.TxPool.PriceBump"},
             {number, o.pool.price_bump_percent},
             "Percentage by which a replacement transaction must raise the gas price"},
            {{"txpool.accountslots", "Eth.TxPool.AccountSlots"},
             {number, o.pool.account_slots},
             "Maximum number of executable transactions per account in the pool; values below the "
             "default have no effect"},
            {{"txpool.globalslots", "Eth.TxPool.GlobalSlots"},
             {number, o.pool.global_slots},
             "Pool capacity for executable transactions from all accounts"},
            {{"txpool.accountqueue", "Eth.TxPool.AccountQueue"},
             {number, o.pool.account_queue},
             "Maximum number of transactions per account that wait in the pool for a missing "
             "nonce"},
            {{"txpool.globalqueue", "Eth.TxPool.GlobalQueue"},
             {number, o.pool.global_queue},
             "Maximum number of transactions from all accounts that wait in the pool for a missing "
             "nonce"},
            {{"Eth.TxPool.Lifetime"}, {number, set_lifetime}},
            {{"txpool.lifetime"},
             {seconds, o.pool.lifetime_s},
             "How long the pool keeps a transaction that waits for a missing nonce, in seconds or "
             "as a duration such as 3h"},
        });
}

void add_node_attestation(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "Tamper-evident history",
        {
            {{"attest.domain"},
             {text, o.attest_domain},
             "Domain name in the origin of the checkpoints that this node cosigns; it must be "
             "the same on all nodes (default: that of --attest.policy, or otento.invalid)"},
            {{"attest.policy"},
             {path, o.attest_policy},
             "Policy file. This node accepts a state from another node only if enough of the "
             "policy's members have cosigned that state's block"},
        });
}

void add_logging(std::vector<Flag>& out, CommandLine& line) {
    NodeOptions& o = line.options;
    const auto set_metrics = [&line](std::string_view value) {
        bool wanted = true;
        Wrong wrong = cli::assign(wanted, value);
        if (!wanted) {
            line.notices.emplace_back(
                "--metrics: cannot be disabled; /metrics is always served on the HTTP port");
        }
        return wrong;
    };
    add_group(out, "Logging and metrics",
              {
                  {{"verbosity"},
                   {number, o.verbosity},
                   "Log level: 0 or 1 errors, 2 warnings, 3 info, 4 debug, 5 trace"},
                  {{"log.file"}, {path, o.log_file}, "File that receives a copy of the log"},
                  {{"metrics"},
                   {toggle, set_metrics, "true"},
                   "Serve Prometheus metrics at /metrics on the HTTP port; always enabled"},
              });
}

}  // namespace

void add_node_flags(std::vector<Flag>& out, CommandLine& line) {
    add_files(out, line);
    add_network(out, line.options);
    add_order(out, line.options);
    add_raft(out, line);
    add_rpc(out, line.options);
    add_websocket_and_ipc(out, line.options);
    add_calls(out, line.options);
    add_operator_port(out, line.options.auth);
    add_ledger(out, line.options);
    add_node_attestation(out, line.options);
    add_logging(out, line);
}

}  // namespace otento::config
