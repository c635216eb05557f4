#include <server/backend/rpc_listeners.hpp>

#include <common/base/logger.hpp>
#include <ledger/keystore/plain_keys.hpp>
#include <server/backend/http_modules.hpp>
#include <server/backend/open_files.hpp>
#include <server/datadir/datadir.hpp>
#include <server/rpc/dispatch/freshness.hpp>
#include <server/rpc/dispatch/url.hpp>
#include <server/rpc/simulation/revert_reasons.hpp>

#include <fmt/core.h>

#include <unistd.h>

#include <array>

namespace otento::backend {

namespace {

constexpr uint32_t HTTP_GRACE_MS = 2000;
constexpr uint32_t IPC_GRACE_MS = 1000;

bool same_port(const config::ListenerOptions& a, const config::ListenerOptions& b) {
    return a.enabled && b.enabled && a.host == b.host && a.port == b.port && a.port != 0;
}

/// Returns the origins that may open a WebSocket. As in geth, the default is this machine.
std::vector<std::string> origins_or_own(const std::vector<std::string>& listed) {
    if (!listed.empty()) {
        return listed;
    }
    std::vector<std::string> out = {"localhost"};
    std::array<char, 256> name{};
    if (::gethostname(name.data(), name.size() - 1) == 0) {
        out.emplace_back(name.data());
    }
    return out;
}

/// @param own_state  True for the local socket. No balancer stands before it, and an operator needs
///                   it most while the cluster has no leader.
net::MessageHandler message_handler(rpc::Dispatcher& dispatcher, bool own_state = false) {
    return [&dispatcher, own_state](const std::shared_ptr<net::MessagePeer>& peer,
                                    std::string message, net::MessageRespond respond) {
        rpc::Caller caller(peer);
        // The handshake has rejected an invalid unit.
        caller.time_unit =
            rpc::time_unit_of(caller.credentials.target).value_or(rpc::TimeUnit::node_default);
        caller.accepts_stale = own_state || rpc::accepts_stale(caller.credentials.target);
        dispatcher.handle(std::move(message), std::move(respond), std::move(caller));
    };
}

/// Returns all methods. With --revertreason, reading a receipt may execute its block again, so
/// those methods must not run on a connection's thread.
std::vector<rpc::Method> served_methods(const config::NodeOptions& options) {
    std::vector<rpc::Method> out = rpc::all_methods();
    for (rpc::Method& method : out) {
        if (method.name == "eth_getTransactionReceipt" || method.name == "eth_getBlockReceipts") {
            method.slow = method.slow || options.revert_reasons;
        }
    }
    return out;
}

}  // namespace

rpc::Options RpcListeners::rpc_options(std::vector<std::string> modules) {
    rpc::Options out;
    out.modules = std::move(modules);
    out.gas_cap = options_.rpc_gas_cap;
    out.batch_items_max = options_.rpc_batch_items_max;
    out.batch_bytes_max = options_.rpc_batch_bytes_max;
    out.log_blocks_max = options_.rpc_log_blocks_max;
    out.log_results_max = options_.rpc_log_results_max;
    out.log_terms_max = options_.rpc_log_terms_max == 0 ? SIZE_MAX : options_.rpc_log_terms_max;
    out.request_timeout_ms = options_.http_write_timeout_ms;
    out.call_timeout_ms = options_.rpc_call_timeout_ms;
    out.allow_unprotected = options_.rpc_allow_unprotected;
    out.revert_reasons = revert_reasons_;
    out.permission_keys = permission_keys_;
    out.tx_fee_cap_wei = options_.rpc_tx_fee_cap_wei;
    out.executor = [this](std::function<void()> task) {
        // If the queue is full, run the task here, which slows down the requesting client.
        auto shared = std::make_shared<std::function<void()>>(std::move(task));
        if (!parts_.slow_calls.run([shared] { (*shared)(); })) {
            (*shared)();
        }
    };
    return out;
}

std::unique_ptr<rpc::Dispatcher> RpcListeners::make_dispatcher(
    const config::ListenerOptions& listener, std::string_view flag) {
    // The operator port serves all modules by default.
    ModuleChoice modules = listener.modules.empty() && &listener == &options_.auth.listener
                               ? ModuleChoice{.served = rpc::all_modules(), .notice = {}}
                               : choose_modules(listener.modules, rpc::all_modules());
    if (!modules.notice.empty()) {
        logger::warn("start", "  {}: {}", flag, modules.notice);
    }
    rpc::Options served = rpc_options(std::move(modules.served));
    // As in geth, unauthenticated ports sign with unlocked accounts only if a flag allows it.
    served.unlocked_accounts =
        options_.allow_insecure_unlock || &listener == &options_.auth.listener;
    if (&listener != &options_.auth.listener) {  // That port authenticates every request.
        served.operator_guard = operator_guard(options_.auth, access_);
        if (!served.operator_guard.verify) {
            served.permission_keys.clear();  // Any client could change permissions with them.
        }
    }
    served.refusal = parts_.rejection;
    return std::make_unique<rpc::Dispatcher>(parts_.backend, parts_.clock, parts_.interests,
                                             std::move(served), served_methods(options_));
}

/// Returns the gateway's handler, wrapped so that POST requests get 503 while calls are rejected.
net::HttpHandler RpcListeners::http_handler(rpc::HttpGateway& gateway) {
    if (!parts_.rejection) {
        return gateway.handler();
    }
    return [this, serve = gateway.handler()](net::HttpRequest request, net::HttpRespond respond) {
        const std::string reason = parts_.rejection();
        if (reason.empty() || request.method != "POST") {
            serve(std::move(request), std::move(respond));
            return;
        }
        respond({.status = 503, .body = reason + "\n"});
    };
}

/// Starts the JSON-RPC server on one TCP port.
/// @param messages  The port whose modules and origins apply to WebSocket connections on `port`.
Result<void, std::string> RpcListeners::open_port(Port& port, const Port& messages) {
    const config::ListenerOptions& wanted = port.wanted;
    port.gateway = std::make_unique<rpc::HttpGateway>(*port.dispatcher, parts_.backend,
                                                      &port == &http_ && options_.http_page,
                                                      wanted.path_prefix);
    net::HttpOptions served;
    served.host = wanted.host;
    served.port = wanted.port;
    served.threads = options_.http_threads;
    const size_t ports = size_t{options_.http.enabled} + size_t{options_.ws.enabled} +
                         size_t{options_.auth.listener.enabled};
    served.connections_max = connections_max(ports * served.connections_max) / ports;
    served.virtual_hosts = options_.http_virtual_hosts;
    served.tls_terminator = client_tls_;
    served.read_timeout_ms = options_.http_read_timeout_ms;
    served.write_timeout_ms = options_.http_write_timeout_ms;
    served.idle_timeout_ms = options_.http_idle_timeout_ms;
    served.websocket_rejection = [&prefix = options_.ws.path_prefix,
                                  applies = &messages == &ws_](std::string_view target) {
        return rpc::websocket_rejection(target, applies ? std::string_view(prefix) : "");
    };
    if (&port == &auth_) {
        served.virtual_hosts = options_.auth.virtual_hosts;
        served.tls_terminator = access_.tls;
        if (access_.authorizer) {
            served.refusal = [this](std::string_view authorization) {
                return access_.authorizer->rejection(authorization);
            };
        }
    }
    served.open_paths = rpc::probe_paths();
    served.cors_origins = wanted.origins;
    served.websocket_origins = origins_or_own(messages.wanted.origins);
    auto started = net::HttpServer::start(std::move(served), http_handler(*port.gateway),
                                          message_handler(*messages.dispatcher));
    if (!started) {
        const std::string_view flag = &port == &auth_ ? "authrpc" : &port == &ws_ ? "ws" : "http";
        return Err(
            fmt::format("cannot serve JSON-RPC on {} port {}: {}; choose another address with "
                        "--{}.addr or another port with --{}.port",
                        wanted.host, wanted.port, to_string(started.error()), flag, flag));
    }
    port.server = *std::move(started);
    if (&port == &auth_) {
        logger::info(
            "start",
            "  JSON-RPC for operators: {}://{}:{} serves all modules; clients must present {}",
            access_.tls ? "https" : "http", wanted.host, port.server->port(), access_.summary);
    } else {
        logger::info(
            "start",
            "8 rpc: listening on {}{}://{}:{}{}; the node reports ready when it is in sync",
            &port == &ws_ ? "ws" : "http", client_tls_ ? "s" : "", wanted.host, port.server->port(),
            wanted.path_prefix);
    }
    return {};
}

Result<void, std::string> RpcListeners::load_keys() {
    if (options_.tls_certificate.empty() != options_.tls_key.empty()) {
        return Err(std::string("--http.tlscert and --http.tlskey must be given together"));
    }
    if (!options_.tls_certificate.empty()) {
        auto opened = net::TlsTerminator::open(
            {.certificate = options_.tls_certificate, .key = options_.tls_key});
        if (!opened) {
            return Err(fmt::format("{}; check --http.tlscert and --http.tlskey", opened.error()));
        }
        client_tls_ = *std::move(opened);
    }
    if (!options_.permission_keys_file.empty()) {
        const auto file = config::read_json_file(options_.permission_keys_file);
        if (!file) {
            return Err("--permissioned.keys: " + file.error().message);
        }
        auto keys = keystore::read_plain_keys(file->root());
        if (!keys) {
            return Err("--permissioned.keys: " + keys.error().message);
        }
        permission_keys_ = *std::move(keys);
    }
    return {};
}

Result<void, std::string> RpcListeners::open_ports() {
    if (options_.http.enabled) {
        http_.dispatcher = make_dispatcher(options_.http, "--http.api");
    }
    if (options_.ws.enabled) {
        ws_.dispatcher = make_dispatcher(options_.ws, "--ws.api");
    }
    const bool shared = same_port(options_.http, options_.ws);
    if (options_.http.enabled) {
        TRY_VOID(open_port(http_, shared ? ws_ : http_));
    }
    if (options_.ws.enabled && !shared) {
        TRY_VOID(open_port(ws_, ws_));
    }
    if (!options_.http.enabled && !options_.ws.enabled) {
        logger::info("start", "8 rpc: off; start with --http to serve JSON-RPC");
    }
    if (!options_.auth.listener.enabled) {
        return {};
    }
    auth_.dispatcher = make_dispatcher(options_.auth.listener, "--authrpc.api");
    return open_port(auth_, auth_);
}

Result<void, std::string> RpcListeners::open_ipc() {
    if (options_.ipc_disabled || options_.ipc_path.empty()) {
        return {};
    }
    net::IpcOptions ipc_options;
    ipc_options.path = datadir::ipc_path(options_);
    rpc::Options served = rpc_options(rpc::all_modules());
    served.unlocked_accounts = true;  // A user who can open the socket can read the key files.
    ipc_dispatcher_ =
        std::make_unique<rpc::Dispatcher>(parts_.backend, parts_.clock, parts_.interests,
                                          std::move(served), served_methods(options_));
    auto started = net::IpcServer::start(ipc_options, message_handler(*ipc_dispatcher_, true));
    if (!started && started.error() == net::IpcError::path_too_long) {
        // Long data directory paths are common, and must not prevent the node from starting.
        logger::warn("start", "  ipc: disabled ({}: {}); choose a shorter path with --ipcpath",
                     to_string(started.error()), ipc_options.path);
        return {};
    }
    if (!started) {
        return Err(fmt::format("cannot serve JSON-RPC at {}: {}", ipc_options.path,
                               to_string(started.error())));
    }
    ipc_ = *std::move(started);
    logger::info("start", "  ipc: {} serves all RPC modules; open a console with otento attach",
                 ipc_options.path);
    return {};
}

Result<void, datadir::StartError> RpcListeners::start(const std::string& jwt_secret_path) {
    if (options_.auth.listener.enabled || options_.auth.token_required_from != "none") {
        TRY(access_,
            datadir::with_code(datadir::INVALID_CONFIGURATION,
                               open_operator_access(options_.auth, jwt_secret_path, parts_.clock)));
    }
    TRY_VOID(datadir::with_code(datadir::INVALID_CONFIGURATION, load_keys()));
    if (options_.revert_reasons) {
        revert_reasons_ = std::make_shared<rpc::RevertReasons>();
    }
    TRY_VOID(datadir::with_code(datadir::PORT_UNAVAILABLE, open_ports()));
    return datadir::with_code(datadir::PORT_UNAVAILABLE, open_ipc());
}

void RpcListeners::stop() {
    for (Port* port : {&http_, &ws_, &auth_}) {
        if (port->server) {
            port->server->stop(HTTP_GRACE_MS);
            port->server.reset();
        }
    }
    if (ipc_) {
        ipc_->stop(IPC_GRACE_MS);
        ipc_.reset();
    }
}

}  // namespace otento::backend
