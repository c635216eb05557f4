#include <apps/tools/restore_policy.hpp>

#include <apps/shared/stop_signal.hpp>

#include <common/base/logger.hpp>
#include <common/tlog/origin.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/restore/restore.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <sstream>

namespace otento::apps {
namespace {

/// Returns the advice for a chain that ends at block `head`, before the end of `checkpoint`.
std::string rollback_advice(const tlog::Checkpoint& checkpoint, uint64_t head) {
    const auto origin = tlog::parse_origin(checkpoint.origin);
    return fmt::format(
        "blocks {} to {}, which a published checkpoint commits to. The witnesses will reject the "
        "restored chain until it has a new origin: run 'otento attest key --generation {}', and "
        "give the new key to the witnesses and a new policy to the auditors",
        head + 1, checkpoint.tree.size - 1, origin ? origin->generation + 1 : 1);
}

}  // namespace

ToolResult<VerifiedTarget> verify_before_restore(const config::ToolOptions& tool,
                                                 archive::ObjectStore& store,
                                                 archive::Catalog catalog,
                                                 const restore::RestoreTarget& target,
                                                 PolicyCheck& check) {
    VerifiedTarget out;
    bool past_target = false;
    const archive::BlockVisitor visit = [&](const archive::CheckedBlock& block, BytesView) {
        check.history.add(block.hash);
        past_target = past_target || block.header.number > target.block.value_or(UINT64_MAX) ||
                      restore::block_time_ns(block.header) > target.time_ns.value_or(UINT64_MAX);
        if (!past_target || block.header.number == 0) {
            out = {.number = block.header.number, .hash = block.hash};
        }
        return true;
    };
    // A damaged file after both the target and the checkpoints must not fail the restore.
    archive::SegmentReader reader(store, catalog, 0);
    while (!((past_target || check.history.size() > target.block.value_or(UINT64_MAX)) &&
             check.history.finish())) {
        if (stop_wanted()) {
            return tool_failure(tool_error::TOOL_INTERRUPTED, "a signal stopped the restore");
        }
        TRY(const auto blocks, reader.read(visit));
        TRY_VOID(check.history.check_so_far());
        if (!blocks) {
            break;
        }
    }
    TRY_VOID(check.history.finish());
    // The archive's checkpoint may be older than one that the auditor kept.
    tlog::Checkpoint checkpoint = check.attestation.checkpoint;
    checkpoint.tree.size = std::max(checkpoint.tree.size, check.history.kept_size());
    if (out.number + 1 < checkpoint.tree.size && !tool.attest.discard_attested) {
        return tool_failure(attest::ATTEST_ROLLBACK,
                            fmt::format("the restore would discard {}. To do so, add "
                                        "--discard-attested",
                                        rollback_advice(checkpoint, out.number)));
    }
    TRY_VOID(save_checkpoint(tool, check.attestation));
    return out;
}

void log_restored_attestation(archive::ObjectStore& store, const std::optional<PolicyCheck>& check,
                              uint64_t head) {
    std::istringstream lines(describe_policy_check(check, head));
    for (std::string line; std::getline(lines, line);) {
        logger::info("restore", "{}", line);
    }
    std::optional<tlog::Checkpoint> checkpoint;
    if (check) {
        checkpoint = check->attestation.checkpoint;
    } else if (const auto note = attest::read_archive_checkpoint(store); note && *note) {
        checkpoint = attest::checkpoint_in(**note);
    }
    if (checkpoint && head + 1 < checkpoint->tree.size) {
        logger::warn("restore", "the restored chain lacks {}", rollback_advice(*checkpoint, head));
    }
}

}  // namespace otento::apps
