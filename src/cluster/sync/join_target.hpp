// The address of a node to which join requests can be sent.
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
/// Formats the target as HOST:PORT, with an IPv6 address in brackets.
[[nodiscard]] std::string to_string(const JoinTarget& target);

/// Parses `HOST:PORT`, `[IPV6]:PORT` or an enode URL.
[[nodiscard]] Result<JoinTarget, std::string> parse_join_target(const std::string& text);

}  // namespace otento::sync
