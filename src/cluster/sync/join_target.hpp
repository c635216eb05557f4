// Where a node of a cluster may be asked.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::sync {

struct JoinTarget {
    std::string host;
    uint16_t p2p_port = 0;
    friend bool operator==(const JoinTarget&, const JoinTarget&) = default;
};
/// HOST:PORT, IPv6 in brackets.
[[nodiscard]] std::string to_string(const JoinTarget& target);

/// `HOST:PORT`, `[V6]:PORT`, or an enode URL.
[[nodiscard]] Result<JoinTarget, std::string> parse_join_target(const std::string& text);

}  // namespace otento::sync
