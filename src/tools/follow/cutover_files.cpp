#include <tools/follow/cutover_files.hpp>

#include <common/base/logger.hpp>
#include <ledger/config/datadir.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <unistd.h>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace otento::follow {
namespace {

constexpr uint32_t LOCK_RETRY_MS = 200;
/// Content of the cutover request file when `otento follow` should stop at the source node's head
/// rather than at a given block.
constexpr const char* REQUEST_AT_HEAD = "head";

std::string request_path(const std::string& root) {
    return root + "/geth/cutover-request";
}

std::string record_path(const std::string& root) {
    return root + "/geth/cutover.json";
}

std::optional<std::string> read_file(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return std::nullopt;
    }
    return std::string(std::istreambuf_iterator<char>(in), {});
}

bool write_file(const std::string& path, const std::string& text) {
    std::ofstream out(path, std::ios::binary | std::ios::trunc);
    out << text;
    out.close();
    return out.good();
}

void remove_request(const std::string& root) {
    std::error_code error;
    std::filesystem::remove(request_path(root), error);
}

/// Returns whether another process holds RocksDB's lock on the chain. This process must not have
/// the chain open, because closing any descriptor of the lock file would release its lock.
bool is_chain_locked(const std::string& root) {
    const std::string path = config::Datadir{.root = root}.chain() + "/LOCK";
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) {
        return false;
    }
    struct flock lock{};
    lock.l_type = F_WRLCK;
    const bool locked = ::fcntl(descriptor, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    ::close(descriptor);
    return locked;
}

}  // namespace

std::optional<CutoverRequest> read_cutover_request(const std::string& datadir) {
    const auto text = read_file(request_path(datadir));
    if (!text) {
        return std::nullopt;
    }
    if (*text == REQUEST_AT_HEAD) {
        return CutoverRequest{};
    }
    uint64_t height = 0;
    const char* const end = text->data() + text->size();
    const auto [parsed, error] = std::from_chars(text->data(), end, height);
    if (error != std::errc() || parsed != end) {
        return std::nullopt;
    }
    return CutoverRequest{.height = height};
}

Result<void, std::string> take_over_chain(const std::string& datadir,
                                          const TakeOverOptions& options,
                                          const std::function<Result<void, std::string>()>& open) {
    for (uint64_t waited_ms = 0;; waited_ms += LOCK_RETRY_MS) {
        // The follower may exit just after the attempt, so the lock is also tested before it.
        const bool was_locked = is_chain_locked(datadir);
        auto opened = open();
        if (opened || !(was_locked || is_chain_locked(datadir)) || waited_ms > options.timeout_ms) {
            remove_request(datadir);
            return opened;
        }
        if (waited_ms == 0) {
            logger::info(
                "cutover",
                "asking the 'otento follow' process that uses the data directory {} to exit",
                datadir);
            const auto& height = options.request.height;
            if (!write_file(request_path(datadir),
                            height ? std::to_string(*height) : REQUEST_AT_HEAD)) {
                return Err(
                    fmt::format("cannot write {}; check its permissions and the free disk space",
                                request_path(datadir)));
            }
        }
        if (!options.pause(LOCK_RETRY_MS)) {
            remove_request(datadir);
            return Err(std::string("interrupted while waiting for 'otento follow' to exit"));
        }
    }
}

bool write_cutover_record(const std::string& datadir, const std::string& text) {
    return write_file(record_path(datadir), text + "\n");
}

std::optional<std::string> read_cutover_record(const std::string& datadir) {
    return read_file(record_path(datadir));
}

}  // namespace otento::follow
