#include <cluster/sync/state_server.hpp>

#include <cluster/storage/crc32c.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <common/disk/durable_file.hpp>
#include <ledger/chain/backfill.hpp>
#include <ledger/chain/history.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::sync {
namespace {

namespace fs = std::filesystem;

/// A database checkpoint younger than this is reused for the next node that requests the state.
constexpr uint64_t SHARE_MS = 20'000;

}  // namespace

Result<std::vector<chain::StoredBlock>, std::string> read_blocks(const chain::BlockStore& store,
                                                                 uint64_t number) {
    std::vector<chain::StoredBlock> out;
    size_t bytes = 0;
    for (; number > 0 && out.size() < BLOCKS_COUNT_MAX; --number) {
        auto found = store.stored_block(number);
        if (!found && out.empty()) {
            return Err(std::move(found).error());
        }
        auto block = found ? *std::move(found) : std::nullopt;
        const size_t size = block ? block->block.size() + block->receipts.size() : 0;
        if (!block || (!out.empty() && bytes + size > CHUNK_BYTES_MAX)) {
            break;
        }
        bytes += size;
        out.push_back(*std::move(block));
    }
    return out;
}

StateServer::StateServer(StateServerOptions options, const database::KeyValueStore& chain,
                         AppliedIndex applied, Clock& clock)
    : options_(std::move(options)),
      chain_(chain),
      blocks_(chain, chain::BlockStore::first_column(), {}),
      applied_(std::move(applied)),
      clock_(clock) {
    std::error_code ignored;
    fs::remove_all(options_.directory, ignored);
    thread_ = std::thread([this] { run(); });
}

StateServer::~StateServer() {
    stop();
}

void StateServer::stop() {
    jobs_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void StateServer::enqueue(const StateRequest& request, Respond respond) {
    (void)jobs_.try_push({.request = request, .respond = std::move(respond)});
}

void StateServer::run() {
    while (!jobs_.closed()) {
        const auto jobs = jobs_.wait_until(std::chrono::steady_clock::now() +
                                           std::chrono::milliseconds(options_.idle_ms / 4 + 1));
        for (const Job& job : jobs) {
            if (jobs_.closed()) {
                break;
            }
            Bytes response =
                std::visit([this](const auto& request) { return serve(request); }, job.request);
            pace(response.size());
            job.respond(std::move(response));
        }
        for (auto* const checkpoint : {&with_history_, &without_history_}) {
            if (*checkpoint && now_ms() > (*checkpoint)->used_ms + options_.idle_ms) {
                delete_checkpoint(*checkpoint);
            }
        }
    }
    delete_checkpoint(with_history_);
    delete_checkpoint(without_history_);
}

void StateServer::delete_checkpoint(std::optional<Checkpoint>& checkpoint) {
    if (checkpoint) {
        std::error_code ignored;
        fs::remove_all(checkpoint->path, ignored);
        checkpoint.reset();
    }
}

Result<StateServer::Checkpoint, std::string> StateServer::create_checkpoint(bool with_history) {
    Checkpoint out;
    uint8_t random[8];
    secure_random(random);
    out.offer.handle = load_be<uint64_t>(random);
    out.path = fmt::format("{}/{:016x}", options_.directory, out.offer.handle);
    std::error_code error;
    fs::create_directories(options_.directory, error);
    // Read the index first: the checkpoint then includes at least the entries up to it.
    out.offer.applied_index = applied_();
    TRY_VOID(with_history ? chain::checkpoint_state(chain_, out.path)
                          : chain::checkpoint_without_history(chain_, out.path));
    for (const auto& entry : fs::directory_iterator(out.path, error)) {
        const uint64_t size = entry.file_size(error);
        out.offer.files.push_back({.name = entry.path().filename().string(), .size = size});
        out.offer.bytes += size;
    }
    if (error) {
        return Err(error.message());
    }
    std::ranges::sort(out.offer.files, {}, &StateFile::name);
    return out;
}

Bytes StateServer::serve(const OpenState& request) {
    const bool with_history =
        !request.history_bytes_max || chain::history_bytes(chain_) <= *request.history_bytes_max;
    auto& checkpoint = with_history ? with_history_ : without_history_;
    if (!checkpoint || checkpoint->outdated || now_ms() > checkpoint->offer.created_ms + SHARE_MS) {
        delete_checkpoint(checkpoint);
        auto made = create_checkpoint(with_history);
        if (!made) {
            logger::warn("state",
                         "cannot create a checkpoint for a member that requested the state: {}",
                         made.error());
            return encode_state_offer({});
        }
        checkpoint = *std::move(made);
        checkpoint->offer.created_ms = now_ms();
        if (!with_history && with_history_) {
            with_history_->outdated = true;  // The new member will need the history up to its head.
        }
        logger::info("state", "sending the state{} to a member: {} files, {} MB",
                     with_history ? "" : " without its history", checkpoint->offer.files.size(),
                     checkpoint->offer.bytes >> 20);
    }
    checkpoint->used_ms = now_ms();
    return encode_state_offer(checkpoint->offer);
}

Bytes StateServer::serve(const ReadState& request) {
    StateChunk chunk;
    auto& checkpoint = with_history_ && with_history_->offer.handle == request.handle
                           ? with_history_
                           : without_history_;
    if (checkpoint && checkpoint->offer.handle == request.handle &&
        request.file < checkpoint->offer.files.size()) {
        const StateFile& file = checkpoint->offer.files[request.file];
        const size_t length = std::min<uint64_t>(request.length, CHUNK_BYTES_MAX);
        auto read = disk::read_chunk(checkpoint->path + "/" + file.name, request.offset, length);
        if (read) {
            chunk.ok = true;
            chunk.data = *std::move(read);
            chunk.crc32c = storage::crc32c(chunk.data);
        }
        checkpoint->used_ms = now_ms();
    }
    return encode_state_chunk(chunk);
}

Bytes StateServer::serve(const GetBlocks& request) {
    const auto blocks = read_blocks(blocks_, request.from);
    if (!blocks) {
        logger::warn("state", "cannot read the blocks that a member requested: {}", blocks.error());
    }
    return encode_blocks(blocks ? *blocks : std::vector<chain::StoredBlock>{});
}

/// Sleeps as needed to keep to the rate limit, so that disk and network capacity remain for new
/// blocks.
void StateServer::pace(size_t bytes) {
    const uint64_t now = clock_.monotonic_ns();
    sent_until_ns_ =
        std::max(sent_until_ns_, now) +
        bytes * (NS_PER_SECOND / 1000) / std::max<uint64_t>(1, options_.bytes_per_second / 1000);
    if (sent_until_ns_ > now + NS_PER_SECOND / 50) {
        std::this_thread::sleep_for(std::chrono::nanoseconds(sent_until_ns_ - now));
    }
}

}  // namespace otento::sync
