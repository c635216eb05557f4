// How the archiver keeps the cluster generation in the manifest. `restore` and `recover` increase
// the generation, so a source with a lower one belongs to a cluster that has been replaced.
#include <tools/archiver/archiver.hpp>

#include <common/base/logger.hpp>
#include <tools/archiver/error_codes.hpp>

#include <fmt/core.h>

namespace otento::archiver {
namespace {

/// Returns whether the source node has a block with the number and hash in `tip`.
Result<bool, follow::SourceFailure> has_block(follow::Source& source, const archive::Tip& tip) {
    TRY(const auto header, source.header(tip.number));
    return header && header->hash == tip.hash;
}

}  // namespace

const Status& Archiver::reject_generation(uint64_t generation) {
    return reject_source(
        ARCHIVE_SOURCE_OUTDATED,
        fmt::format("{} has generation {}, but the archive {} has generation {}: the chain was "
                    "restored or recovered without that node, so its blocks are not archived; pass "
                    "nodes of the current cluster to --from",
                    sources_.current().endpoint(), generation, store_.name(),
                    writer_->generation()));
}

bool Archiver::check_generation() {
    const auto identity = sources_.current().identity();
    if (!identity) {
        handle_source_failure(identity.error());
        return false;
    }
    source_generation_ =
        identity->generation <= archive::GENERATION_MAX ? identity->generation : std::nullopt;
    source_rules_ = identity->rules;
    source_excluded_ = identity->state.is_permanent() ? identity->state.problem : "";
    rules_due_ = true;
    generation_due_ = false;
    if (!source_generation_ || *source_generation_ == writer_->generation()) {
        return true;
    }
    if (*source_generation_ < writer_->generation()) {
        reject_generation(*source_generation_);
        return false;
    }
    // Unwritten blocks are flushed first, and every flush is followed by another check.
    if (writer_->pending_blocks() != 0 || record_generation()) {
        return true;
    }
    generation_due_ = true;
    return false;
}

bool Archiver::record_generation() {
    follow::Source& source = sources_.current();
    // The first pass avoids reading the archive for a source that does not qualify. The second
    // pass covers blocks that another archiver has added.
    for (const bool reload : {false, true}) {
        if (const auto loaded = reload ? writer_->reset_from_store() : ToolResult<void>();
            !loaded) {
            fail(loaded.error());
            return false;
        }
        const auto agrees =
            has_block(source, writer_->tip().value_or(archive::Tip{.number = 0, .hash = genesis_}));
        if (!agrees) {
            handle_source_failure(agrees.error());
            return false;
        }
        if (!*agrees) {
            source_verified_ = false;  // compare_with_source() reports whether it lags or differs.
            return true;
        }
    }
    if (*source_generation_ < writer_->generation()) {
        reject_generation(*source_generation_);
        return false;
    }
    // The source must not record a generation for a chain that differs after a gap.
    if (compare_across_gap()) {
        return false;
    }
    auto members = source.members();
    if (!members && members.error().error != follow::SourceError::refused) {
        handle_source_failure(members.error());
        return false;
    }
    const auto recorded = writer_->record_generation(
        *source_generation_, members && *members ? **members : std::vector<archive::NodeKey>{});
    if (!recorded) {
        fail(recorded.error());
        return false;
    }
    logger::info("archive",
                 "recorded cluster generation {} in the archive, as reported by {}; each restore "
                 "or recovery of the chain raises the generation",
                 *source_generation_, source.endpoint());
    return true;
}

bool Archiver::check_generation_before_write() {
    if (!pending_generation_) {
        return true;
    }
    auto checked = writer_->refresh_generation();
    if (checked && *pending_generation_ >= writer_->generation()) {
        return true;
    }
    if (checked) {
        checked = writer_->reset_from_store();  // Discards the unwritten blocks.
    }
    if (checked) {
        reject_generation(*pending_generation_);
    } else {
        fail(checked.error());
    }
    return false;
}

}  // namespace otento::archiver
