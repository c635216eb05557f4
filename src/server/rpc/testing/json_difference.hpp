// Comparing JSON answers with those that somebody else has recorded.
#pragma once

#include <common/jsonrpc/json.hpp>

#include <functional>
#include <set>
#include <string>

namespace otento::rpc::testing {

/// What does not count as a difference.
struct Leniency {
    /// Whether a member that only one side has may be missing on the other. Empty: never.
    std::function<bool(std::string_view key, jsonrpc::Value value)> may_be_missing{};
    std::set<std::string_view> ignored{};  ///< Members of any object.
};

/// Where two values differ, or "". The message of an error is not compared where both have one.
/// @param path  Of the values, for the answer.
[[nodiscard]] std::string difference(jsonrpc::Value ours, jsonrpc::Value theirs,
                                     const Leniency& leniency, const std::string& path = "");

}  // namespace otento::rpc::testing
