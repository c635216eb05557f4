#include <cluster/sync/state_server.hpp>

#include <cluster/storage/crc32c.hpp>
#include <cluster/storage/durable_file.hpp>
#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <ledger/chain/backfill.hpp>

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
        if (checkpoint_ && now_ms() > checkpoint_->used_ms + options_.idle_ms) {
            delete_checkpoint();
        }
    }
    delete_checkpoint();
}

void StateServer::delete_checkpoint() {
    if (checkpoint_) {
        std::error_code ignored;
        fs::remove_all(checkpoint_->path, ignored);
        checkpoint_.reset();
    }
}

Result<StateServer::Checkpoint, std::string> StateServer::create_checkpoint() {
    Checkpoint out;
    uint8_t random[8];
    secure_random(random);
    out.offer.handle = load_be<uint64_t>(random);
    out.path = fmt::format("{}/{:016x}", options_.directory, out.offer.handle);
    std::error_code error;
    fs::create_directories(options_.directory, error);
    // Read the index first: the checkpoint then includes at least the entries up to it.
    out.offer.applied_index = applied_();
    if (const auto made = chain::checkpoint_state(chain_, out.path); !made) {
        return Err(made.error());
    }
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

Bytes StateServer::serve(const OpenState&) {
    if (!checkpoint_ || now_ms() > checkpoint_->offer.created_ms + SHARE_MS) {
        delete_checkpoint();
        auto made = create_checkpoint();
        if (!made) {
            logger::warn("state",
                         "cannot create a checkpoint for a member that requested the state: {}",
                         made.error());
            return encode_state_offer({});
        }
        checkpoint_ = *std::move(made);
        checkpoint_->offer.created_ms = now_ms();
        logger::info("state", "sending the state to a member: {} files, {} MB",
                     checkpoint_->offer.files.size(), checkpoint_->offer.bytes >> 20);
    }
    checkpoint_->used_ms = now_ms();
    return encode_state_offer(checkpoint_->offer);
}

Bytes StateServer::serve(const ReadState& request) {
    StateChunk chunk;
    if (checkpoint_ && checkpoint_->offer.handle == request.handle &&
        request.file < checkpoint_->offer.files.size()) {
        const StateFile& file = checkpoint_->offer.files[request.file];
        const size_t length = std::min<uint64_t>(request.length, CHUNK_BYTES_MAX);
        auto read =
            storage::read_chunk(checkpoint_->path + "/" + file.name, request.offset, length);
        if (read) {
            chunk.ok = true;
            chunk.data = *std::move(read);
            chunk.crc32c = storage::crc32c(chunk.data);
        }
        checkpoint_->used_ms = now_ms();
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
