// HAProxy in front of nodes: the file that it starts with, and its Runtime API (management guide
// 2.6, section 9.3), by which targets come and go without a restart.
#pragma once

#include <common/base/result.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::haproxy {

/// What it is started with: HTTP and WebSocket on one port.
/// @param listen   HOST:PORT for clients.
/// @param socket   Of the Runtime API; only its owner may open it. Empty: it has none.
/// @param targets  HOST:PORT of nodes that are there from the beginning.
/// @param require_token  Marks all requests, so that nodes require the operator's token to change
/// the cluster.
[[nodiscard]] std::string configuration(std::string_view listen, std::string_view socket,
                                        const std::vector<std::string>& targets = {},
                                        bool require_token = false);

/// Debian has it where only root looks.
[[nodiscard]] std::string program();

/// A line of `show stat`.
struct Server {
    std::string address{};
    reconcile::Target::State state = reconcile::Target::State::starting;
    uint64_t sessions = 0;
    uint64_t unchanged_s = 0;  ///< Since when its state is what it is.
};
/// The servers in an answer to `show stat`, by the names of its columns.
[[nodiscard]] Result<std::vector<Server>, std::string> read_stat(std::string_view csv);

/// Targets by the Runtime API. One thread; each call waits a second at most.
class Haproxy {
  public:
    /// @param drain_s  How long a target that leaves may end what clients have open.
    Haproxy(std::string socket, uint64_t drain_s) : socket_(std::move(socket)), drain_s_(drain_s) {}

    /// Those that have served their last request, or have had their time for it, are gone from then
    /// on.
    [[nodiscard]] Result<std::vector<reconcile::Target>, std::string> targets();
    [[nodiscard]] Result<void, std::string> add(const std::string& address);
    [[nodiscard]] Result<void, std::string> remove(const std::string& address);

  private:
    [[nodiscard]] Result<std::string, std::string> send_command(std::string_view command) const;
    /// A command that says nothing if all is well.
    [[nodiscard]] Result<void, std::string> execute(std::string_view command,
                                                    std::string_view expected = {}) const;
    [[nodiscard]] Result<std::vector<Server>, std::string> list() const;
    [[nodiscard]] Result<void, std::string> delete_server(const Server& server) const;

    std::string socket_;
    uint64_t drain_s_;
};

}  // namespace otento::haproxy
