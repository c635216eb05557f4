// The flags --policy, --checkpoint, --since, --max-age and --save-checkpoint, with which several
// commands check that a history is the attested one.
#pragma once

#include <apps/shared/commands.hpp>

#include <common/jsonrpc/writer.hpp>
#include <tools/archive/object_store.hpp>
#include <tools/attest/history_check.hpp>
#include <tools/attest/node_client.hpp>

namespace otento::apps {

/// What a command reports if it runs without --policy.
inline constexpr std::string_view NOT_ATTESTED_NOTICE =
    "Not checked: whether this history was rewritten or truncated. Anyone who can replace the "
    "blocks can do that unnoticed; --policy compares them with a cosigned checkpoint";

[[nodiscard]] uint64_t unix_time_s();

/// Reads the files that --policy and --since name. Returns nothing without --policy.
[[nodiscard]] ToolResult<std::optional<attest::Requirements>> read_requirements(
    const config::ToolOptions& tool);

/// Returns the checkpoint that --checkpoint names, or else the one that `node` serves.
[[nodiscard]] ToolResult<std::optional<std::string>> read_published(const config::ToolOptions& tool,
                                                                    attest::NodeClient& node);

/// An accepted checkpoint, and the check of the blocks against it.
struct PolicyCheck {
    proof::Attestation attestation;
    attest::HistoryCheck history;
};

/// Accepts the checkpoint that --checkpoint names, or else that of `store`, which may be null.
/// Returns nothing without --policy. Call it before listing the blocks, which may be growing.
/// @param subject  Names the blocks in errors.
[[nodiscard]] ToolResult<std::optional<PolicyCheck>> begin_policy_check(
    const config::ToolOptions& tool, archive::ObjectStore* store, const std::string& subject);
/// Fails unless the blocks match the checkpoints. Then it writes the file of --save-checkpoint.
[[nodiscard]] ToolResult<void> finish_policy_check(const config::ToolOptions& tool,
                                                   const std::optional<PolicyCheck>& check);
/// Writes a verified checkpoint to the file of --save-checkpoint, if that flag is set.
[[nodiscard]] ToolResult<void> save_checkpoint(const config::ToolOptions& tool,
                                               const proof::Attestation& attestation);

/// Returns lines that say which of the blocks up to `head` are attested, and by whom.
[[nodiscard]] std::string describe_policy_check(const std::optional<PolicyCheck>& check,
                                                uint64_t head);
/// Writes the JSON field `checkpoint`, which is null without --policy.
void write_policy_check(jsonrpc::Writer& out, const std::optional<PolicyCheck>& check);

}  // namespace otento::apps
