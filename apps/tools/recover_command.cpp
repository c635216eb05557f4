// otento recover: continues a cluster from one surviving member after a majority of its voters has
// been lost permanently.
#include <apps/shared/commands.hpp>
#include <apps/tools/archive_location.hpp>
#include <apps/tools/failure.hpp>

#include <common/base/clock.hpp>
#include <common/base/printable.hpp>
#include <tools/recover/error_codes.hpp>
#include <tools/recover/survivor.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <csignal>
#include <iostream>

namespace otento::apps {
namespace {

void print_members(const std::vector<recover::MemberStatus>& members, uint64_t own_raft_id) {
    fmt::print("{:>7}  {:<8} {:<28} {:>6} {:>10} {:>10}\n", "raft ID", "", "address", "term",
               "log entry", "block");
    for (const recover::MemberStatus& member : members) {
        const uint64_t id = member.address.raft_id;
        const std::string address =
            fmt::format("{}:{}", member.address.host, member.address.p2p_port);
        const std::string_view kind = member.voter ? "voter" : "learner";
        if (member.log) {
            fmt::print("{:>7}  {:<8} {:<28} {:>6} {:>10} {:>10}{}\n", id, kind, address,
                       member.log->last_term, member.log->last_index, member.log->number,
                       id == own_raft_id ? "  this node" : "");
        } else {
            fmt::print("{:>7}  {:<8} {:<28} unreachable: {}\n", id, kind, address, member.error);
        }
    }
    std::fflush(stdout);
}

/// Compares the survivor with the archive that --archive names, and prints the result. Returns the
/// archive's generation, or 0 if it is unknown.
ToolResult<uint64_t> compare_with_archive(const config::CommandLine& line,
                                          const recover::SurvivorChain& survivor) {
    const config::NodeOptions& options = line.options;
    if (options.archive.empty()) {
        fmt::print(
            "\nNo archive was checked. If the chain has one, pass it with --archive, because it "
            "may have blocks that this node lacks.\n");
        return uint64_t{0};
    }
    std::signal(SIGPIPE, SIG_IGN);  // The object store may close its connection.
    config::ToolOptions location;
    location.archive_location = options.archive;
    location.endpoint = options.archive_endpoint;
    location.region = options.archive_region;
    const auto store = open_archive(location);
    const recover::RecoverCheck check =
        store
            ? recover::check_recovery(**store, survivor)
            : recover::RecoverCheck{.objection = recover::RecoverObjection::unreadable,
                                    .text = "the archive cannot be opened: " + store.error().text};
    const auto rejection = recover::archive_rejection(check, options.archive);
    if (!rejection) {
        fmt::print("\n{}.\n", printable(check.text));
    } else if (line.tool.ignore_archive) {
        fmt::print(
            "\nWarning: {}. Continuing because of --ignore-archive. If the archive has other "
            "blocks, archive the recovered chain to a new location.\n",
            printable(check.text));
    } else {
        return Err(*rejection);
    }
    return check.generation;
}

/// Returns whether the value of --yes, or else the user's input, equals the chain ID.
bool is_confirmed(const std::string& given, uint64_t chain_id) {
    std::string typed = given;
    if (typed.empty()) {
        fmt::print("Type the chain ID to continue without the unreachable members: ");
        std::fflush(stdout);
        std::getline(std::cin, typed);
    }
    return typed == std::to_string(chain_id);
}

ToolResult<void> check_and_recover(const config::CommandLine& line) {
    const auto disk = disk::make_posix_disk();
    TRY(const auto survivor, recover::open_survivor(line.options, *disk));
    const auto members = recover::query_members(survivor);
    TRY(const auto own, recover::find_own_log(members, survivor.log.identity.raft_id));
    print_members(members, own.raft_id);
    TRY_VOID(recover::check_members(members, own));
    TRY(const uint64_t archive_generation, compare_with_archive(line, survivor.blocks));
    TRY_VOID(recover::check_not_superseded(survivor));
    fmt::print(
        "\nThe cluster will continue from block {} with this node as its only member. Blocks that "
        "only the unreachable members have will be lost, and those members cannot rejoin with "
        "their current data.\n",
        own.number);
    if (!is_confirmed(line.tool.yes, survivor.chain_id)) {
        return tool_failure(recover::RECOVER_NOT_CONFIRMED,
                            "the confirmation does not match the chain ID; nothing has changed");
    }
    const uint64_t generation = recover::recovered_generation(
        survivor.blocks.generation, archive_generation, SystemClock().unix_ns() / NS_PER_MS);
    const auto begun = ordering::begin_epoch(*disk, survivor.log_directory, generation);
    if (!begun) {
        return tool_failure(tool_error::TOOL_STORAGE_FAILED, begun.error().text);
    }
    fmt::print(
        "The cluster's generation is now {} (each restore or recovery raises this counter).\n",
        generation);
    fmt::print(
        "Done. Start this node with its usual flags. Then add nodes with empty data directories, "
        "or start the unreachable members, which will join as new members.\n");
    return {};
}

}  // namespace

int run_recover(const config::CommandLine& line) {
    if (line.options.datadir.empty()) {
        return misused("--datadir is required", line.command);
    }
    const auto recovered = check_and_recover(line);
    return recovered ? 0 : report_failure(recovered.error());
}

}  // namespace otento::apps
