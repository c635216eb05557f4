// What the node itself can be told.
#include <common/text/text_file.hpp>
#include <ledger/config/flags.hpp>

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

// --- Rules of single flags

/// A secret, or the file that has it in its first line.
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

/// `[Node.P2P] ListenAddr`, the only place for a host and its port together.
Wrong set_listen_address(NodeOptions& options, std::string_view value) {
    const size_t colon = value.rfind(':');
    if (colon == std::string_view::npos) {
        return "must be HOST:PORT or :PORT";
    }
    if (colon > 0) {
        options.listen_host = value.substr(0, colon);
    }
    return cli::assign(options.p2p_port, value.substr(colon + 1));
}

/// geth's file has no switch for a listener: naming a host opens it.
cli::Value opens(ListenerOptions& listener) {
    return {host, [&listener](std::string_view value) {
                listener.enabled = !value.empty();
                return cli::assign(listener.host, value);
            }};
}

/// geth's file counts nanoseconds.
Wrong set_lifetime_ns(uint64_t& seconds, std::string_view value) {
    Wrong wrong = cli::assign(seconds, value);
    seconds /= 1'000'000'000;
    return wrong;
}

Wrong set_fee_cap(uint256& out, std::string_view value) {
    const auto wei = cli::parse_ether(value);
    out = wei.value_or(out);
    return wei ? std::nullopt : Wrong("must be an amount of ether, such as 1 or 0.5");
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
            {{"datadir", "Node.DataDir"}, {path, o.datadir}, "Folder of chain, keys and logs"},
            {{"genesis"}, {path, o.genesis}, "Genesis file, used if there is no chain yet"},
            {.names = {"config"},
             .value = {path, read_settings},
             .help = "TOML file; flags win over it",
             .is_file = true},
            {{"nodekey"}, {path, o.node_key_file}, "File with the node key in hex"},
            {.names = {"nodekeyhex"},
             .value = {word, o.node_key_hex},
             .help = "The node key itself, in hex",
             .secret = true},
            {{"identity", "Node.UserIdent"}, {text, o.identity}, "Part of web3_clientVersion"},
            {{"keystore", "Node.KeyStoreDir"},
             {path, o.keystore},
             "Folder of key files (default: <datadir>/keystore)"},
            {{"unlock"}, {accounts, o.unlock}, "Accounts that sign without their passwords"},
            {{"password"}, {path, o.password_file}, "File with the passwords of --unlock"},
            {{"allow-insecure-unlock", "Node.InsecureUnlockAllowed"},
             {toggle, o.allow_insecure_unlock},
             "Unlocked accounts sign over HTTP, too"},
            {{"lightkdf"}, {toggle, o.light_kdf}, "Key files that open with less work"},
        });
}

void add_network(std::vector<Flag>& out, NodeOptions& o) {
    const auto private_id = [](const std::optional<uint64_t>& id) { return id != 1; };
    add_group(
        out, "Network and members",
        {
            {{"networkid", "Eth.NetworkId"},
             {number, o.network_id, private_id, "Cannot have chain id or network id as 1."},
             "Network id; nodes of different ids do not talk (default: the chain id)"},
            {{"port"}, {port, o.p2p_port}, "Peer port"},
            {{"Node.P2P.ListenAddr"},
             {text, [&o](std::string_view value) { return set_listen_address(o, value); }}},
            {{"listen.addr"}, {host, o.listen_host}, "Address of the peer and raft ports"},
            {{"advertise"}, {host, o.advertise_host}, "Host by which others reach this node"},
            {{"join"},
             each(text, o.join),  // Paths may be among them: the case of letters counts.
             "Nodes of the cluster: HOST:PORT (p2p), an enode, dns:NAME, srv:NAME or file:PATH; "
             "may "
             "be repeated"},
            {{"bootstrap-expect"},
             {number, o.bootstrap_expect},
             "Where there is no ledger yet, found one as soon as so many nodes are there"},
            {.names = {"join-token"},
             .value = {text,
                       [&o](std::string_view value) { return set_secret(o.join_token, value); }},
             .help = "Joins without an operator, if allowed; file:PATH keeps it out of the command "
                     "line",
             .secret = true},
            {.names = {"accept-join-token"},
             .value = {text,
                       [&o](std::string_view value) {
                           return set_secret(o.accept_join_token, value);
                       }},
             .help = "Adds whoever joins with this token as a peer (default: nobody)",
             .secret = true},
            {{"archive"},
             {path, o.archive},
             "Place of the ledger's archive: no second ledger is founded while it has one, and a "
             "log in etcd keeps the blocks that it lacks"},
            {{"archive.endpoint"},
             {text, o.archive_endpoint},
             "Server of an object store that is not Amazon's"},
            {{"archive.region"}, {word, o.archive_region}, "Region of the archive's bucket"},
            {{"leave-on-terminate"},
             {toggle, o.leave_on_terminate},
             "Told to end (SIGTERM), leave the cluster for good, once another node can take the "
             "place: for nodes whose disks go with them"},
            {{"autopilot.forget-after"},
             {milliseconds, o.forget_after_ms},
             "Silence after which a member counts as dead, as 2h (default: none does)"},
            {{"permissioned", "Node.EnableNodePermission", "Eth.EnableNodePermission",
              "Node.P2P.EnableNodePermission"},
             {toggle, o.permissioned},
             "Only nodes of permissioned-nodes.json may connect"},
            {{"removed.refuse"},
             {toggle, o.removed_refuses},
             "Answer no reads once this node was removed"},
        });
}

void add_order(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "Blocks ordered by etcd",
        {
            {{"order"},
             {text, o.order},
             "etcd://HOST:PORT,…/PREFIX, or etcds:// with TLS, instead of the built-in Raft"},
            {{"order.cacert"}, {path, o.order_authorities}, "Whom its servers are proven by"},
            {{"order.cert"}, {path, o.order_certificate}, "Certificate that we show it"},
            {{"order.key"}, {path, o.order_key}, "Its key"},
            {.names = {"order.user"},
             .value = {text,
                       [&o](std::string_view value) { return set_secret(o.order_user, value); }},
             .help = "NAME:PASSWORD at etcd; file:PATH keeps it out of the command line",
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
             {toggle, o.raft, std::identity{}, "must be true: Raft is the only consensus there is"},
             "Raft consensus"},
            {{"raftport"}, {port, o.raft_port}, "Raft port"},
            {{"raftblocktime"},
             {milliseconds, o.block_time_ms},
             "Least time between blocks, on the average"},
            {{"confirmations"},
             {number, o.confirmations},
             "Blocks that a client can wait for behind its transaction: where no other transaction "
             "comes they are empty; 0: never an empty one"},
            {{"raftjoinexisting"},
             {number, o.join_existing},
             "Raft id given by the cluster to join, 0 for none; --join says where it is"},
            {{"raftelectionmin"},
             {milliseconds, times.election_min_ms},
             "Election timeout from (default: 150, or half of the other)"},
            {{"raftelectionmax"},
             {milliseconds, times.election_max_ms},
             "Election timeout to (default: 300, or twice the other)"},
            {{"raftheartbeat"},
             {milliseconds, times.heartbeat_ms},
             "Heartbeat (default: 50, or a third of the shortest election timeout)"},
            {{"raftlogdir", "Node.RaftLogDir"},
             {path, o.raft_log_dir},
             "Folder of the raft log (default: <datadir>)"},
            {{"raftlogkeep"},
             {number, o.log_entries_kept, std::identity{}, "must be 1 or more"},
             "Log entries kept for members that were away"},
            {{"members.gone"},
             each(words, o.members_gone),
             "Raft ids of members that will never come back, where the start waits for all"},
            {{"skipblock"},
             each(words, o.skipped_blocks),
             "Hashes of committed blocks to skip because no member can execute them"},
            {{"statesync.mbps"},
             {megabytes, o.state_mb_per_second},
             "Megabytes a second given to members that fetch the state"},
            {{"statesync.blocks"},
             {megabytes, o.state_block_mb},
             "Megabytes of newest blocks to fetch before taking part; older ones follow"},
            {{"emitcheckpoints"},
             {toggle, o.emit_checkpoints},
             "QUORUM-CHECKPOINT lines for harnesses"},
        });
}

void add_rpc(std::vector<Flag>& out, NodeOptions& o) {
    add_group(
        out, "JSON-RPC",
        {
            {{"http", "rpc"}, {toggle, o.http.enabled}, "JSON-RPC over HTTP"},
            {{"http.addr", "rpcaddr"}, {host, o.http.host}, "Its address"},
            {{"Node.HTTPHost"}, opens(o.http)},
            {{"http.port", "rpcport", "Node.HTTPPort"}, {port, o.http.port}, "Its port"},
            {{"http.api", "rpcapi", "Node.HTTPModules"}, {words, o.http.modules}, "Its modules"},
            {{"http.corsdomain", "rpccorsdomain", "Node.HTTPCors"},
             {words, o.http.origins},
             "Allowed origins"},
            {{"http.vhosts", "rpcvhosts", "Node.HTTPVirtualHosts"},
             {words, o.http_virtual_hosts},
             "Allowed hosts"},
            {{"http.seconds"},
             {toggle, o.http_seconds},
             "Block times in seconds, on chains of GoQuorum as well: ethers.js needs it"},
            {{"http.page"}, {toggle, o.http_page}, "A web page of the node for browsers, at /"},
            {{"http.threads"}, {number, o.http_threads}, "Server threads"},
            {{"shutdown.delay"},
             {seconds, o.shutdown_delay_s},
             "Time to serve on after SIGTERM, /readyz saying 503, for balancers to see it"},
            {{"ws"},
             {toggle, o.ws.enabled},
             "WebSocket at a port of its own; the port of --http takes them, too"},
            {{"ws.addr", "wsaddr"}, {host, o.ws.host}, "Its address"},
            {{"Node.WSHost"}, opens(o.ws)},
            {{"ws.port", "wsport", "Node.WSPort"}, {port, o.ws.port}, "Its port"},
            {{"ws.api", "wsapi", "Node.WSModules"}, {words, o.ws.modules}, "Its modules"},
            {{"ws.origins", "wsorigins", "Node.WSOrigins"},
             {words, o.ws.origins},
             "Pages that may connect; none given: those of this machine"},
            {{"ipcdisable"}, {toggle, o.ipc_disabled}, "No local socket"},
            {{"ipcpath", "Node.IPCPath"}, {path, o.ipc_path}, "Local socket, within the datadir"},
            {{"rpc.gascap", "Eth.RPCGasCap"}, {number, o.rpc_gas_cap}, "Most gas of eth_call"},
            {{"rpc.txfeecap", "Eth.RPCTxFeeCap"},
             {ether,
              [&o](std::string_view value) { return set_fee_cap(o.rpc_tx_fee_cap_wei, value); },
              "1"},
             "Most ether a transaction may cost; 0: any"},
            {{"rpc.batch-request-limit"}, {number, o.rpc_batch_items_max}, "Calls in a batch"},
            {{"rpc.batch-response-max-size"},
             {bytes, o.rpc_batch_bytes_max},
             "Bytes of its answer"},
            {{"rpc.logblocksmax"},
             {number, o.rpc_log_blocks_max},
             "Block range of eth_getLogs; 0: any"},
            {{"rpc.logresultsmax"}, {number, o.rpc_log_results_max}, "Logs it may return; 0: any"},
        });
}

void add_operator_port(std::vector<Flag>& out, OperatorPortOptions& o) {
    const auto known_clients = [](const std::string& clients) {
        return clients == "none" || clients == "browsers" || clients == "remote";
    };
    add_group(
        out, "JSON-RPC for operators",
        {
            {{"authrpc"},
             {toggle, o.listener.enabled},
             "Every module at a port of its own, for who brings a token or a certificate"},
            {{"authrpc.addr", "Node.AuthAddr"}, {host, o.listener.host}, "Its address"},
            {{"authrpc.port", "Node.AuthPort"}, {port, o.listener.port}, "Its port"},
            {{"authrpc.api"}, {words, o.listener.modules}, "Its modules (default: all)"},
            {{"authrpc.vhosts", "Node.AuthVirtualHosts"},
             {words, o.virtual_hosts},
             "Allowed hosts"},
            {{"authrpc.jwtsecret", "Node.JWTSecret"},
             {path, o.jwt_secret},
             "File with the secret of HS256 tokens, 64 hexadecimal digits; made if there is none "
             "(default: <datadir>/geth/jwtsecret)"},
            {{"authrpc.jwks"},
             {text, o.jwks},
             "File or URL with the keys of a provider, for RS256 and ES256 tokens"},
            {{"authrpc.audience"}, {text, o.audience}, "What its tokens have to be made for"},
            {{"authrpc.issuer"}, {text, o.issuer}, "Who has to have issued them (default: any)"},
            {{"authrpc.tlscert"}, {path, o.tls_certificate}, "Certificate for HTTPS, PEM"},
            {{"authrpc.tlskey"}, {path, o.tls_key}, "Its key"},
            {{"authrpc.clientca"},
             {path, o.client_ca},
             "Authorities whose client certificates may connect; then a token is not needed, "
             "unless a flag above names one"},
            {{"rpc.operator-token"},
             {word, o.token_required_from, known_clients, "must be none, browsers or remote"},
             "Clients of --http and --ws that need such a token to change the cluster: none, "
             "browsers, or remote (browsers and other machines)"},
        });
}

void add_ledger(std::vector<Flag>& out, NodeOptions& o) {
    const auto one_or_none = [](uint32_t copies) { return copies <= 1; };
    const auto set_lifetime = [&o](std::string_view value) {
        return set_lifetime_ns(o.pool.lifetime_s, value);
    };
    add_group(
        out, "Ledger",
        {
            {{"acknowledge.copies"},
             {number, o.acknowledge_copies, one_or_none, "must be 0 or 1"},
             "1: a hash waits until another member has the transaction written, too, and "
             "outlives the loss of any one machine; 0: this node's disk is enough"},
            {{"miner.gaslimit", "Eth.MinerGasCeil", "Eth.Miner.GasCeil"},
             {number, o.gas_limit_ceiling},
             "Block gas limit, ceiling"},
            {{"miner.gastarget", "targetgaslimit", "Eth.MinerGasFloor", "Eth.Miner.GasFloor"},
             {number, o.gas_limit_floor},
             "Block gas limit, floor"},
            {{"history"}, {number, o.history_blocks}, "Blocks whose state is kept; 0: all"},
            {{"cache"}, {megabytes, o.cache_mb}, "Megabytes for the state cache; 0: our choice"},
            {{"txpool.accountslots", "Eth.TxPool.AccountSlots"},
             {number, o.pool.account_slots},
             "Executable per account; smaller values change nothing"},
            {{"txpool.globalslots", "Eth.TxPool.GlobalSlots"},
             {number, o.pool.global_slots},
             "Executable in all"},
            {{"txpool.accountqueue", "Eth.TxPool.AccountQueue"},
             {number, o.pool.account_queue},
             "Queued behind a nonce gap per account"},
            {{"txpool.globalqueue", "Eth.TxPool.GlobalQueue"},
             {number, o.pool.global_queue},
             "Queued in all"},
            {{"Eth.TxPool.Lifetime"}, {number, set_lifetime}},
            {{"txpool.lifetime"},
             {seconds, o.pool.lifetime_s},
             "Time a queued transaction is kept, in seconds or as 3h0m0s"},
        });
}

void add_observation(std::vector<Flag>& out, CommandLine& line) {
    NodeOptions& o = line.options;
    const auto set_metrics = [&line](std::string_view value) {
        bool wanted = true;
        Wrong wrong = cli::assign(wanted, value);
        if (!wanted) {
            line.notices.emplace_back("--metrics: /metrics is served wherever --http is");
        }
        return wrong;
    };
    add_group(out, "Log and metrics",
              {
                  {{"verbosity"}, {number, o.verbosity}, "0 silent to 5 detail"},
                  {{"log.file"}, {path, o.log_file}, "Log to this file as well"},
                  {{"metrics"},
                   {toggle, set_metrics, "true"},
                   "Prometheus metrics at /metrics of the HTTP port"},
              });
}

}  // namespace

void add_node_flags(std::vector<Flag>& out, CommandLine& line) {
    add_files(out, line);
    add_network(out, line.options);
    add_order(out, line.options);
    add_raft(out, line);
    add_rpc(out, line.options);
    add_operator_port(out, line.options.auth);
    add_ledger(out, line.options);
    add_observation(out, line);
}

}  // namespace otento::config
