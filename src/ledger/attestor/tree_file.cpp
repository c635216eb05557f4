#include <ledger/attestor/tree_file.hpp>

#include <common/crypto/precompiles.hpp>
#include <common/disk/durable_file.hpp>

#include <filesystem>

namespace otento::attestor {

FixedBytes<RecordCodec::CHECKSUM_BYTES> RecordCodec::checksum_of(const GroupRecord& record) const {
    std::array<uint8_t, RECORD_BYTES> input{};
    std::ranges::copy(checksum_, input.begin());
    std::ranges::copy(record.root, input.begin() + CHECKSUM_BYTES);
    std::ranges::copy(record.last_block, input.begin() + CHECKSUM_BYTES + Hash::SIZE);
    const Hash digest = crypto::sha256(input);
    return FixedBytes<CHECKSUM_BYTES>::from(BytesView(digest).first(CHECKSUM_BYTES));
}

Bytes RecordCodec::encode(std::span<const GroupRecord> records) {
    Bytes out;
    for (const GroupRecord& record : records) {
        checksum_ = checksum_of(record);
        append(out, record.root);
        append(out, record.last_block);
        append(out, checksum_);
    }
    return out;
}

std::vector<GroupRecord> RecordCodec::decode(BytesView in) {
    std::vector<GroupRecord> records;
    for (; in.size() >= RECORD_BYTES; in = in.subspan(RECORD_BYTES)) {
        const GroupRecord record{Hash::from(in.first(Hash::SIZE)),
                                 Hash::from(in.subspan(Hash::SIZE, Hash::SIZE))};
        const auto checksum = checksum_of(record);
        if (!equal(checksum, in.subspan(2 * Hash::SIZE, CHECKSUM_BYTES))) {
            break;
        }
        checksum_ = checksum;
        records.push_back(record);
    }
    return records;
}

bool TreeFile::exists() const {
    std::error_code ignored;
    return std::filesystem::exists(path_, ignored);
}

std::vector<GroupRecord> TreeFile::read() const {
    constexpr size_t RECORDS_PER_READ = 4096;
    RecordCodec codec;
    std::vector<GroupRecord> records;
    for (;;) {
        const auto chunk = disk::read_chunk(path_, records.size() * RecordCodec::RECORD_BYTES,
                                            RECORDS_PER_READ * RecordCodec::RECORD_BYTES);
        const auto more = codec.decode(chunk ? BytesView(*chunk) : BytesView());
        records.insert(records.end(), more.begin(), more.end());
        if (more.size() < RECORDS_PER_READ) {
            return records;
        }
    }
}

Result<void, std::string> TreeFile::keep_only(std::span<const GroupRecord> kept) {
    codec_ = {};
    const size_t bytes = codec_.encode(kept).size();
    std::error_code error;
    if (exists()) {
        std::filesystem::resize_file(path_, bytes, error);
    }
    if (error) {
        return Err("cannot truncate " + path_ + ": " + error.message());
    }
    return {};
}

Result<void, std::string> TreeFile::append(std::span<const GroupRecord> records) {
    return disk::append_chunk(path_, codec_.encode(records), false);
}

}  // namespace otento::attestor
