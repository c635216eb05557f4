// Finds checkpoints in archives and in files.
#pragma once

#include <common/tlog/checkpoint.hpp>
#include <common/tlog/keys.hpp>
#include <tools/archive/object_store.hpp>

#include <optional>
#include <string>

namespace otento::attest {

/// The archive's file with the newest attested checkpoint.
inline constexpr const char* CHECKPOINT_FILE = "checkpoint";
/// The archive's folder with every attested checkpoint, each named by its size.
inline constexpr const char* CHECKPOINTS_FOLDER = "checkpoints";

/// Returns the unverified content of the archive's checkpoint file, or nothing if it has none.
[[nodiscard]] ToolResult<std::optional<std::string>> read_archive_checkpoint(
    archive::ObjectStore& store);

/// Returns the archive's earlier checkpoints of the log `origin`: all of them, or 1,000 that are
/// spread evenly. Verifies no signature.
[[nodiscard]] ToolResult<std::vector<tlog::TreeHead>> read_earlier_checkpoints(
    archive::ObjectStore& store, std::string_view origin);

/// Returns the signed checkpoint in a checkpoint file or in a proof file. Verifies no signature.
[[nodiscard]] ToolResult<std::string> read_checkpoint_file(const std::string& path);

/// Returns the checkpoint in the signed note `note`, or nothing if it is malformed. Verifies no
/// signature.
[[nodiscard]] std::optional<tlog::Checkpoint> checkpoint_in(std::string_view note);
/// Returns the checkpoint in `note` if the log key `key` has signed it.
[[nodiscard]] std::optional<tlog::Checkpoint> signed_by(const tlog::VerifierKey& key,
                                                        std::string_view note);

}  // namespace otento::attest
