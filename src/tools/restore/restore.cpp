#include <tools/restore/restore.hpp>

#include <cluster/consensus/seal.hpp>
#include <common/base/clock.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/migrate/block_file.hpp>
#include <tools/restore/restore_plan.hpp>
#include <tools/restore/restore_rules.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <unistd.h>

namespace otento::restore {
namespace {

using migrate::ImportFailure;
using migrate::ImportProgress;
using migrate::ImportReport;

/// The blocks at the start of an archive file that do not exceed the block number or time at which
/// the restore should end.
struct SelectedBlocks {
    size_t bytes = 0;
    /// Whether this archive file is the last one that the restore needs.
    bool last = false;
};

/// Adds up the progress of a restore, which imports each archive file separately, and reports the
/// total to the caller.
class ProgressTotal {
  public:
    ProgressTotal(const archive::Catalog& catalog, uint64_t next, const RestoreOptions& options,
                  const Clock& clock)
        : options_(options), clock_(clock), started_ns_(clock.monotonic_ns()) {
        for (const archive::Segment& segment : catalog.segments) {
            if (segment.last >= next && segment.first <= options.to_block) {
                bytes_total_ += segment.bytes;
            }
        }
    }

    [[nodiscard]] ImportProgress with(const ImportProgress& file) const {
        return {.imported = before_.imported + file.imported,
                .skipped = before_.skipped + file.skipped,
                .transactions = before_.transactions + file.transactions,
                .gas = before_.gas + file.gas,
                .head = file.head,
                .elapsed_ns = clock_.monotonic_ns() - started_ns_,
                .bytes_read = before_.bytes_read + file.bytes_read,
                .bytes_total = bytes_total_};
    }
    void add(const ImportProgress& file) { before_ = with(file); }
    void report(const ImportProgress& file) {
        const uint64_t now_ns = clock_.monotonic_ns();
        if (options_.import.progress && now_ns - reported_ns_ >= options_.import.progress_ns) {
            reported_ns_ = now_ns;
            options_.import.progress(with(file));
        }
    }

  private:
    const RestoreOptions& options_;
    const Clock& clock_;
    const uint64_t started_ns_;
    uint64_t reported_ns_ = 0;
    uint64_t bytes_total_ = 0;
    ImportProgress before_;
};

Result<void, std::string> write_file(const std::string& path, BytesView blocks) {
    TRY(const auto writer, migrate::BlockFileWriter::open(path, false));
    TRY_VOID(writer->write(blocks));
    return writer->finish();
}

}  // namespace

uint64_t block_time_ns(const types::Header& header) noexcept {
    constexpr uint64_t SECONDS_MAX = 1'000'000'000'000;  // GoQuorum's Raft counts nanoseconds.
    if (const auto seal = consensus::read_seal(header)) {
        return seal->timestamp_ns;
    }
    return header.timestamp > SECONDS_MAX ? header.timestamp : header.timestamp * NS_PER_SECOND;
}

migrate::ImportResult restore_blocks(archive::ObjectStore& store, archive::Catalog catalog,
                                     chain::Chain& chain, Executor& executor, Clock& clock,
                                     const RestoreOptions& options) {
    const uint64_t next = chain.head_number() + 1;
    ProgressTotal total(catalog, next, options, clock);
    ImportReport out;
    out.progress.head = chain.head_number();
    const auto failed = [&](const ErrorCode& code, std::string text) {
        return Err(
            ImportFailure{.message = std::move(text), .progress = out.progress, .code = code});
    };

    migrate::ImportOptions import = options.import;
    import.files = {options.scratch};
    import.progress = [&total](const ImportProgress& file) { total.report(file); };
    import.check_last_seal = false;  // The file name already confirms the last block's hash.
    archive::SegmentReader reader(store, catalog, next, chain.head()->hash);
    // A damaged file after the last wanted block must not fail the restore.
    for (SelectedBlocks wanted;
         !wanted.last && !out.stopped && chain.head_number() < options.to_block;) {
        wanted = {};
        const auto run = reader.read([&](const archive::CheckedBlock& block, BytesView encoded) {
            wanted.last = wanted.last || block.header.number > options.to_block ||
                          block_time_ns(block.header) > options.to_time_ns;
            wanted.bytes += wanted.last ? 0 : encoded.size();
            return true;
        });
        if (!run && archive::is_damage(run.error())) {
            return failed(run.error().code,
                          fmt::format("{}; {}", run.error().text,
                                      partial_restore_advice(chain.head_number())));
        }
        if (!run) {
            return failed(run.error().code, run.error().text);
        }
        if (!*run) {
            break;
        }
        if (wanted.bytes == 0) {
            break;
        }
        if (const auto written = write_file(options.scratch, (*run)->blocks().first(wanted.bytes));
            !written) {
            return failed(tool_error::TOOL_STORAGE_FAILED,
                          fmt::format("{} {}", options.scratch, written.error()));
        }
        const auto imported = migrate::import_files(chain, executor, clock, import);
        ::unlink(options.scratch.c_str());
        out.progress = total.with(imported ? imported->progress : imported.error().progress);
        if (!imported) {
            return failed(imported.error().code, imported.error().message);
        }
        total.add(imported->progress);
        out.stopped = imported->stopped;
    }
    return out;
}

std::optional<ToolError> restore_error(const migrate::ImportResult& result,
                                       const std::string& directory, uint64_t head) {
    if (result && !result->stopped) {
        return std::nullopt;
    }
    const ErrorCode code = result ? tool_error::TOOL_INTERRUPTED : result.error().code;
    const std::string advice =
        code == migrate::IMPORT_BLOCK_REJECTED
            ? fmt::format(
                  "The chain may have a fork that is missing from the genesis document used for "
                  "the restore. In that case, {}",
                  INIT_BEFORE_RESTORE)
            : "Run the same command again to continue from the last restored block";
    return ToolError{
        .code = code,
        .text = fmt::format("{}; {} has block {}. {}",
                            result ? "the restore was stopped by a signal" : result.error().message,
                            directory, head, advice)};
}

}  // namespace otento::restore
