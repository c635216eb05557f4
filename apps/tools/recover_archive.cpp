#include <apps/tools/recover_archive.hpp>

#include <apps/tools/archive_location.hpp>

#include <cluster/consensus/seal.hpp>
#include <cluster/ordering/new_epoch.hpp>
#include <common/base/printable.hpp>

#include <fmt/core.h>

#include <csignal>
#include <vector>

namespace otento::apps {
namespace {

constexpr size_t LOG_ENTRIES_PER_READ = 256;

/// Returns the hash of the block in a log entry if the node would apply it on top of `parent`.
/// Nodes skip blocks with another parent, and blocks that were sealed in another term.
std::optional<Hash> next_block_hash(const raft::Entry& entry, const Hash& parent) {
    if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
        return std::nullopt;
    }
    const auto block = types::decode_block(*entry.payload, {.quorum_private = true});
    if (!block || block->header.parent_hash != parent) {
        return std::nullopt;
    }
    const auto seal = consensus::read_seal(block->header);
    return seal && seal->term != entry.term ? std::nullopt
                                            : std::optional(types::header_hash(block->header));
}

std::string recovery_remedy(recover::RecoverObjection objection, const std::string& store) {
    const std::string restore = fmt::format("'otento restore --from {} --datadir NEW_DIR'", store);
    switch (objection) {
        case recover::RecoverObjection::later_generation:
            return fmt::format(
                "If the newer cluster is running, start this node with --join and the address of "
                "a member. Otherwise run {}",
                restore);
        case recover::RecoverObjection::blocks_lost:
            return fmt::format("To keep them, run {} instead", restore);
        case recover::RecoverObjection::none:
        case recover::RecoverObjection::unreadable:
        case recover::RecoverObjection::other_ledger:
            break;
    }
    return fmt::format(
        "Check --archive and the access to it; if the archive has more blocks than this node, run "
        "{} instead",
        restore);
}

}  // namespace

Result<recover::SurvivorChain, std::string> read_survivor_chain(const chain::Chain& chain,
                                                                storage::Disk& disk,
                                                                const std::string& log_directory) {
    std::vector<Hash> hashes{chain.head()->hash};  // The applied head, then the log's blocks.
    TRY_VOID(ordering::read_entries(
        disk, log_directory, chain.applied_index() + 1, LOG_ENTRIES_PER_READ,
        [&hashes](const std::vector<raft::Entry>& entries) {
            for (const raft::Entry& entry : entries) {
                if (const auto hash = next_block_hash(entry, hashes.back())) {
                    hashes.push_back(*hash);
                }
            }
            return Result<void, std::string>();
        }));
    const uint64_t applied = chain.head_number();
    recover::SurvivorChain out{.genesis = chain.genesis_hash(),
                               .head = applied + hashes.size() - 1};
    out.hash_of = [&chain, applied, hashes = std::move(hashes)](uint64_t number) {
        return number >= applied ? std::optional(hashes.at(number - applied))
                                 : chain.view()->hash_of(number).value_or(std::nullopt);
    };
    return out;
}

Result<uint64_t, std::string> check_archive_for_recovery(const config::CommandLine& line,
                                                         const recover::SurvivorChain& survivor) {
    const config::NodeOptions& options = line.options;
    if (options.archive.empty()) {
        fmt::print(
            "\nNo archive was checked. If the ledger has one, name it with --archive: it may have "
            "blocks that this node lacks.\n");
        return uint64_t{0};
    }
    std::signal(SIGPIPE, SIG_IGN);  // The object store may close its connection.
    config::ToolOptions location;
    location.archive_location = options.archive;
    location.endpoint = options.archive_endpoint;
    location.region = options.archive_region;
    const auto store = open_archive(location);
    const recover::RecoverCheck check =
        store ? recover::check_recovery(**store, survivor)
              : recover::RecoverCheck{.objection = recover::RecoverObjection::unreadable,
                                      .text = "the archive cannot be opened: " + store.error()};
    if (check.objection == recover::RecoverObjection::none) {
        fmt::print("\n{}.\n", printable(check.text));
    } else if (line.tool.ignore_archive) {
        fmt::print(
            "\nWarning: {}. Continuing because of --ignore-archive. If the archive has other "
            "blocks, archive the recovered ledger to a new place.\n",
            printable(check.text));
    } else {
        return Err(fmt::format("{}. {}. To recover from this node anyway, add --ignore-archive",
                               check.text, recovery_remedy(check.objection, options.archive)));
    }
    return check.generation;
}

}  // namespace otento::apps
