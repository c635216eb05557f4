// otento archive: continuously copies blocks from running nodes into an archive, or repairs one.
// otento archive verify: checks an archive's files.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/archive_location.hpp>
#include <apps/tools/failure.hpp>
#include <apps/tools/policy_flags.hpp>
#include <apps/tools/publisher_thread.hpp>
#include <apps/tools/snapshot_thread.hpp>

#include <tools/archive/catalog.hpp>
#include <tools/archive/verify.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/cli/flag_values.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archiver/archiver.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/archiver/repair.hpp>
#include <tools/archiver/snapshot.hpp>
#include <tools/archiver/status_filter.hpp>
#include <tools/attest/checkpoint_source.hpp>

#include <fmt/format.h>

#include <csignal>

namespace otento::apps {
namespace {

using archiver::State;
using archiver::Status;

constexpr uint32_t SOURCE_PAUSE_MS = 1'000;
/// Request timeout, after which the archiver switches to another source.
constexpr uint32_t SOURCE_TIMEOUT_MS = 20'000;

/// Writes the archiver's status to the log and, with --json, to standard output.
class ArchiveReporter {
  public:
    ArchiveReporter(bool json, const Clock& clock) : json_(json), clock_(clock) {}

    void report(const Status& status) {
        const archiver::StatusOutputs outputs = filter_.update(status, clock_.monotonic_ns());
        if (json_ && outputs.json) {
            print(status);
        }
        if (outputs.log) {
            log(status);
        }
    }

  private:
    static void log(const Status& status) {
        if (status.state == State::inconsistent || status.state == State::failed) {
            return;  // report_failure() prints the error.
        }
        if (!status.text.empty()) {
            logger::warn("archive", "{}: {}", to_string(status.state), status.text);
        } else if (status.number && status.ahead != 0) {
            logger::warn(
                "archive",
                "{}: block {} is archived, but {} is {} blocks behind the archive; if the chain "
                "was restored or recovered to an earlier block, archive it to a new location",
                to_string(status.state), *status.number, status.source, status.ahead);
        } else if (status.number > status.source_head) {  // The source's head is not known yet.
            logger::info("archive", "{}: block {} is archived", to_string(status.state),
                         *status.number);
        } else if (status.number) {
            logger::info("archive",
                         "{}: block {} is archived; the archive is {} blocks behind the source {}, "
                         "with a delay of {} ms",
                         to_string(status.state), *status.number, status.lag(), status.source,
                         status.delay_ms);
        }
    }

    static void print(const Status& status) {
        jsonrpc::Writer out;
        out.begin_object();
        out.key("state").string(to_string(status.state));
        out.key("number");
        status.number ? out.number(*status.number) : out.null();
        out.key("source").string(status.source);
        out.key("sourceHead").number(status.source_head);
        out.key("lag").number(status.lag());
        out.key("ahead").number(status.ahead);
        out.key("delayMs").number(status.delay_ms);
        out.key("copied").number(status.copied);
        out.key("bytesWritten").number(status.bytes_written);
        if (!status.text.empty()) {
            out.key("text").string(status.text);
        }
        if (status.code) {
            out.key("code").string(status.code->name);
        }
        out.end_object();
        print_json(out.view());
    }

    const bool json_;
    const Clock& clock_;
    archiver::StatusFilter filter_;
};

Result<std::vector<std::unique_ptr<follow::Source>>, std::string> open_sources(
    const std::string& list) {
    std::vector<std::string> endpoints;
    static_cast<void>(cli::assign(endpoints, list));
    std::vector<std::unique_ptr<follow::Source>> out;
    for (const std::string& endpoint : endpoints) {
        auto transport = client::open_transport(
            endpoint,
            {.timeout_ms = SOURCE_TIMEOUT_MS, .interrupted = stop_wanted, .accepts_stale = true});
        if (!transport) {
            return Err(transport.error().detail);
        }
        out.push_back(std::make_unique<follow::Source>(*std::move(transport)));
    }
    return out;
}

int fail_with_status(const Status& status) {
    return report_failure(
        {.code = status.code.value_or(follow::SOURCE_INCONSISTENT), .text = status.text});
}

/// Returns a snapshot writer with its own connections, or null if snapshots are turned off.
ToolResult<std::unique_ptr<SnapshotThread>> start_snapshots(const config::ToolOptions& tool) {
    if (tool.snapshot_bytes == 0) {
        return std::unique_ptr<SnapshotThread>();
    }
    TRY(auto store, open_archive(tool, stop_wanted));
    TRY(auto nodes, with_code(follow::SOURCE_UNAVAILABLE, open_sources(tool.from)));
    return std::make_unique<SnapshotThread>(std::move(store), std::move(nodes),
                                            tool.snapshot_bytes);
}

/// @param snapshots  May be null.
/// @param once       If true, a snapshot is written only at the end. An earlier one would keep that
///     one from being due, and a restore would have to execute the blocks in between.
int run_archiver(archiver::Archiver& archiver, ArchiveReporter& reporter, SnapshotThread* snapshots,
                 bool once) {
    while (!stop_wanted()) {
        const Status& status = archiver.step();
        if (stop_wanted()) {
            break;  // Do not report a request that our own shutdown has aborted.
        }
        reporter.report(status);
        if (snapshots != nullptr && !once) {
            snapshots->update(status);
        }
        switch (status.state) {
            case State::copying:
            case State::following:
            case State::standby:
                break;
            case State::unreachable:
            case State::stuck:
                pause_ms(SOURCE_PAUSE_MS);
                break;
            case State::done:
                if (snapshots != nullptr) {
                    snapshots->finish();
                }
                return 0;
            case State::inconsistent:
            case State::failed:
                return fail_with_status(status);
        }
    }
    const Status& status = archiver.finish();
    reporter.report(status);
    return status.state == State::inconsistent || status.state == State::failed
               ? fail_with_status(status)
               : 0;
}

/// Lets the publisher complete its work after the archiver has ended with the exit code `code`.
int finish_publisher(PublisherThread& publisher, const Status& status, int code) {
    if (code == 0) {
        const auto published = stop_wanted() ? ToolResult<void>() : publisher.finish();
        return published ? 0 : report_failure(published.error());
    }
    if (status.state == State::inconsistent || status.code == archiver::ARCHIVE_DIVERGED) {
        publisher.raise_alarm(
            {.code = status.code.value_or(follow::SOURCE_INCONSISTENT), .text = status.text});
    }
    return code;
}

int run_repair(archive::ObjectStore& store,
               std::span<const std::unique_ptr<follow::Source>> sources, std::string genesis,
               bool json) {
    std::vector<std::string> repaired;
    const auto note_repair = [&repaired](const std::string& file) {
        logger::info("archive", "repaired {}", file);
        repaired.push_back(file);
    };
    const auto report = archiver::repair(
        store, sources,
        {.genesis = std::move(genesis), .repaired = note_repair, .stop = stop_wanted});
    if (!report) {
        logger::flush();
        return report_failure(report.error(), json);
    }
    const auto snapshots =
        archiver::verify_snapshots(store, [&](uint64_t damaged, const ToolError& damage) {
            logger::info("archive", "{}; deleting it", damage.text);
            repaired.push_back(archiver::descriptor_name(damaged));
            return archiver::remove_snapshots(store,
                                              [=](uint64_t number) { return number == damaged; });
        });
    logger::flush();
    if (!snapshots) {
        return report_failure(snapshots.error(), json);
    }
    if (!json) {
        fmt::print("{} is intact up to block {}; files repaired: {}\n", store.name(), report->head,
                   repaired.size());
        return 0;
    }
    jsonrpc::Writer out;
    out.begin_object();
    out.key("number").number(report->head);
    out.key("head").data(report->hash);
    out.key("repaired").begin_array();
    for (const std::string& file : repaired) {
        out.string(file);
    }
    out.end_array().end_object();
    print_json(out.view());
    return 0;
}

/// Verifies the archive's files, and with --policy compares its blocks with the checkpoints.
ToolResult<archive::VerifyReport> verify_blocks(const config::ToolOptions& tool,
                                                archive::ObjectStore& store,
                                                std::optional<PolicyCheck>& check) {
    const SystemClock clock;
    uint64_t reported_ns = clock.monotonic_ns();
    const auto log_progress = [&](const archive::VerifyProgress& at) {
        if (clock.monotonic_ns() - reported_ns >= 2 * NS_PER_SECOND) {
            reported_ns = clock.monotonic_ns();
            logger::info("archive", "verified {} of {} blocks ({} MB)", at.next, at.end,
                         at.bytes >> 20);
        }
    };
    const auto add_block = [&check](const archive::CheckedBlock& block) {
        if (check) {
            check->history.add(block.hash);
        }
    };
    if (check) {
        TRY(const auto earlier,
            attest::read_earlier_checkpoints(store, check->attestation.checkpoint.origin));
        for (const tlog::TreeHead& stored : earlier) {
            check->history.compare_also(stored);
        }
    }
    TRY(const archive::VerifyReport report, archive::verify(store, log_progress, add_block));
    TRY_VOID(finish_policy_check(tool, check));
    return report;
}

ToolResult<void> reject_snapshot(uint64_t /*number*/, const ToolError& damage) {
    return tool_failure(damage.code, damage.text +
                                         "; the blocks are intact. Run 'otento archive "
                                         "--repair' to delete the snapshot");
}

}  // namespace

int run_archive(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    if (tool.from.empty() || tool.archive_location.empty()) {
        return misused("--from and --to are required", line.command);
    }
    if (const auto mistake = check_publisher_flags(tool)) {
        return misused(*mistake, line.command);
    }
    listen_to_stop_signals();
    std::string genesis;
    if (!line.options.genesis.empty()) {
        auto text = text::read_text_file(line.options.genesis, config::GENESIS_BYTES_MAX);
        if (!text) {
            return report_failure(
                {.code = archive::ARCHIVE_GENESIS_REQUIRED, .text = text.error().message},
                tool.json);
        }
        genesis = *std::move(text);
    }
    const auto store = open_archive(tool);
    if (!store) {
        return report_failure(store.error(), tool.json);
    }
    auto sources = open_sources(tool.from);
    if (!sources) {
        return report_failure({.code = follow::SOURCE_UNAVAILABLE, .text = sources.error()},
                              tool.json);
    }
    if (sources->empty()) {
        return misused("--from must list at least one node", line.command);
    }
    if (tool.repair) {
        return run_repair(**store, *sources, std::move(genesis), tool.json);
    }
    const SystemClock clock;
    ArchiveReporter reporter(tool.json, clock);
    archiver::Archiver archiver(
        **store, *std::move(sources), clock,
        {.once = tool.once, .genesis = std::move(genesis), .pause = pause_ms, .stop = stop_wanted});
    logger::info("archive", "archiving blocks from {} to {}", tool.from, tool.archive_location);
    const auto snapshots = start_snapshots(tool);
    if (!snapshots) {
        return report_failure(snapshots.error(), tool.json);
    }
    const auto publisher = start_publisher(tool);
    if (!publisher) {
        return report_failure(publisher.error(), tool.json);
    }
    int code = run_archiver(archiver, reporter, snapshots->get(), tool.once);
    if (*publisher) {
        code = finish_publisher(**publisher, archiver.status(), code);
    }
    logger::flush();
    return code;
}

int run_archive_verify(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    std::signal(SIGPIPE, SIG_IGN);
    const auto store = open_archive(tool);
    if (!store) {
        return report_failure(store.error(), tool.json);
    }
    auto check = begin_policy_check(tool, store->get(), "the archive " + tool.archive_location);
    if (!check) {
        return report_failure(check.error(), tool.json);
    }
    const auto report = verify_blocks(tool, **store, *check);
    logger::flush();
    if (!report) {
        return report_failure(report.error(), tool.json);
    }
    const auto snapshots = archiver::verify_snapshots(**store, reject_snapshot);
    if (!snapshots) {
        return report_failure(snapshots.error(), tool.json);
    }
    if (tool.json) {
        jsonrpc::Writer out;
        out.begin_object();
        out.key("chainId").number(report->identity.chain_id);
        out.key("genesis").data(report->identity.genesis);
        out.key("number").number(report->head);
        out.key("head").data(report->hash);
        out.key("files").number(report->files);
        out.key("bytes").number(report->bytes);
        out.key("snapshots").begin_array();
        for (const uint64_t number : *snapshots) {
            out.number(number);
        }
        out.end_array();
        write_policy_check(out, *check);
        out.end_object();
        print_json(out.view());
    } else if (report->files == 0) {
        fmt::print("{} is intact, but has no blocks yet\n", tool.archive_location);
    } else {
        fmt::print("{} is intact: blocks 0 to {}, {} bytes in {} files, the newest block is {}\n",
                   tool.archive_location, report->head, report->bytes, report->files,
                   to_hex0x(report->hash));
    }
    if (!tool.json && !snapshots->empty()) {
        fmt::print("Snapshots that match the state root of their block: {}\n",
                   fmt::join(*snapshots, ", "));
    }
    fmt::print(tool.json ? stderr : stdout, "{}", describe_policy_check(*check, report->head));
    fmt::print(tool.json ? stderr : stdout,
               "Not checked: seals ('otento audit' checks them) and execution ('otento restore "
               "--execute-all' executes every block)\n");
    if (!snapshots->empty()) {
        fmt::print(tool.json ? stderr : stdout,
                   "Not checked: the field 'epoch' in snapshots, which no root covers. A wrong one "
                   "changes no balance, but keeps a restored node from getting its history\n");
    }
    return 0;
}

}  // namespace otento::apps
