#include <fleet/haproxy/haproxy.hpp>

#include <fmt/format.h>

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>

namespace otento::haproxy {
namespace {

constexpr size_t RESPONSE_BYTES_MAX = size_t{1} << 20;
/// HAProxy's health check settings. A node stops receiving requests after one second of failed
/// checks. A leader change makes all nodes unready but takes less than that, and the nodes hold
/// requests until the new leader is elected.
constexpr std::string_view CHECKS = "check inter 200ms fall 5 rise 1";
/// The response body that HAProxy sends if no node is available. JSON-RPC clients cannot parse its
/// default HTML error pages.
constexpr std::string_view NO_NODE_RESPONSE =
    R"('{"jsonrpc":"2.0","id":null,"error":{"code":-32000,"message":"no node of the cluster is available at the moment: try again"}}')";
/// The HAProxy rule that marks every request as needing the operator token. The node decides which
/// methods require the token, because only the node parses the request body.
constexpr std::string_view TOKEN_RULE =
    "    # Nodes require the operator's token for calls that change the cluster.\n"
    "    http-request set-header Otento-Require-Token true\n";

class Socket {
  public:
    Socket() : number_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        const timeval second{.tv_sec = 1, .tv_usec = 0};
        setsockopt(number_, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second);
        setsockopt(number_, SOL_SOCKET, SO_SNDTIMEO, &second, sizeof second);
    }
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;
    ~Socket() { ::close(number_); }

    [[nodiscard]] bool connect(const std::string& path) const {
        sockaddr_un address{};
        address.sun_family = AF_UNIX;
        if (path.size() >= sizeof address.sun_path) {
            return false;
        }
        std::memcpy(address.sun_path, path.data(), path.size());
        return ::connect(number_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    }
    [[nodiscard]] bool send(std::string_view text) const {
        return ::send(number_, text.data(), text.size(), MSG_NOSIGNAL) ==
               static_cast<ssize_t>(text.size());
    }
    /// Appends all received data to `out` until the peer closes. Returns false on an error, a
    /// timeout or an oversized response.
    [[nodiscard]] bool receive(std::string& out) const {
        std::array<char, 16384> part;
        for (;;) {
            const ssize_t got = ::recv(number_, part.data(), part.size(), 0);
            if (got <= 0 || out.size() > RESPONSE_BYTES_MAX) {
                return got == 0;
            }
            out.append(part.data(), static_cast<size_t>(got));
        }
    }

  private:
    int number_;
};

}  // namespace

std::string program() {
    constexpr const char* DEBIANS = "/usr/sbin/haproxy";
    return ::access(DEBIANS, X_OK) == 0 ? DEBIANS : "haproxy";
}

std::string configuration(std::string_view listen, std::string_view socket,
                          const std::vector<std::string>& targets, bool require_token,
                          const Tls& tls) {
    std::string out = "# Written by otento-fleet.\n";
    if (!socket.empty()) {
        out += fmt::format("global\n    stats socket {} mode 600 level admin\n", socket);
    }
    if (!targets.empty()) {
        out += "resolvers system\n    parse-resolv-conf\n";
    }
    std::string bind(listen);
    if (!tls.pem.empty()) {
        bind += fmt::format(" ssl crt {} ssl-min-ver TLSv1.2", tls.pem);
    }
    if (!tls.plain_listen.empty()) {
        bind += "\n    bind " + tls.plain_listen;
    }
    out += fmt::format(
        R"(defaults
    mode http
    timeout connect 2s
    timeout client 1h
    timeout server 1h
    timeout http-request 30s
    # Retry a request on another node if it could not be delivered.
    option redispatch 1
    retries 3
    retry-on conn-failure 503
    http-error status 502 content-type application/json string {no_answer}
    http-error status 503 content-type application/json string {no_answer}
    http-error status 504 content-type application/json string {no_answer}
frontend clients
    bind {listen}
    # A node without --rpc.consistent then catches up with the cluster before it responds.
    http-request set-header Otento-Fresh true unless {{ req.hdr(Upgrade) -m found }}
{token_rule}    default_backend nodes
backend nodes
    balance leastconn
    option httpchk GET /readyz
    http-check expect status 200
)",
        fmt::arg("listen", bind), fmt::arg("no_answer", NO_NODE_RESPONSE),
        fmt::arg("token_rule", require_token ? TOKEN_RULE : ""));
    for (const std::string& target : targets) {
        // HAProxy keeps resolving the name, in case it is not yet known or its address changes.
        out += fmt::format("    server {0} {0} {1} resolvers system init-addr last,libc,none\n",
                           target, CHECKS);
    }
    return out;
}

Result<std::string, std::string> Haproxy::send_command(std::string_view command) const {
    const Socket socket;
    std::string response;
    if (!socket.connect(socket_) || !socket.send(fmt::format("{}\n", command)) ||
        !socket.receive(response)) {
        return Err(fmt::format("HAProxy does not respond at {}", socket_));
    }
    return response;
}

Result<void, std::string> Haproxy::execute(std::string_view command,
                                           std::string_view expected) const {
    TRY(const std::string response, send_command(command));
    const size_t end = response.find_last_not_of(" \n");
    const std::string_view output =
        std::string_view(response).substr(0, end == std::string::npos ? 0 : end + 1);
    if (output != expected) {
        return Err(fmt::format("HAProxy rejected the command '{}': {}", command, output));
    }
    return {};
}

Result<std::vector<Server>, std::string> Haproxy::list() const {
    TRY(const std::string table, send_command("show stat nodes 4 -1"));  // Type 4 selects servers.
    return read_stat(table);
}

Result<std::vector<reconcile::Target>, std::string> Haproxy::targets() {
    TRY(const auto servers, list());
    std::vector<reconcile::Target> out;
    for (const Server& server : servers) {
        const bool leaving = server.state == reconcile::Target::State::leaving;
        if (leaving && (server.sessions == 0 || server.unchanged_s >= drain_s_)) {
            TRY_VOID(delete_server(server));
        } else {
            out.push_back({.address = server.address, .state = server.state});
        }
    }
    return out;
}

Result<void, std::string> Haproxy::delete_server(const Server& server) const {
    TRY_VOID(execute(fmt::format("set server nodes/{} state maint", server.address)));
    if (server.sessions != 0) {
        TRY_VOID(execute(fmt::format("shutdown sessions server nodes/{}", server.address)));
    }
    return execute(fmt::format("del server nodes/{}", server.address), "Server deleted.");
}

Result<void, std::string> Haproxy::add(const std::string& address) {
    TRY_VOID(execute(fmt::format("add server nodes/{0} {0} {1}", address, CHECKS),
                     "New server registered."));
    TRY_VOID(execute(fmt::format("enable health nodes/{}", address)));
    return execute(fmt::format("enable server nodes/{}", address));
}

Result<void, std::string> Haproxy::remove(const std::string& address) {
    TRY(const auto servers, list());
    const auto server = std::ranges::find(servers, address, &Server::address);
    if (server == servers.end()) {
        return {};
    }
    // A server that fails its checks has no requests to finish and would not show as draining.
    if (server->state == reconcile::Target::State::starting) {
        return delete_server(*server);
    }
    return execute(fmt::format("set server nodes/{} state drain", address));
}

Result<void, std::string> Haproxy::replace_certificate(const std::string& path,
                                                       std::string_view pem) const {
    // An empty line ends the payload. `pem` ends with one line break, and send_command() adds one.
    TRY(const std::string staged, send_command(fmt::format("set ssl cert {} <<\n{}", path, pem)));
    TRY(const std::string committed, send_command("commit ssl cert " + path));
    if (committed.find("Success!") == std::string::npos) {
        return Err(fmt::format("HAProxy rejected the certificate: {} {}", staged, committed));
    }
    return {};
}

}  // namespace otento::haproxy
