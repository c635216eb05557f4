// Compares JSON responses with responses recorded from other clients.
#pragma once

#include <common/jsonrpc/json.hpp>

#include <functional>
#include <set>
#include <string>

namespace otento::rpc::testing {

/// The differences that a JSON comparison should tolerate.
struct Leniency {
    /// Returns true if a member may be present on one side only. If this function is empty, no
    /// member may.
    std::function<bool(std::string_view key, jsonrpc::Value value)> may_be_missing{};
    std::set<std::string_view> ignored{};  ///< Names of members to ignore in every object.
};

/// Describes the first difference between two JSON values, or returns "" if they match. Error
/// messages are not compared if both sides have one. `path` is the values' location, which prefixes
/// the description.
[[nodiscard]] std::string difference(jsonrpc::Value ours, jsonrpc::Value theirs,
                                     const Leniency& leniency, const std::string& path = "");

}  // namespace otento::rpc::testing
