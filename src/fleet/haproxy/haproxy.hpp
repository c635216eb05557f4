// Configures HAProxy as the nodes' load balancer. Its Runtime API (management guide 2.6, section
// 9.3) adds and removes targets without a restart.
#pragma once

#include <common/base/result.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::haproxy {

/// The TLS settings of the port on which clients connect.
struct Tls {
    /// Path of the PEM file with the certificate chain and its key. Empty disables TLS.
    std::string pem{};
    /// HOST:PORT of an additional port without TLS, for local programs. Empty omits it.
    std::string plain_listen{};
};

/// Returns an HAProxy configuration that serves HTTP and WebSocket on one port.
/// @param listen   HOST:PORT on which clients connect.
/// @param socket   Path of the Runtime API's socket, which only its owner may open. Empty omits it.
/// @param targets  HOST:PORT of each node that is configured from the start.
/// @param require_token  If true, HAProxy marks all requests so that nodes require the operator
/// token for changes to the cluster.
[[nodiscard]] std::string configuration(std::string_view listen, std::string_view socket,
                                        const std::vector<std::string>& targets = {},
                                        bool require_token = false, const Tls& tls = {});

/// Returns the command that starts HAProxy. Prefers Debian's /usr/sbin/haproxy, because /usr/sbin
/// is not in an ordinary user's PATH.
[[nodiscard]] std::string program();

/// One backend server in the output of HAProxy's `show stat` command.
struct Server {
    std::string address{};
    reconcile::Target::State state = reconcile::Target::State::starting;
    uint64_t sessions = 0;
    /// Seconds since HAProxy last changed the state of this backend server.
    uint64_t unchanged_s = 0;
};
/// Parses the servers in the CSV output of HAProxy's `show stat` command.
[[nodiscard]] Result<std::vector<Server>, std::string> read_stat(std::string_view csv);

/// Lists, adds and removes load balancer targets through HAProxy's Runtime API. Each socket
/// operation times out after one second. Not thread-safe.
class Haproxy {
  public:
    /// Creates a client for the Runtime API at `socket`. A removed target has `drain_s` seconds to
    /// finish its open connections.
    Haproxy(std::string socket, uint64_t drain_s) : socket_(std::move(socket)), drain_s_(drain_s) {}

    /// Returns the current targets. It also deletes each draining target that has no connections
    /// left or whose drain time has expired.
    [[nodiscard]] Result<std::vector<reconcile::Target>, std::string> targets();
    [[nodiscard]] Result<void, std::string> add(const std::string& address);
    [[nodiscard]] Result<void, std::string> remove(const std::string& address);
    /// Replaces the certificate and key that HAProxy has loaded from the file `path` with `pem`,
    /// which must contain no empty line. Open connections are not affected.
    [[nodiscard]] Result<void, std::string> replace_certificate(const std::string& path,
                                                                std::string_view pem) const;

  private:
    [[nodiscard]] Result<std::string, std::string> send_command(std::string_view command) const;
    /// Sends a command to HAProxy's Runtime API, and fails unless the output equals `expected`.
    [[nodiscard]] Result<void, std::string> execute(std::string_view command,
                                                    std::string_view expected = {}) const;
    [[nodiscard]] Result<std::vector<Server>, std::string> list() const;
    [[nodiscard]] Result<void, std::string> delete_server(const Server& server) const;

    std::string socket_;
    uint64_t drain_s_;
};

}  // namespace otento::haproxy
