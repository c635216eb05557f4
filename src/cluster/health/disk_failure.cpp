#include <cluster/health/disk_failure.hpp>

#include <common/base/backoff.hpp>

#include <algorithm>

namespace otento::health {
namespace {

disk::DiskResult<void> probe_folder(disk::Disk& disk, const std::string& folder) {
    const std::string path = folder + "/trial.tmp";
    const auto write = [&]() -> disk::DiskResult<void> {
        TRY(const auto file, disk.open(path, disk::OpenMode::open_or_create));
        TRY_VOID(file->preallocate(PROBE_BYTES));
        return file->sync();
    };
    auto written = write();
    static_cast<void>(disk.remove(path));
    return written;
}

}  // namespace

std::optional<disk::DiskError> probe_disk(disk::Disk& disk,
                                          const std::vector<std::string>& folders) {
    for (const std::string& folder : folders) {
        if (auto probed = probe_folder(disk, folder); !probed) {
            return std::move(probed).error();
        }
    }
    return std::nullopt;
}

bool is_transient(const std::optional<disk::DiskError>& error) noexcept {
    return error &&
           (error->code == disk::DiskError::no_space || error->code == disk::DiskError::io);
}

uint64_t RestartBackoff::next_ms(uint64_t now_ms) {
    constexpr Backoff BACKOFF{.first_ms = 1'000, .max_ms = 30'000};
    if (now_ms - last_ms_ >= RESET_AFTER_MS) {
        restarts_ = 0;
    }
    const uint64_t pause_ms = restarts_ == 0 ? 0 : BACKOFF.delay_ms(restarts_ - 1);
    ++restarts_;
    last_ms_ = now_ms + pause_ms;
    return pause_ms;
}

}  // namespace otento::health
