#include <server/lifecycle/history_archives.hpp>

#include <server/datadir/restored_from.hpp>
#include <server/lifecycle/sibling_process.hpp>

#include <filesystem>

namespace otento::lifecycle {
namespace {

/// The value of --cache for the rebuild, which shares the machine with the node.
constexpr const char* REBUILD_CACHE_MB = "128";

/// Copies the node's genesis file, whose rules may be newer than the archive's, unless an earlier
/// attempt has done so. Without that file, the rebuild uses the archive's rules.
void copy_genesis(const config::Datadir& from, const config::Datadir& to) {
    namespace fs = std::filesystem;
    std::error_code error;
    const std::string unfinished = to.genesis() + ".unfinished";
    fs::create_directories(to.geth(), error);
    if (!fs::exists(to.genesis(), error) &&
        fs::copy_file(from.genesis(), unfinished, fs::copy_options::overwrite_existing, error)) {
        fs::rename(unfinished, to.genesis(), error);
    }
}

datadir::ArchiveLocation named_archive(const config::NodeOptions& options) {
    return {.location = options.archive,
            .endpoint = options.archive_endpoint,
            .region = options.archive_region};
}

/// Returns the arguments of `otento-tools` for a restore, without the data directory.
std::vector<std::string> restore_arguments(const char* mode,
                                           const datadir::ArchiveLocation& archive,
                                           uint64_t history_blocks) {
    std::vector<std::string> common{"restore",   mode,
                                    "--from",    archive.location,
                                    "--cache",   REBUILD_CACHE_MB,
                                    "--history", std::to_string(history_blocks)};
    for (const auto& [flag, value] :
         {std::pair("--endpoint", archive.endpoint), std::pair("--region", archive.region)}) {
        if (!value.empty()) {
            common.insert(common.end(), {flag, value});
        }
    }
    return common;
}

sync::HistoryArchive history_archive(const datadir::ArchiveLocation& archive,
                                     const config::Datadir& datadir, uint64_t history_blocks) {
    const auto common = restore_arguments("--execute-all", archive, history_blocks);
    const auto rebuild = [common, datadir](const std::string& directory, uint64_t last,
                                           const std::function<bool(const std::string&)>& tick) {
        copy_genesis(datadir, {.root = directory});
        std::vector<std::string> words = common;
        words.insert(words.end(), {"--datadir", directory, "--to-block", std::to_string(last)});
        return supervise_sibling("otento-tools", words, tick);
    };
    return {.location = archive.location, .rebuild = rebuild};
}

}  // namespace

std::vector<sync::HistoryArchive> history_archives(const config::NodeOptions& options,
                                                   const config::Datadir& datadir) {
    std::vector<sync::HistoryArchive> out;
    const auto restored = datadir::read_restored_from(datadir);
    if (restored) {
        out.push_back(history_archive(*restored, datadir, options.history_blocks));
    }
    const datadir::ArchiveLocation named = named_archive(options);
    if (!named.location.empty() && named != restored) {
        out.push_back(history_archive(named, datadir, options.history_blocks));
    }
    return out;
}

std::optional<sync::SnapshotArchive> snapshot_archive(const config::NodeOptions& options,
                                                      const config::Datadir& datadir) {
    if (options.archive.empty()) {
        return std::nullopt;
    }
    const auto common =
        restore_arguments("--require-snapshot", named_archive(options), options.history_blocks);
    const auto restore = [common, datadir](const std::string& directory,
                                           const std::function<bool()>& tick) {
        copy_genesis(datadir, {.root = directory});
        std::vector<std::string> words = common;
        words.insert(words.end(), {"--datadir", directory});
        return supervise_sibling("otento-tools", words,
                                 [&tick](const std::string&) { return tick(); });
    };
    return sync::SnapshotArchive{.location = options.archive, .restore = restore};
}

}  // namespace otento::lifecycle
