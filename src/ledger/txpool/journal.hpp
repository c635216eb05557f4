// Accepted transactions on disk, so that they survive the process: an append-only file, rewritten
// when most of it is history. Format: README.md. What cannot be read is left out, wherever it
// stands; the records around it stay.
#pragma once

#include <common/disk/disk.hpp>
#include <ledger/types/recovered_transaction.hpp>

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace otento::txpool {

using disk::DiskError;
using types::EncodedTransaction;

/// One owner. Written data is in the operating system's hands: it survives kill -9, not a power
/// failure.
class Journal {
  public:
    /// Opens or creates the file and reads what is in it. Says in the log what it has to leave out.
    [[nodiscard]] static Result<std::unique_ptr<Journal>, DiskError> open(disk::Disk& disk,
                                                                          std::string path);

    /// What the file held when it was opened; once.
    [[nodiscard]] std::vector<EncodedTransaction> take_loaded() noexcept {
        return std::move(loaded_);
    }
    /// Remembers a transaction for the next flush.
    void append(const EncodedTransaction& tx);
    /// Writes what was appended, in one go. After an error it is forgotten, and not in the file
    /// either unless is_torn().
    [[nodiscard]] Result<void, DiskError> flush();
    /// The last flush failed half way, and the disk does not let us take back what it wrote.
    [[nodiscard]] bool is_torn() const noexcept { return torn_; }
    /// Replaces the content.
    [[nodiscard]] Result<void, DiskError> rewrite(std::span<const EncodedTransaction> txs);
    /// Whether it is larger than that, and has grown since rewrite() last failed.
    [[nodiscard]] bool outgrows(uint64_t bytes) const noexcept {
        return end_ > bytes && end_ > rewrite_above_;
    }

  private:
    Journal(disk::Disk& disk, std::string path) : disk_(disk), path_(std::move(path)) {}
    [[nodiscard]] Result<void, DiskError> load();
    void take(BytesView record);
    [[nodiscard]] Result<void, DiskError> cut_tail();

    disk::Disk& disk_;
    std::string path_;
    std::unique_ptr<disk::File> file_;
    uint64_t end_ = 0;   ///< Where the next record goes.
    bool tail_ = false;  ///< Something may lie behind `end_`.
    bool torn_ = false;
    uint64_t rewrite_above_ = 0;
    uint64_t noted_ms_ = 0;  ///< Time that the next record would be read with.
    Bytes buffer_;
    std::vector<EncodedTransaction> loaded_;
};

}  // namespace otento::txpool
