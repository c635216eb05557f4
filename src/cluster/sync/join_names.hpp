// Parses the values of --join and resolves them to node addresses.
#pragma once

#include <cluster/sync/join_target.hpp>

namespace otento::sync {

/// The nodes that an operator names with --join. Each value is HOST:PORT, an enode URL,
/// `dns:NAME[:PORT]` (every address of the name), `srv:NAME` (the name's SRV records), or
/// `file:PATH` (a file with one of the other forms per line).
class JoinNames {
  public:
    JoinNames() = default;
    /// Checks the syntax of the --join values without resolving them. Each element of `lists` may
    /// hold several values separated by commas.
    [[nodiscard]] static Result<JoinNames, std::string> parse(
        const std::vector<std::string>& lists);

    [[nodiscard]] bool empty() const noexcept { return texts_.empty(); }

    struct Found {
        std::vector<JoinTarget> targets{};
        std::string problem{};  ///< The last lookup error; empty if all lookups succeeded.
    };
    /// Returns the current addresses. Each call repeats the DNS lookups and reads the files again,
    /// and blocks while it does so.
    [[nodiscard]] Found resolve() const;

  private:
    std::vector<std::string> texts_;
};

}  // namespace otento::sync
