// The servers through which clients reach JSON-RPC: HTTP, WebSocket, the operator port and IPC.
#pragma once

#include <common/net/ipc_server.hpp>
#include <ledger/config/options.hpp>
#include <server/backend/operator_access.hpp>
#include <server/datadir/start_error.hpp>
#include <server/rpc/dispatch/dispatcher.hpp>
#include <server/rpc/dispatch/http_gateway.hpp>
#include <server/runtime/task_threads.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace otento::backend {

/// Owns the JSON-RPC servers of a node. Only the main thread starts and stops them.
class RpcListeners {
  public:
    /// The components that the JSON-RPC servers use. The references must outlive the RpcListeners.
    struct Parts {
        const config::NodeOptions& options;
        rpc::Backend& backend;
        rpc::Interests& interests;
        Clock& clock;
        /// The threads that run JSON-RPC methods that may take a long time.
        runtime::TaskThreads& slow_calls;
        /// Returns why the network ports must reject all RPC calls at present, or an empty string.
        /// Health probes and IPC are exempt. Null if calls are never rejected.
        std::function<std::string()> rejection;
    };

    explicit RpcListeners(Parts parts) : parts_(std::move(parts)) {}

    /// Starts every server that the flags enable.
    /// @param jwt_secret_path  The default location of the operator port's JWT secret.
    [[nodiscard]] Result<void, datadir::StartError> start(const std::string& jwt_secret_path);
    /// Stops the servers, after a short grace period for requests in progress.
    void stop();

  private:
    /// A TCP port that serves both HTTP and WebSocket.
    struct Port {
        const config::ListenerOptions& wanted;
        std::unique_ptr<rpc::Dispatcher> dispatcher = {};
        std::unique_ptr<rpc::HttpGateway> gateway = {};
        std::unique_ptr<net::HttpServer> server = {};
    };

    [[nodiscard]] rpc::Options rpc_options(std::vector<std::string> modules);
    [[nodiscard]] std::unique_ptr<rpc::Dispatcher> make_dispatcher(
        const config::ListenerOptions& listener, std::string_view flag);
    [[nodiscard]] net::HttpHandler http_handler(rpc::HttpGateway& gateway);
    [[nodiscard]] Result<void, std::string> open_port(Port& port, const Port& messages);
    /// Loads the TLS certificate of the HTTP and WebSocket ports, and the keys for permissions.
    [[nodiscard]] Result<void, std::string> load_keys();
    [[nodiscard]] Result<void, std::string> open_ports();
    [[nodiscard]] Result<void, std::string> open_ipc();

    const Parts parts_;
    const config::NodeOptions& options_ = parts_.options;
    Port ws_{options_.ws};
    Port http_{options_.http};
    Port auth_{options_.auth.listener};
    OperatorAccess access_;
    std::shared_ptr<net::TlsTerminator> client_tls_;  ///< Null if clients connect without TLS.
    std::shared_ptr<rpc::RevertReasons> revert_reasons_;
    std::map<Address, Hash> permission_keys_;
    std::unique_ptr<rpc::Dispatcher> ipc_dispatcher_;
    std::unique_ptr<net::IpcServer> ipc_;
};

}  // namespace otento::backend
