// What --join names, and where that is just now.
#pragma once

#include <cluster/sync/join_target.hpp>

namespace otento::sync {

/// Nodes of a cluster, as an operator names them: targets as above, `dns:NAME[:PORT]` for every
/// address behind a name, `srv:NAME` for what a name server lists under it with ports, `file:PATH`
/// for one of these in each line.
class JoinNames {
  public:
    JoinNames() = default;
    /// @param lists  Each may have several, with commas between them.
    [[nodiscard]] static Result<JoinNames, std::string> parse(
        const std::vector<std::string>& lists);

    [[nodiscard]] bool empty() const noexcept { return texts_.empty(); }

    struct Found {
        std::vector<JoinTarget> targets{};
        std::string problem{};  ///< What could not be looked up, in one sentence.
    };
    /// Looks names up and reads files, each time anew. Blocks for as long as the resolver does.
    [[nodiscard]] Found resolve() const;

  private:
    std::vector<std::string> texts_;
};

}  // namespace otento::sync
