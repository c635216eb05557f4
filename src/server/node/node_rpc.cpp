// JSON-RPC's doors: the ports for HTTP and WebSocket, and the local socket.
#include <common/base/logger.hpp>
#include <server/backend/http_modules.hpp>
#include <server/backend/open_files.hpp>
#include <server/node/node_parts.hpp>

#include <unistd.h>

#include <array>

namespace otento::node {
namespace {

constexpr uint32_t HTTP_GRACE_MS = 2000;
constexpr uint32_t IPC_GRACE_MS = 1000;

bool same_port(const config::ListenerOptions& a, const config::ListenerOptions& b) {
    return a.enabled && b.enabled && a.host == b.host && a.port == b.port && a.port != 0;
}

/// Of pages that may open a WebSocket. As geth has it: where none is listed, those of this machine.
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

net::MessageHandler message_handler(rpc::Dispatcher& dispatcher) {
    return [&dispatcher](const std::shared_ptr<net::MessagePeer>& peer, std::string message,
                         net::MessageRespond respond) {
        dispatcher.handle(std::move(message), std::move(respond), peer);
    };
}

}  // namespace

rpc::Options Node::Parts::rpc_options(std::vector<std::string> modules) {
    rpc::Options out;
    out.modules = std::move(modules);
    out.gas_cap = options.rpc_gas_cap;
    out.batch_items_max = options.rpc_batch_items_max;
    out.batch_bytes_max = options.rpc_batch_bytes_max;
    out.log_blocks_max = options.rpc_log_blocks_max;
    out.log_results_max = options.rpc_log_results_max;
    // Where gas is free, no price is too high.
    out.tx_fee_cap_wei = genesis.config.free_gas ? uint256{} : options.rpc_tx_fee_cap_wei;
    out.executor = [this](std::function<void()> task) {
        // Full: the thread of the answer does it, which slows down whoever asks too much.
        auto shared = std::make_shared<std::function<void()>>(std::move(task));
        if (!slow_rpc.run([shared] { (*shared)(); })) {
            (*shared)();
        }
    };
    return out;
}

std::unique_ptr<rpc::Dispatcher> Node::Parts::make_dispatcher(
    const config::ListenerOptions& listener, std::string_view flag) {
    // The operators' port names none, and has all.
    ModuleChoice modules = listener.modules.empty() && &listener == &options.auth.listener
                               ? ModuleChoice{.served = rpc::all_modules(), .notice = {}}
                               : choose_modules(listener.modules, rpc::all_modules());
    if (!modules.notice.empty()) {
        logger::warn("start", "  {}: {}", flag, modules.notice);
    }
    rpc::Options served = rpc_options(std::move(modules.served));
    // geth calls it insecure where anybody may ask.
    served.unlocked_accounts = options.allow_insecure_unlock || &listener == &options.auth.listener;
    if (&listener != &options.auth.listener) {  // That port authenticates every request.
        served.operator_guard = operator_guard(options.auth, access);
    }
    if (!joining) {
        served.refusal = [this] { return silence_reason(); };
    }
    return std::make_unique<rpc::Dispatcher>(*shown, clock, *interests, std::move(served));
}

/// A node that is to be silent answers probes only.
net::HttpHandler Node::Parts::http_handler(rpc::HttpGateway& gateway) {
    if (joining) {
        return gateway.handler();
    }
    return [this, serve = gateway.handler()](net::HttpRequest request, net::HttpRespond respond) {
        const std::string reason = silence_reason();
        if (reason.empty() || request.method != "POST") {
            serve(std::move(request), std::move(respond));
            return;
        }
        respond({.status = 503, .body = reason + "\n"});
    };
}

/// @param messages  Whose modules and origins count for the WebSockets of this port.
Result<void, std::string> Node::Parts::open_port(RpcPort& port, const RpcPort& messages) {
    const config::ListenerOptions& wanted = port.wanted;
    port.gateway = std::make_unique<rpc::HttpGateway>(*port.dispatcher, *shown,
                                                      &port == &http && options.http_page);
    net::HttpOptions served;
    served.host = wanted.host;
    served.port = wanted.port;
    served.threads = options.http_threads;
    const size_t ports = size_t{options.http.enabled} + size_t{options.ws.enabled} +
                         size_t{options.auth.listener.enabled};
    served.connections_max = connections_max(ports * served.connections_max) / ports;
    served.virtual_hosts = options.http_virtual_hosts;
    if (&port == &auth) {
        served.virtual_hosts = options.auth.virtual_hosts;
        served.door = access.tls;
        if (access.authorizer) {
            served.refusal = [this](std::string_view authorization) {
                return access.authorizer->refusal(authorization);
            };
        }
    }
    served.open_paths = rpc::probe_paths();
    served.cors_origins = wanted.origins;
    served.websocket_origins = origins_or_own(messages.wanted.origins);
    auto started = net::HttpServer::start(std::move(served), http_handler(*port.gateway),
                                          message_handler(*messages.dispatcher));
    if (!started) {
        const std::string_view flag = &port == &auth ? "authrpc" : &port == &ws ? "ws" : "http";
        return Err(
            fmt::format("cannot serve JSON-RPC on {} port {}: {}; --{}.addr and --{}.port "
                        "take others",
                        wanted.host, wanted.port, to_string(started.error()), flag, flag));
    }
    port.server = *std::move(started);
    if (&port == &auth) {
        logger::info("start", "  for operators: {}://{}:{}, all modules; bring {}",
                     access.tls ? "https" : "http", wanted.host, port.server->port(),
                     access.summary);
    } else {
        logger::info("start", "8 rpc: {}://{}:{}, ready when in sync", &port == &ws ? "ws" : "http",
                     wanted.host, port.server->port());
    }
    return {};
}

Result<void, std::string> Node::Parts::open_operator_port() {
    if (!options.auth.listener.enabled) {
        return {};
    }
    auth.dispatcher = make_dispatcher(options.auth.listener, "--authrpc.api");
    return open_port(auth, auth);
}

Result<void, std::string> Node::Parts::listen_rpc() {
    if (!joining) {
        backend = std::make_unique<backend::NodeBackend>(
            backend::BackendOptions{
                .client_version = client_version(),
                .network_id = network_id,
                .raft_id = raft_id,
                .info = own_info(),
                .seconds = options.http_seconds,
                .run_elsewhere =
                    [this](std::function<void()> task) { return slow_rpc.run(std::move(task)); },
                .stranger_notice = [this] { return stranger_notice(); },
                .chain_notice = [this] { return chain_notice(); },
                .replay_notice = [this] { return replay_notice(); },
                .identity_notice = [this] { return identity_notice(); }},
            backend::NodeBackend::Parts{*chain, pool_index, *admission, *relay, *raft, *ledger,
                                        *network, *accounts});
    }
    shown = joining ? static_cast<rpc::Backend*>(joining_backend.get()) : backend.get();
    interests = std::make_unique<rpc::Interests>(*shown, clock, confirmations,
                                                 [this] { announcer.wake(); });
    announcer.start([this] {
        const auto status = ledger ? ledger->status() : nullptr;
        const auto news = status ? head_report.update(status->head, status->transactions_applied,
                                                      clock.monotonic_ns() / 1'000'000)
                                 : std::nullopt;
        if (news) {
            logger::info("ledger", "{}", *news);
        }
        follow_permissions();
        // The last blocks before a pause wake nobody when their line is due.
        return std::min(interests->announce(),
                        std::chrono::milliseconds(runtime::HeadReport::INTERVAL_MS));
    });
    if (options.auth.listener.enabled || options.auth.token_required_from != "none") {
        TRY(access, open_operator_access(options.auth, datadir.jwt_secret(), clock));
    }
    if (options.http.enabled) {
        http.dispatcher = make_dispatcher(options.http, "--http.api");
    }
    if (options.ws.enabled) {
        ws.dispatcher = make_dispatcher(options.ws, "--ws.api");
    }
    const bool shared = same_port(options.http, options.ws);
    if (options.http.enabled) {
        TRY_VOID(open_port(http, shared ? ws : http));
    }
    if (options.ws.enabled && !shared) {
        TRY_VOID(open_port(ws, ws));
    }
    if (!options.http.enabled && !options.ws.enabled) {
        logger::info("start", "8 rpc: off; start with --http to serve JSON-RPC");
    }
    return open_operator_port();
}

Result<void, std::string> Node::Parts::listen_ipc() {
    if (options.ipc_disabled || options.ipc_path.empty()) {
        return {};
    }
    net::IpcOptions ipc_options;
    ipc_options.path = ipc_path(options);
    rpc::Options served = rpc_options(rpc::all_modules());
    served.unlocked_accounts = true;  // Who reaches the socket reaches the files, too.
    ipc_dispatcher =
        std::make_unique<rpc::Dispatcher>(*shown, clock, *interests, std::move(served));
    auto started = net::IpcServer::start(ipc_options, message_handler(*ipc_dispatcher));
    if (!started && started.error() == net::IpcError::path_too_long) {
        // Deep data directories are common; a start script that works without console should.
        logger::warn("start", "  ipc: off, since {} for {}; see --ipcpath",
                     to_string(started.error()), ipc_options.path);
        return {};
    }
    if (!started) {
        return Err(fmt::format("cannot serve JSON-RPC at {}: {}", ipc_options.path,
                               to_string(started.error())));
    }
    ipc = *std::move(started);
    logger::info("start", "  ipc: {}, all modules; open a console with otento attach",
                 ipc_options.path);
    return {};
}

void Node::Parts::stop_rpc() {
    if (interests) {
        interests->member_waits.finish();
    }
    for (RpcPort* port : {&http, &ws, &auth}) {
        if (port->server) {
            port->server->stop(HTTP_GRACE_MS);
            port->server.reset();
        }
    }
    if (ipc) {
        ipc->stop(IPC_GRACE_MS);
        ipc.reset();
    }
}

}  // namespace otento::node
