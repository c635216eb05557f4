#include <ledger/chain/history.hpp>

#include <common/base/hex.hpp>
#include <ledger/chain/block_store.hpp>
#include <ledger/state/state_listing.hpp>

#include <fmt/core.h>

#include <charconv>

namespace otento::chain {
namespace {

/// Returns the first account with storage whose epoch differs between the two states, if any. No
/// root covers the epoch, but earlier states find their slots through it.
Result<std::optional<Hash>, ReadFault> find_other_epoch(const state::StateReader& theirs,
                                                        const state::StateReader& ours) {
    constexpr size_t ACCOUNTS_AT_ONCE = 4096;
    TRY(const auto all, state::list_state(theirs));
    TRY(const auto own, state::list_state(ours));
    all->skip_preimages();
    own->skip_preimages();
    for (std::optional<Hash> from = Hash{}; from;) {
        TRY(const auto page, all->accounts(*from, ACCOUNTS_AT_ONCE));
        for (const state::ListedAccount& listed : page.items) {
            if (listed.account.storage_root == types::EMPTY_TRIE_ROOT) {
                continue;
            }
            TRY(const auto found, own->accounts(listed.key_hash, 1));
            if (found.items.empty() || found.items[0].storage_epoch != listed.storage_epoch) {
                return std::optional(listed.key_hash);
            }
        }
        from = page.next;
    }
    return std::optional<Hash>();
}

Result<void, std::string> check_epochs(const ChainView& source, const ChainView& view) {
    const auto theirs = source.state_at(view.missing_history());
    const auto ours = view.state_at(view.missing_history());
    if (!theirs || !*theirs || !ours || !*ours) {
        return Err(fmt::format("the state of block {} cannot be read", view.missing_history()));
    }
    const auto other = find_other_epoch(**theirs, **ours);
    if (!other) {
        return Err(other.error().text);
    }
    if (*other) {
        return Err(fmt::format(
            "this node started from a state with a wrong storage epoch for the account with the "
            "hashed address {}; restore it with --execute-all, or replace it",
            to_hex0x(**other)));
    }
    return {};
}

}  // namespace

std::vector<database::ColumnId> history_columns() {
    std::vector<database::ColumnId> out = state::history_columns();
    for (const database::ColumnId column : BlockStore::hash_index_columns()) {
        out.push_back(column);
    }
    return out;
}

uint64_t history_bytes(const database::KeyValueStore& store) {
    uint64_t total = 0;
    for (const database::ColumnId column : history_columns()) {
        for (const char* name :
             {"rocksdb.live-sst-files-size", "rocksdb.cur-size-all-mem-tables"}) {
            const std::string text = store.property(column, name);
            uint64_t bytes = 0;
            std::from_chars(text.data(), text.data() + text.size(), bytes);
            total += bytes;
        }
    }
    return total;
}

Result<void, std::string> check_history_source(const Chain& source, const ChainView& view) {
    const uint64_t last = view.missing_history();
    const auto theirs = source.view();
    if (theirs->missing_history() != 0) {
        return Err(std::string("the source is still fetching its own history"));
    }
    const auto hash = view.hash_of(last);
    if (!hash || !*hash) {
        return Err(fmt::format("the hash of this node's block {} cannot be read", last));
    }
    const auto number = theirs->number_of(**hash);
    if (!number || *number != last) {
        return Err(fmt::format("the source does not have this node's block {}", last));
    }
    return theirs->head_number() == last ? check_epochs(*theirs, view)
                                         : Result<void, std::string>();
}

Result<uint64_t, std::string> copy_history(const Chain& source, Chain& target,
                                           state::RowCopier::Progress progress) {
    const auto view = target.view();
    state::RowCopier copier(source.store(), target.store(), std::move(progress));
    // The blocks that the target already has came with verified index entries.
    const auto of_missing_block = [begin = view->blocks_begin()](BytesView, BytesView value) {
        return value.size() >= sizeof begin && load_be<uint64_t>(value.data()) < begin;
    };
    for (const database::ColumnId column : BlockStore::hash_index_columns()) {
        TRY_VOID(copier.copy(column, {}, of_missing_block));
    }
    return state::copy_state_history(source.store(), copier, view->missing_history());
}

}  // namespace otento::chain
