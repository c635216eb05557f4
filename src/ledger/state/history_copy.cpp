#include <ledger/state/history_copy.hpp>

#include <common/crypto/keccak.hpp>
#include <ledger/state/change_record.hpp>
#include <ledger/state/columns.hpp>
#include <ledger/state/head_record.hpp>

namespace otento::state {
namespace {

/// Small, because the ledger thread's next commit may have to wait for one batch.
constexpr size_t COPY_BATCH_BYTES = 128 << 10;

Result<Bytes, std::string> required_change_row(const database::KeyValueStore& store,
                                               BytesView key) {
    auto row = store.get(Columns{}(Column::changes), key);
    if (!row) {
        return Err(row.error().text);
    }
    if (!*row) {
        return Err(std::string("a change record of the state is missing"));
    }
    return **std::move(row);
}

Result<HeadRecord, std::string> stored_head(const database::KeyValueStore& store) {
    TRY(const Bytes row, required_change_row(store, bytes_of(HEAD_KEY)));
    const auto head = decode_head(row);
    if (!head) {
        return Err(std::string("the head record of the state is malformed"));
    }
    return *head;
}

}  // namespace

Result<void, std::string> RowCopier::copy(database::ColumnId column, BytesView prefix,
                                          const Filter& wanted) {
    const KeyBuffer end = prefix.empty() ? KeyBuffer() : after_prefix(prefix);
    auto at = from_.iterate(column, {.lower = prefix, .upper = end.view(), .fill_cache = false});
    for (at.seek(prefix); at.valid(); at.next()) {
        if (wanted(at.key(), at.value())) {
            batch_.put(column, at.key(), at.value());
        }
        if (batch_.bytes() >= COPY_BATCH_BYTES) {
            TRY_VOID(write());
        }
    }
    if (const auto status = at.status(); !status) {
        return Err(status.error().text);
    }
    return {};
}

Result<void, std::string> RowCopier::write() {
    bytes_ += batch_.bytes();
    if (const auto written = to_.commit(batch_); !written) {
        return Err(written.error().text);
    }
    if (progress_ && !progress_(bytes_)) {
        return Err(std::string("stopped"));
    }
    return {};
}

std::vector<database::ColumnId> history_columns() {
    return {Columns{}(Column::history), Columns{}(Column::changes)};
}

Result<void, std::string> stage_head_without_history(const database::KeyValueStore& from,
                                                     database::WriteBatch& batch) {
    TRY(HeadRecord head, stored_head(from));
    for (uint64_t number = head.flushed_number + 1; number <= head.number; ++number) {
        const KeyBuffer key = KeyBuffer().add_number(number);
        TRY(const Bytes record, required_change_row(from, key));
        batch.put(Columns{}(Column::changes), key, record);
    }
    head.history_begin = head.flushed_number;
    batch.put(Columns{}(Column::changes), bytes_of(HEAD_KEY), encode_head(head));
    return {};
}

Result<uint64_t, std::string> copy_state_history(const database::KeyValueStore& from,
                                                 RowCopier& copier, uint64_t last) {
    TRY(const HeadRecord head, stored_head(from));
    if (head.flushed_number < last) {
        return Err("the source has not stored the history of block " + std::to_string(last));
    }
    const auto up_to_last = [last](BytesView key) {
        return key.size() >= sizeof last && load_be<uint64_t>(key.last(sizeof last).data()) <= last;
    };
    // Earlier states also read the slots of storage that has since been cleared.
    std::vector<Hash> dropped_areas;
    bool malformed = false;
    TRY_VOID(copier.copy(Columns{}(Column::changes), {}, [&](BytesView key, BytesView value) {
        if (!up_to_last(key)) {
            return false;
        }
        const auto record = decode_change_record(value);
        if (!record) {
            malformed = true;
            return false;
        }
        for (const ChangeRecord::Account& change : record->accounts) {
            if (change.dropped_epoch) {
                dropped_areas.push_back(
                    storage_area(crypto::keccak256(change.address), *change.dropped_epoch));
            }
        }
        return true;
    }));
    if (malformed) {
        return Err(std::string("a change record of the source is malformed"));
    }
    for (const Hash& area : dropped_areas) {
        TRY_VOID(
            copier.copy(Columns{}(Column::slots), area, [](BytesView, BytesView) { return true; }));
    }
    TRY_VOID(copier.copy(Columns{}(Column::code), {}, [](BytesView hash, BytesView code) {
        return equal(hash, crypto::keccak256(code));
    }));
    TRY_VOID(copier.copy(Columns{}(Column::history), {},
                         [&](BytesView key, BytesView) { return up_to_last(key); }));
    TRY_VOID(copier.write());
    return head.history_begin;
}

}  // namespace otento::state
