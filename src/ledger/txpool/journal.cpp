#include <common/base/logger.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/txpool/journal.hpp>

namespace otento::txpool {

namespace {

constexpr std::string_view MAGIC = "OTXJRNL1";
constexpr size_t RECORD_HEADER_SIZE = 8;
constexpr size_t RECORD_SIZE_MAX = 4 << 20;  // Far above any pool's limit; bounds a damaged length.
/// Behind damage every place may be a record's, as its length may be what is damaged. Shorter ones
/// only are looked for there, or a large damaged file would be hashed over and over.
constexpr size_t SOUGHT_SIZE_MAX = 256 << 10;

constexpr uint64_t REWRITE_STEP_BYTES = 1 << 20;  // Growth after which a failed one is tried again.

/// First byte of a record that is the time of those that follow it, 8 bytes, big-endian. No
/// transaction begins with it (EIP-2718).
constexpr uint8_t TIME_NOTE = 0x80;
constexpr size_t TIME_NOTE_SIZE = 9;

void append_record(Bytes& out, BytesView payload, const Hash& hash) {
    append_be(out, static_cast<uint32_t>(payload.size()));
    append(out, BytesView{hash}.first(4));
    append(out, payload);
}

/// With the time before it where that has changed.
void append_entry(Bytes& out, const EncodedTransaction& tx, uint64_t& noted_ms) {
    if (std::exchange(noted_ms, tx.accepted_ms) != tx.accepted_ms) {
        Bytes note{TIME_NOTE};
        append_be(note, tx.accepted_ms);
        append_record(out, note, crypto::keccak256(note));
    }
    append_record(out, *tx.encoded, tx.hash);
}

/// Size of the whole record at the front of `in`; 0 if there is none.
[[nodiscard]] size_t record_size(BytesView in, size_t size_max = RECORD_SIZE_MAX) {
    if (in.size() < RECORD_HEADER_SIZE) {
        return 0;
    }
    const size_t size = load_be<uint32_t>(in.data());
    if (size == 0 || size > size_max || in.size() - RECORD_HEADER_SIZE < size) {
        return 0;
    }
    const Hash hash = crypto::keccak256(in.subspan(RECORD_HEADER_SIZE, size));
    return equal(in.subspan(4, 4), BytesView{hash}.first(4)) ? RECORD_HEADER_SIZE + size : 0;
}

/// Bytes from the damaged record at the front of `in` to the next whole one, or to the end.
[[nodiscard]] size_t damaged_size(BytesView in) {
    for (size_t at = 1; at < in.size(); ++at) {
        if (record_size(in.subspan(at), SOUGHT_SIZE_MAX) != 0) {
            return at;
        }
    }
    return in.size();
}

}  // namespace

Result<std::unique_ptr<Journal>, DiskError> Journal::open(disk::Disk& disk, std::string path) {
    std::unique_ptr<Journal> journal(new Journal(disk, std::move(path)));
    TRY_VOID(journal->load());
    return journal;
}

Result<void, DiskError> Journal::load() {
    TRY(file_, disk_.open(path_, disk::OpenMode::open_or_create));
    TRY(const uint64_t size, file_->size());
    Bytes content(size);
    TRY(const size_t read, file_->pread(0, content));
    BytesView rest = BytesView{content}.first(read);
    size_t lost = 0;
    const auto leave_out = [&](size_t bytes) {
        lost += bytes;
        rest = rest.subspan(bytes);
    };
    if (rest.size() <= MAGIC.size()) {
        rest = {};  // Empty; or new, and torn when it was. The first flush begins it.
    } else if (as_text(rest.first(MAGIC.size())) == MAGIC) {
        rest = rest.subspan(MAGIC.size());
        end_ = MAGIC.size();
    } else {
        leave_out(MAGIC.size());
        TRY_VOID(file_->pwrite(0, bytes_of(MAGIC)));
        end_ = MAGIC.size();
    }
    while (!rest.empty()) {
        if (const size_t record = record_size(rest)) {
            take(rest.subspan(RECORD_HEADER_SIZE, record - RECORD_HEADER_SIZE));
            rest = rest.subspan(record);
            end_ = read - rest.size();
        } else {
            leave_out(damaged_size(rest));
        }
    }
    if (lost != 0) {
        logger::warn("txpool",
                     "transaction journal {} is damaged: skipped {} bytes and loaded {} "
                     "transactions; another member has a copy of each lost transaction whose hash "
                     "was returned to a client",
                     path_, lost, loaded_.size());
    }
    tail_ = end_ < size;
    return cut_tail();
}

void Journal::take(BytesView record) {
    if (record.front() != TIME_NOTE) {
        loaded_.push_back({.encoded = std::make_shared<const Bytes>(to_bytes(record)),
                           .hash = crypto::keccak256(record),
                           .accepted_ms = noted_ms_});
    } else if (record.size() == TIME_NOTE_SIZE) {
        noted_ms_ = load_be<uint64_t>(record.data() + 1);
    }
}

void Journal::append(const EncodedTransaction& tx) {
    append_entry(buffer_, tx, noted_ms_);
}

/// Takes back what a failed write may have left behind the last record.
Result<void, DiskError> Journal::cut_tail() {
    if (!tail_) {
        return {};
    }
    TRY(const uint64_t size, file_->size());
    if (size > end_) {
        TRY_VOID(file_->truncate(end_));
    }
    tail_ = false;
    return {};
}

Result<void, DiskError> Journal::flush() {
    torn_ = false;
    if (buffer_.empty()) {
        return {};
    }
    Bytes batch = std::exchange(buffer_, {});
    if (end_ == 0) {
        batch.insert(batch.begin(), MAGIC.begin(), MAGIC.end());
    }
    const uint64_t noted_ms = std::exchange(noted_ms_, UINT64_MAX);  // Unless it is written.
    TRY_VOID(cut_tail());
    if (auto written = file_->pwrite(end_, batch); !written) {
        tail_ = true;
        torn_ = !cut_tail();
        return written;
    }
    noted_ms_ = noted_ms;
    end_ += batch.size();
    return {};
}

Result<void, DiskError> Journal::rewrite(std::span<const EncodedTransaction> txs) {
    const std::string fresh_path = path_ + ".new";
    rewrite_above_ = end_ + REWRITE_STEP_BYTES;  // Unless it succeeds.
    Bytes content = to_bytes(bytes_of(MAGIC));
    uint64_t noted_ms = 0;
    for (const EncodedTransaction& tx : txs) {
        append_entry(content, tx, noted_ms);
    }
    TRY(auto fresh, disk_.open(fresh_path, disk::OpenMode::open_or_create));
    TRY_VOID(fresh->truncate(0));
    TRY_VOID(fresh->pwrite(0, content));
    TRY_VOID(disk_.rename(fresh_path, path_));
    file_ = std::move(fresh);
    end_ = content.size();
    rewrite_above_ = 0;
    tail_ = false;
    noted_ms_ = noted_ms;
    buffer_.clear();
    return {};
}

}  // namespace otento::txpool
