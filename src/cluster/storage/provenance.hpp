// Whether a log's directory is the one that its node last used, or a copy of it: a restored backup,
// or a directory moved to another disk. A copy may be older than what its node has promised since.
//
// The file `inodes` remembers the numbers that the file system had given to the log's files. They
// stay as long as the files do, and a copy gets others. What is put back below the file system,
// such as a snapshot of a volume, keeps them and cannot be told.
#pragma once

#include <cluster/storage/slot_file.hpp>

#include <map>

namespace otento::storage {

class Provenance {
  public:
    /// Compares `directory`, which must exist, with what is remembered there. A directory without a
    /// memory is no copy.
    [[nodiscard]] static DiskResult<Provenance> open(Disk& disk, const std::string& directory);

    /// True for a copy, from the start that finds out until settle().
    [[nodiscard]] bool copied() const noexcept { return copied_; }
    /// Remembers the files that are there now. To be called before anything is promised.
    [[nodiscard]] DiskResult<void> remember();
    /// The copy has caught up with what its node had promised.
    [[nodiscard]] DiskResult<void> settle();

  private:
    using Inodes = std::map<uint32_t, uint64_t>;  ///< By the checksum of the file's name.

    Provenance(Disk& disk, std::string directory, SlotFile file);
    [[nodiscard]] DiskResult<Inodes> look() const;
    [[nodiscard]] DiskResult<void> write(const Inodes& inodes);

    Disk* disk_;
    std::string directory_;
    SlotFile file_;
    bool copied_ = false;
};

}  // namespace otento::storage
