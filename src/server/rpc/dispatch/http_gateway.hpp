// The node's HTTP port: JSON-RPC by POST, and what operators ask by GET.
#pragma once

#include <common/net/http.hpp>
#include <server/rpc/dispatch/dispatcher.hpp>
#include <server/rpc/dispatch/freshness.hpp>

namespace otento::rpc {

/// Of GET /livez, /readyz and /metrics: balancers and scrapers ask by address or under names of
/// their own, and learn nothing that a virtual host has to guard.
[[nodiscard]] std::vector<std::string> probe_paths();

/// Returns the response that rejects a WebSocket handshake for `target`, or nothing to accept it.
/// Without a `path_prefix`, every path is accepted.
[[nodiscard]] std::optional<net::HttpResponse> websocket_rejection(std::string_view target,
                                                                   std::string_view path_prefix);

/// Handler for net::HttpServer. Every answer carries `Otento-Block-Number` (decimal head) and
/// `Otento-Role` (GoQuorum's words); `Otento-Stale: true` if this node is no member. Methods run on
/// the server's threads, but for what Options::executor takes.
///
/// POST /         JSON-RPC; 415 for a content type that is not JSON; 503 where the state is not
///                as fresh as the request wants it, see Freshness
/// GET /          the page of the node for browsers, with its files beside it; for others 200,
/// empty:
///                the health probe of GoQuorum's users
/// GET /livez     200 while the process answers
/// GET /readyz    200 or 503 with {"ready", "reason", "code"}
/// GET /metrics   Prometheus text
/// GET /members   the cluster as raft_cluster has it, with the newest block of each member
/// other paths 404, other methods 405. CORS, hosts and sizes are net/'s business.
///
/// Thread-safe; dispatcher and backend outlive it.
class HttpGateway {
  public:
    /// @param page  Browsers get the page of the node.
    /// @param path_prefix  Paths that begin with it are served like `/`; see is_rpc_path().
    HttpGateway(Dispatcher& dispatcher, Backend& backend, bool page, std::string path_prefix = {})
        : dispatcher_(dispatcher),
          backend_(backend),
          page_(page),
          path_prefix_(std::move(path_prefix)) {}

    void handle(net::HttpRequest request, net::HttpRespond respond);

    /// For HttpServer::start.
    [[nodiscard]] net::HttpHandler handler() {
        return [this](net::HttpRequest request, net::HttpRespond respond) {
            handle(std::move(request), std::move(respond));
        };
    }

  private:
    void dispatch(const Freshness& wanted, net::HttpRequest request, net::HttpRespond respond);
    void dispatch_fresh(const Freshness& wanted, net::HttpRequest request,
                        net::HttpRespond respond);
    [[nodiscard]] net::HttpResponse answer_get(const net::HttpRequest& request) const;
    [[nodiscard]] net::HttpResponse labelled(net::HttpResponse response) const;

    Dispatcher& dispatcher_;
    Backend& backend_;
    const bool page_;
    const std::string path_prefix_;
};

}  // namespace otento::rpc
