#include <cluster/sync/archive_start.hpp>

#include <common/disk/durable_file.hpp>
#include <ledger/chain/block_store.hpp>
#include <ledger/config/datadir.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::sync {
namespace {

using EncodedBlocks = std::vector<std::shared_ptr<const Bytes>>;

/// Returns the total size of the files below `directory`, which another process may be changing.
uint64_t bytes_below(const std::string& directory) {
    uint64_t total = 0;
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(directory, error), end;
         !error && entry != end; entry.increment(error)) {
        std::error_code unreadable;
        const uint64_t size = entry->file_size(unreadable);
        total += unreadable ? 0 : size;
    }
    return total;
}

Result<void, std::string> move_files(const std::string& from, const std::string& to) {
    std::error_code error;
    std::vector<std::filesystem::path> files;
    for (std::filesystem::directory_iterator entry(from, error), end; !error && entry != end;
         entry.increment(error)) {
        files.push_back(entry->path());
    }
    for (size_t i = 0; i < files.size() && !error; ++i) {
        std::filesystem::rename(files[i], to / files[i].filename(), error);
    }
    if (error) {
        return Err(fmt::format("cannot move {} to {}: {}", from, to, error.message()));
    }
    return disk::sync_folder(to);
}

/// Downloads the blocks between the head of `chain` and the target, newest first, and checks that
/// their hashes connect the two.
Result<EncodedBlocks, std::string> download_gap(const chain::Chain& chain,
                                                const BlockSource& source, const CatchUp& wanted) {
    const uint64_t head = chain.head_number();
    EncodedBlocks out;
    uint64_t bytes = 0;
    uint64_t number = wanted.target.number;
    Hash expected = wanted.target.block_hash;
    while (number > head) {
        if (!wanted.keep_going()) {
            return Err(std::string("stopped"));
        }
        TRY(auto batch, source(number));
        if (batch.empty()) {
            return Err(fmt::format("the member does not have block {}", number));
        }
        batch.resize(std::min<uint64_t>(batch.size(), number - head));
        for (chain::StoredBlock& stored : batch) {
            const auto block = types::decode_block(stored.block);
            if (!block || types::header_hash(block->header) != expected) {
                return Err(fmt::format("the member sent an invalid block {}", number));
            }
            expected = block->header.parent_hash;
            --number;
            bytes += stored.block.size();
            out.push_back(std::make_shared<const Bytes>(std::move(stored.block)));
        }
        if (bytes > wanted.bytes_max) {
            return Err(fmt::format(
                "the archive ends at block {}, which is more than {} MB behind the members", head,
                wanted.bytes_max >> 20));
        }
    }
    if (expected != chain.head()->hash) {
        return Err(fmt::format("the members' chain does not contain the archive's block {}", head));
    }
    return out;
}

Result<void, std::string> execute_next(chain::Chain& chain, std::shared_ptr<const Bytes> encoded) {
    const auto failed = [&chain](const std::string& detail) {
        return Err(fmt::format("cannot execute block {}: {}", chain.head_number() + 1, detail));
    };
    const auto decoded = chain::decode_and_recover(std::move(encoded), chain.config());
    if (!decoded) {
        return failed(decoded.error().detail);
    }
    const auto executed = chain.verify(nullptr, *decoded);
    if (!executed) {
        return failed(
            fmt::format("{} {}", to_string(executed.error().error), executed.error().detail));
    }
    if (const auto committed = chain.commit(*executed, 0); !committed) {
        return failed(committed.error().detail);
    }
    return {};
}

/// Writes what a member's database records about the log, which no block or archive contains.
Result<void, std::string> store_position(chain::Chain& chain, const CatchUp& wanted) {
    const chain::BlockStore blocks(chain.store(), chain::BlockStore::first_column(), {});
    auto batch = chain.store().batch();
    blocks.stage_head(batch, *chain.head(), wanted.target.head_index);
    if (const auto written = chain.store().commit(batch); !written) {
        return Err(written.error().text);
    }
    auto done = chain.commit_noop(wanted.target.applied_index,
                                  consensus::encode_member_keys(wanted.members));
    if (done) {
        done = chain.flush();
    }
    return done ? Result<void, std::string>() : Err(done.error().detail);
}

}  // namespace

Result<void, std::string> restore_snapshot(const SnapshotArchive& archive,
                                           const std::string& directory,
                                           const std::function<bool()>& keep_going) {
    std::error_code ignored;
    std::filesystem::remove_all(directory, ignored);
    const config::Datadir restored{.root = directory + "/restore"};
    uint64_t bytes = 0;
    auto changed = std::chrono::steady_clock::now();
    bool stalled = false;
    const auto done = archive.restore(restored.root, [&] {
        const auto now = std::chrono::steady_clock::now();
        if (const uint64_t present = bytes_below(restored.root); present != bytes) {
            bytes = present;
            changed = now;
        }
        stalled = now - changed > archive.stall_timeout;
        return !stalled && keep_going();
    });
    if (!done) {
        return Err(stalled ? fmt::format("the restore made no progress for {} ms",
                                         archive.stall_timeout.count())
                           : done.error());
    }
    TRY_VOID(move_files(restored.chain(), directory));
    // The rest of that data directory describes a new cluster, and must not reach this node.
    std::filesystem::remove_all(restored.root, ignored);
    return {};
}

Result<void, std::string> catch_up(chain::Chain& chain, const BlockSource& source,
                                   const CatchUp& wanted) {
    TRY(EncodedBlocks newest_first, download_gap(chain, source, wanted));
    for (; !newest_first.empty(); newest_first.pop_back()) {
        if (!wanted.keep_going()) {
            return Err(std::string("stopped"));
        }
        TRY_VOID(execute_next(chain, std::move(newest_first.back())));
    }
    return store_position(chain, wanted);
}

}  // namespace otento::sync
