// Creates and reads the two files that attestation needs: the log key and the policy.
#pragma once

#include <common/tlog/origin.hpp>
#include <common/tlog/policy.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::attest {

/// Generates a log key for `origin`, and stores it in a new file that only its owner can read.
/// Never replaces an existing file.
[[nodiscard]] ToolResult<tlog::SignerKey> create_log_key(const std::string& path,
                                                         const tlog::Origin& origin);
[[nodiscard]] ToolResult<tlog::SignerKey> read_log_key(const std::string& path);
[[nodiscard]] ToolResult<tlog::Policy> read_policy(const std::string& path);

/// Fails unless the policy names the log key, and the publisher can reach enough witnesses.
[[nodiscard]] ToolResult<void> check_publisher_setup(const tlog::Policy& policy,
                                                     const tlog::SignerKey& key);
/// Fails unless the origin of the log key names the chain whose block 0 has the hash `genesis`.
[[nodiscard]] ToolResult<void> check_log_genesis(const tlog::SignerKey& key, const Hash& genesis);

struct PolicyPlan {
    tlog::VerifierKey log;
    std::vector<tlog::VerifierKey> members = {};  ///< A majority of them must cosign.
    /// Each element lists one or more witnesses, as "VKEY URL,VKEY URL".
    std::vector<std::string> witnesses = {};
    std::optional<uint64_t> witness_quorum = {};  ///< How many must cosign; empty is a majority.
};

/// Returns the text of the policy file.
[[nodiscard]] ToolResult<std::string> format_policy(const PolicyPlan& plan);

}  // namespace otento::attest
