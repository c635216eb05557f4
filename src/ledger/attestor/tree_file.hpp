// The file in which a node keeps the hashes of its block tree between starts. It is derived from
// the chain and may be deleted while the node is stopped.
//
// Each record describes one group of GROUP_BLOCKS blocks, starting at block 0:
//   root of the group's subtree (32) || hash of its last block (32) || checksum (8)
// The checksum is the start of SHA-256(previous record's checksum || root || hash), with eight zero
// bytes before the first record. A valid record therefore vouches for all records before it.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <span>
#include <string>
#include <vector>

namespace otento::attestor {

/// The height of a group's subtree.
inline constexpr unsigned GROUP_LEVEL = 8;
inline constexpr uint64_t GROUP_BLOCKS = uint64_t{1} << GROUP_LEVEL;

struct GroupRecord {
    Hash root;
    Hash last_block;

    friend bool operator==(const GroupRecord&, const GroupRecord&) = default;
};

/// Encodes and decodes the records of one file in order.
class RecordCodec {
  public:
    static constexpr size_t CHECKSUM_BYTES = 8;
    static constexpr size_t RECORD_BYTES = 2 * Hash::SIZE + CHECKSUM_BYTES;

    /// Returns the bytes of the next records.
    [[nodiscard]] Bytes encode(std::span<const GroupRecord> records);
    /// Returns the next records, up to the first one that is incomplete or damaged.
    [[nodiscard]] std::vector<GroupRecord> decode(BytesView in);

  private:
    [[nodiscard]] FixedBytes<CHECKSUM_BYTES> checksum_of(const GroupRecord& record) const;

    FixedBytes<CHECKSUM_BYTES> checksum_;
};

/// Reads and extends the file. One thread owns it. It does not sync, because a lost or incomplete
/// record is computed again.
class TreeFile {
  public:
    explicit TreeFile(std::string path) : path_(std::move(path)) {}

    [[nodiscard]] bool exists() const;
    /// Returns the records up to the first one that is damaged or cannot be read.
    [[nodiscard]] std::vector<GroupRecord> read() const;
    /// Cuts the file off after `kept`, which must be the first records of read().
    [[nodiscard]] Result<void, std::string> keep_only(std::span<const GroupRecord> kept);
    /// Appends records. Call keep_only() before the first call, and after an error.
    [[nodiscard]] Result<void, std::string> append(std::span<const GroupRecord> records);

  private:
    const std::string path_;
    RecordCodec codec_;
};

}  // namespace otento::attestor
