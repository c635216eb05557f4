// Detects whether a Raft log directory is a copy, such as a restored backup or a directory moved to
// another disk. A copy may lack votes and entries that the node has acknowledged since.
//
// The file `inodes` records the inode numbers of the log's files. A file keeps its number, and a
// copy gets a different one. A restore below the file system, such as a volume snapshot, preserves
// the numbers and cannot be detected.
#pragma once

#include <cluster/storage/slot_file.hpp>

#include <map>

namespace otento::storage {

class Provenance {
  public:
    /// Compares the inode numbers in `directory`, which must exist, with the recorded ones. A
    /// directory without a record is not treated as a copy.
    [[nodiscard]] static DiskResult<Provenance> open(Disk& disk, const std::string& directory);

    /// Returns true if the Raft log directory was found to be a copy, such as a restored backup,
    /// and may therefore be out of date. This stays true across restarts until settle() is called.
    [[nodiscard]] bool copied() const noexcept { return copied_; }
    /// Records the inode numbers of the Raft log's files, so that a later start can detect a copied
    /// directory. Call it before the node votes or acknowledges entries.
    [[nodiscard]] DiskResult<void> remember();
    /// Stops treating the Raft log directory as a possibly outdated copy. Call it once the log has
    /// caught up with everything that the node may have acknowledged.
    [[nodiscard]] DiskResult<void> settle();

  private:
    /// Inode numbers, keyed by the CRC-32C of the file name.
    using Inodes = std::map<uint32_t, uint64_t>;

    Provenance(Disk& disk, std::string directory, SlotFile file);
    [[nodiscard]] DiskResult<Inodes> read_inodes() const;
    [[nodiscard]] DiskResult<void> write(const Inodes& inodes);

    Disk* disk_;
    std::string directory_;
    SlotFile file_;
    bool copied_ = false;
};

}  // namespace otento::storage
