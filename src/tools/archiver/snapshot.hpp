// Reads the state snapshots of an archive (docs/reference/archive-format.md). A snapshot is a
// descriptor, snapshots/NUMBER.json, and the parts that it lists. The first part is the anchor
// (chain/snapshot_anchor.hpp), and the others are the state (state/state_stream.hpp).
#pragma once

#include <ledger/chain/snapshot_anchor.hpp>
#include <ledger/state/state_stream.hpp>
#include <tools/archive/block_check.hpp>
#include <tools/archive/catalog.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace otento::archiver {

inline constexpr const char* SNAPSHOTS_FOLDER = "snapshots";

/// The content of a descriptor. It is written after all parts.
struct SnapshotDescriptor {
    uint64_t number = 0;  ///< The block after which the snapshot has the state.
    uint64_t bytes = 0;   ///< Total size of the parts.
    /// Total size of the archive's block files up to that block, which times the next snapshot.
    uint64_t block_bytes = 0;
    std::vector<Hash> parts = {};        ///< The SHA-256 checksum of each part, in order.
    std::optional<evm::Fork> fork = {};  ///< See chain::SnapshotAnchor.
    bool has_rule_changes = false;       ///< Whether the ledger had recorded a rule change.
    friend bool operator==(const SnapshotDescriptor&, const SnapshotDescriptor&) = default;
};

[[nodiscard]] std::string print_descriptor(const SnapshotDescriptor& descriptor);
/// Parses a descriptor. Returns nothing if it is invalid or has another format.
[[nodiscard]] std::optional<SnapshotDescriptor> parse_descriptor(std::string_view json);

[[nodiscard]] std::string descriptor_name(uint64_t number);
[[nodiscard]] std::string part_name(uint64_t number, const Hash& sha256);
/// Returns the block number in the name of a descriptor or part, or nothing for any other name.
[[nodiscard]] std::optional<uint64_t> snapshot_number_of(std::string_view name);

/// Returns the block numbers of the snapshots that have a descriptor, newest first.
[[nodiscard]] ToolResult<std::vector<uint64_t>> list_snapshots(archive::ObjectStore& store);
[[nodiscard]] ToolResult<SnapshotDescriptor> read_descriptor(archive::ObjectStore& store,
                                                             uint64_t number);
/// Deletes the descriptors and parts whose block number `unwanted` accepts.
[[nodiscard]] ToolResult<void> remove_snapshots(archive::ObjectStore& store,
                                                const std::function<bool(uint64_t)>& unwanted);

/// Checks the untrusted parts of a snapshot, in order, against the hash of its block. It must not
/// be used after an error.
class SnapshotChecker {
  public:
    /// @param store  An empty chain database that receives the state, or null.
    SnapshotChecker(uint64_t number, const Hash& hash, database::KeyValueStore* store)
        : hash_(hash), state_(number, store) {}

    [[nodiscard]] Result<void, std::string> add(BytesView part);
    /// Fails unless the state has the root that the block's header names.
    [[nodiscard]] Result<chain::SnapshotAnchor, std::string> finish();

  private:
    const Hash hash_;
    std::optional<chain::SnapshotAnchor> anchor_;
    state::StreamLoader state_;
};

/// Returns the archived block of a snapshot, whose link to the later blocks of its file is checked.
[[nodiscard]] ToolResult<archive::CheckedBlock> read_snapshot_block(archive::ObjectStore& store,
                                                                    const archive::Catalog& catalog,
                                                                    uint64_t number);

/// Reads the snapshot of the archived block `block`, and checks it against that block.
/// @param target  An empty chain database that receives the state, or null to only check.
/// @param stop    Polled before each part; returns true to give up. May be unset.
[[nodiscard]] ToolResult<chain::SnapshotAnchor> read_snapshot(
    archive::ObjectStore& store, const archive::CheckedBlock& block,
    database::KeyValueStore* target, const std::function<bool()>& stop = {});

/// Checks every snapshot, and returns the block numbers of the intact ones, newest first.
/// @param on_damage  Called for each damaged snapshot. Its error ends the check.
[[nodiscard]] ToolResult<std::vector<uint64_t>> verify_snapshots(
    archive::ObjectStore& store,
    const std::function<ToolResult<void>(uint64_t number, const ToolError& damage)>& on_damage);

}  // namespace otento::archiver
