#include <cluster/storage/provenance.hpp>

#include <cluster/storage/crc32c.hpp>
#include <cluster/storage/log_segment.hpp>

#include <algorithm>

namespace otento::storage {
namespace {

constexpr uint8_t INODES_VERSION = 1;
constexpr size_t INODES_HEADER_BYTES = 2;  // One byte for the version and one for the copy flag.
constexpr size_t FILE_BYTES = 4 + 8;
constexpr size_t FILES_MAX = 100;

/// Returns true for files that are written in place and never replaced, and so keep their inode.
bool keeps_inode(const std::string& name) {
    return name == "vote" || name == "base" || parse_segment_name(name).has_value();
}

}  // namespace

Provenance::Provenance(Disk& disk, std::string directory, SlotFile file)
    : disk_(&disk), directory_(std::move(directory)), file_(std::move(file)) {}

DiskResult<Provenance> Provenance::open(Disk& disk, const std::string& directory) {
    TRY(SlotFile file,
        SlotFile::open(disk, directory, "inodes", INODES_HEADER_BYTES + FILES_MAX * FILE_BYTES));
    Provenance out(disk, directory, std::move(file));
    const std::optional<Bytes>& known = out.file_.value();
    if (!known || known->size() < INODES_HEADER_BYTES || known->front() != INODES_VERSION) {
        return out;
    }
    out.copied_ = (*known)[1] != 0;
    TRY(const Inodes present, out.read_inodes());
    for (size_t at = INODES_HEADER_BYTES; at + FILE_BYTES <= known->size(); at += FILE_BYTES) {
        const auto file_now = present.find(load_be<uint32_t>(known->data() + at));
        out.copied_ =
            out.copied_ || (file_now != present.end() &&
                            file_now->second != load_be<uint64_t>(known->data() + at + 4));
    }
    return out;
}

DiskResult<Provenance::Inodes> Provenance::read_inodes() const {
    TRY(std::vector<std::string> names, disk_->list(directory_));
    std::erase_if(names, [](const std::string& name) { return !keeps_inode(name); });
    // The names are sorted, so this keeps `vote`, `base` and the newest segments, which matter
    // most.
    if (names.size() > FILES_MAX) {
        names.erase(names.begin(), names.end() - FILES_MAX);
    }
    Inodes out;
    for (const std::string& name : names) {
        TRY(out[crc32c(bytes_of(name))], disk_->inode(directory_ + "/" + name));
    }
    return out;
}

DiskResult<void> Provenance::write(const Inodes& inodes) {
    Bytes out{INODES_VERSION, static_cast<uint8_t>(copied_ ? 1 : 0)};
    for (const auto& [name, inode] : inodes) {
        append_be<uint32_t>(out, name);
        append_be<uint64_t>(out, inode);
    }
    return file_.value() == out ? DiskResult<void>() : file_.write(out);
}

DiskResult<void> Provenance::remember() {
    TRY(const Inodes present, read_inodes());
    return write(present);
}

DiskResult<void> Provenance::settle() {
    copied_ = false;
    return remember();
}

}  // namespace otento::storage
