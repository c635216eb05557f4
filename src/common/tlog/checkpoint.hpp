// The text that a log signs to commit to a tree (c2sp.org/tlog-checkpoint v1.0.0).
#pragma once

#include <common/base/result.hpp>
#include <common/tlog/error.hpp>
#include <common/tlog/tree.hpp>

#include <string>
#include <string_view>

namespace otento::tlog {

struct Checkpoint {
    std::string origin;  ///< The log's name. See origin.hpp.
    TreeHead tree;

    friend bool operator==(const Checkpoint&, const Checkpoint&) = default;
};

/// Returns the three lines of `checkpoint`, which are the text of a signed note.
[[nodiscard]] std::string format_checkpoint(const Checkpoint& checkpoint);

/// Parses the text of a note, without signatures. Otento's logs have no extension lines, so this
/// function rejects them. It also rejects an origin that is not a valid key name.
[[nodiscard]] Result<Checkpoint, Error> parse_checkpoint(std::string_view text);

}  // namespace otento::tlog
