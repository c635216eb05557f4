#include <tools/recover/archive_check.hpp>

#include <tools/archive/damage.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/recover/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::recover {
namespace {

/// Returns whether the archive and the surviving node have the same block at height `number`.
ToolResult<bool> same_block(archive::ObjectStore& store, const archive::Catalog& catalog,
                            const SurvivorChain& survivor, uint64_t number) {
    TRY(const auto archived, archive::read_block(store, catalog, number));
    const auto own = survivor.hash_of(number);
    if (!archived || !own) {
        return Err(ToolError{.code = RECOVER_ARCHIVE_UNREADABLE,
                             .text = fmt::format("{} cannot read block {}",
                                                 own ? "the archive" : "this node", number)});
    }
    return archived->hash == *own;
}

/// Returns the first block number at which the archive and the surviving node's chain differ, or at
/// which one of them has ended. Both must have the same genesis block.
ToolResult<uint64_t> first_difference(archive::ObjectStore& store, const archive::Catalog& catalog,
                                      const SurvivorChain& survivor) {
    uint64_t different = std::min(catalog.head().value_or(0), survivor.head);
    TRY(const bool agree,
        different == 0 ? ToolResult<bool>(true) : same_block(store, catalog, survivor, different));
    if (agree) {
        return different + 1;
    }
    uint64_t same = 0;
    while (different - same > 1) {
        const uint64_t middle = same + (different - same) / 2;
        // A node that joined recently lacks old blocks. The search then reports a later block.
        const auto result = same_block(store, catalog, survivor, middle);
        (result.value_or(true) ? same : different) = middle;
    }
    return different;
}

RecoverCheck cannot_compare(const ToolError& failure) {
    return {.objection = RecoverObjection::unreadable,
            .text = "the archive cannot be checked, so it may have blocks that this node lacks: " +
                    failure.text};
}

RecoverCheck compare_blocks(archive::ObjectStore& store, const archive::Catalog& catalog,
                            const SurvivorChain& survivor) {
    const auto newest = catalog.newest_file();
    const uint64_t last = newest ? newest->last : 0;
    auto intact = archive::check_manifest(store, catalog);
    if (intact) {
        intact = archive::check_file_list(store, catalog);
    }
    const auto first_lost = first_difference(store, catalog, survivor);
    if (first_lost && *first_lost <= std::min(catalog.head().value_or(0), survivor.head)) {
        return {.objection = RecoverObjection::blocks_lost,
                .text = fmt::format(
                    "block {0} in the archive {1} differs from this node's block {0}: the archived "
                    "blocks {0} to {2} would be lost by recovering from this node",
                    *first_lost, store.name(), last)};
    }
    if (last > survivor.head) {
        return {
            .objection = RecoverObjection::blocks_lost,
            .text = fmt::format("the archive {} ends at block {}, but this node ends at block {}: "
                                "blocks {} to {} would be lost by recovering from this node",
                                store.name(), last, survivor.head, survivor.head + 1, last)};
    }
    if (!intact || !first_lost) {
        return cannot_compare(intact ? first_lost.error() : intact.error());
    }
    return {.text = fmt::format("The archive {} ends at block {}, and this node has that block",
                                store.name(), last)};
}

}  // namespace

RecoverCheck check_recovery(archive::ObjectStore& store, const SurvivorChain& survivor) {
    const auto found = archive::read_catalog(store);
    if (!found) {
        return cannot_compare(found.error());
    }
    if (!*found) {
        return cannot_compare({.code = archive::ARCHIVE_NOT_FOUND,
                               .text = fmt::format("there is no archive at {}", store.name())});
    }
    const archive::Catalog& catalog = **found;
    const auto check = sources::check_source(
        {"the archive " + store.name(), catalog.identity.ledger()}, survivor.ledger);
    if (check.is_foreign()) {
        return {.objection = RecoverObjection::other_chain, .text = check.problem};
    }
    RecoverCheck out = compare_blocks(store, catalog, survivor);
    out.generation = catalog.manifest ? catalog.manifest->generation : 0;
    if (out.generation > survivor.generation) {
        out.text = fmt::format(
            "the archive {} has generation {}, but this node has generation {}: the chain has "
            "already been restored or recovered without this node{}",
            store.name(), out.generation, survivor.generation,
            out.objection == RecoverObjection::none ? "" : ", and " + out.text);
        out.objection = RecoverObjection::later_generation;
    }
    return out;
}

std::optional<ToolError> archive_rejection(const RecoverCheck& check, const std::string& location) {
    const std::string command =
        fmt::format("'otento restore --from {} --datadir NEW_DIR'", location);
    const auto rejection = [&check](const ErrorCode& code, const std::string& remedy) {
        return ToolError{
            .code = code,
            .text = fmt::format("{}. {}. To recover from this node anyway, add --ignore-archive",
                                check.text, remedy)};
    };
    switch (check.objection) {
        case RecoverObjection::none:
            return std::nullopt;
        case RecoverObjection::later_generation:
            return rejection(RECOVER_GENERATION_OUTDATED,
                             fmt::format("If the newer cluster is running, start this node with "
                                         "--join and the address of "
                                         "a member. Otherwise run {}",
                                         command));
        case RecoverObjection::blocks_lost:
            return rejection(RECOVER_WOULD_LOSE_BLOCKS,
                             fmt::format("To keep the archived blocks, run {} instead", command));
        case RecoverObjection::unreadable:
        case RecoverObjection::other_chain:
            break;
    }
    return rejection(
        check.objection == RecoverObjection::other_chain ? archive::ARCHIVE_WRONG_CHAIN
                                                         : RECOVER_ARCHIVE_UNREADABLE,
        fmt::format("Check that --archive names this chain's archive and that this machine can "
                    "read it; if the archive has more blocks than this node, run {} instead",
                    command));
}

}  // namespace otento::recover
