#include <cluster/sync/block_fetch.hpp>

#include <cluster/sync/damaged_chain.hpp>
#include <cluster/sync/requests.hpp>
#include <cluster/sync/state_server.hpp>
#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>
#include <ledger/chain/stored_view.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::sync {
namespace {

constexpr uint32_t BLOCKS_TIMEOUT_MS = 10'000;
constexpr auto FETCH_PAUSE = std::chrono::seconds(3);
constexpr uint64_t REPORT_BLOCKS = 50'000;

}  // namespace

BlockSource member_block_source(p2p::Conversation& member) {
    return [&member](uint64_t number) -> Result<std::vector<chain::StoredBlock>, std::string> {
        TRY(const Bytes response, member.ask(encode_request(GetBlocks{number}), BLOCKS_TIMEOUT_MS));
        auto blocks = decode_blocks(response);
        if (!blocks) {
            return Err(std::string("malformed response from a member"));
        }
        return *std::move(blocks);
    };
}

Result<void, BlockFetchError> fetch_blocks(
    chain::Backfill& missing, const BlockSource& source,
    const std::function<bool(uint64_t blocks, uint64_t bytes)>& should_continue) {
    uint64_t count = 0;
    uint64_t bytes = 0;
    for (auto wanted = missing.wanted(); wanted && should_continue(count, bytes);
         wanted = missing.wanted()) {
        const auto blocks = source(*wanted);
        if (!blocks) {
            return Err(BlockFetchError{.text = blocks.error()});
        }
        if (blocks->empty()) {
            return Err(BlockFetchError{
                .text = fmt::format("cannot fetch old blocks: the source (another member or the "
                                    "replaced chain database) does not have block {}",
                                    *wanted),
                .absent = true});
        }
        if (auto added = missing.add(*blocks); !added) {
            return Err(BlockFetchError{.text = std::move(added).error(), .invalid = true});
        }
        count += blocks->size();
        for (const chain::StoredBlock& block : *blocks) {
            bytes += block.block.size() + block.receipts.size();
        }
    }
    return {};
}

BlockFetcher::BlockFetcher(chain::Backfill missing, std::vector<FormerChain> former,
                           std::function<Dialer::Members()> members, std::function<bool()> paused)
    : missing_(std::move(missing)), members_(std::move(members)), paused_(std::move(paused)) {
    for (FormerChain& database : former) {
        former_.push_back({.database = std::move(database), .source = nullptr});
    }
    thread_ = std::thread([this] { run(); });
}

BlockFetcher::~BlockFetcher() {
    stopping_ = true;
    requests_.close();
    thread_.join();
}

void BlockFetcher::repair(uint64_t number) {
    // Ignore reports from the fetcher's own thread, whose repair attempts read the damaged block.
    if (std::this_thread::get_id() != worker_.load()) {
        // If the inbox is full, the next failed read reports the block again.
        static_cast<void>(requests_.try_push(uint64_t{number}));
    }
}

void BlockFetcher::run() {
    worker_ = std::this_thread::get_id();
    step_back();
    while (!stopping_) {
        const bool paused = paused_ && paused_();  // Before the database that ends the pause opens.
        open_former();
        const bool repaired = repair_damaged();
        if (missing_.wanted() && !paused) {
            fetch_missing();
        }
        if (!missing_.wanted()) {
            close_former();
        }
        wait_for_work(!repaired);
    }
}

/// Sleeps until there are blocks to fetch or repair. After a failed repair it always sleeps for
/// FETCH_PAUSE, even if more damaged blocks are reported.
void BlockFetcher::wait_for_work(bool repair_failed) {
    const auto now = std::chrono::steady_clock::now();
    const auto until = repair_failed || missing_.wanted()
                           ? now + FETCH_PAUSE
                           : std::chrono::steady_clock::time_point::max();
    do {
        for (const uint64_t number : requests_.wait_until(until)) {
            damaged_.insert(number);
        }
    } while (repair_failed && !stopping_ && std::chrono::steady_clock::now() < until);
}

// --- Replaced chain databases

void BlockFetcher::open_former() {
    for (OpenChain& former : former_) {
        std::error_code ignored;
        if (former.tried || !missing_.wanted() ||
            !std::filesystem::exists(former.database.path, ignored)) {
            continue;
        }
        former.tried = true;
        chain::ChainOptions options;
        options.path = former.database.path;
        options.create = false;
        options.read_only = true;
        // Damaged blocks are fetched from members.
        options.on_damage = [](const chain::ChainDamage&) {};
        auto opened = chain::ViewSource::open(options);
        if (opened) {
            former.source = *std::move(opened);
        } else {
            logger::warn("blocks",
                         "cannot read old blocks from the replaced chain database; fetching them "
                         "from other members instead: {}",
                         opened.error().text);
        }
    }
}

void BlockFetcher::close_former() {
    last_source_ = nullptr;
    for (const OpenChain& former : std::exchange(former_, {})) {
        std::error_code ignored;
        if (!former.database.damaged) {
            std::filesystem::remove_all(former.database.path, ignored);
        } else if (std::filesystem::exists(former.database.path, ignored)) {
            mark_superseded(former.database.path);
        }
    }
    if (reported_ != 0) {
        logger::info("blocks", "finished fetching old blocks; the chain is complete");
        reported_ = 0;
    }
}

BlockSource BlockFetcher::source_with(p2p::Conversation* member) {
    return [this, member](uint64_t number) -> Result<std::vector<chain::StoredBlock>, std::string> {
        for (OpenChain& former : former_) {
            auto own = former.source ? read_blocks(former.source->blocks, number)
                                     : Result<std::vector<chain::StoredBlock>, std::string>({});
            if (own && !own->empty()) {
                last_source_ = &former;
                return own;
            }
        }
        last_source_ = nullptr;
        return member == nullptr ? std::vector<chain::StoredBlock>()
                                 : member_block_source(*member)(number);
    };
}

// --- Missing blocks

void BlockFetcher::fetch_missing() {
    Dialer::Members members = members_();
    members.push_back(nullptr);
    for (const auto& member : members) {
        fetch_from(member.get());
    }
}

void BlockFetcher::fetch_from(p2p::Conversation* member) {
    const auto fetched = fetch_blocks(missing_, source_with(member), [this](uint64_t, uint64_t) {
        report(*missing_.wanted());
        return !stopping_ && requests_.size() == 0;
    });
    if (fetched) {
        return;
    }
    if (fetched.error().invalid && last_source_ != nullptr) {
        last_source_->source.reset();  // The database returned invalid blocks, so stop using it.
    }
    if (member != nullptr && fetched.error().text != last_error_) {
        last_error_ = fetched.error().text;
        logger::warn("blocks", "cannot fetch more old blocks from a member, will retry: {}",
                     last_error_);
    }
}

void BlockFetcher::report(uint64_t missing) {
    if (reported_ == 0 || missing + REPORT_BLOCKS <= reported_) {
        logger::info("blocks", "fetching old blocks in the background, {} remaining", missing);
        reported_ = missing;
    }
}

// --- Damaged blocks

bool BlockFetcher::repair_damaged() {
    if (damaged_.empty()) {
        return true;
    }
    const Dialer::Members members = members_();
    bool all = true;
    for (const uint64_t number : std::exchange(damaged_, {})) {
        Result<void, std::string> repaired = Err(std::string("no other member is reachable"));
        for (size_t i = 0; i < members.size() && !repaired && !stopping_; ++i) {
            repaired = repair_from(members[i].get(), number);
        }
        if (repaired) {
            logger::warn("blocks", "block {} was damaged on this disk and has been repaired",
                         number);
        } else if (repaired.error() != last_error_) {
            last_error_ = repaired.error();
            logger::error(
                "blocks",
                "block {} is damaged on this disk and could not be fetched from another member: {}",
                number, last_error_);
        }
        all = all && repaired;
    }
    return all;
}

Result<void, std::string> BlockFetcher::repair_from(p2p::Conversation* member, uint64_t number) {
    TRY(auto repair, missing_.repair(number));
    TRY(const auto blocks, source_with(member)(repair.wanted()));
    if (blocks.empty()) {
        return Err(fmt::format("the member that was asked for the repair does not have block {}",
                               repair.wanted()));
    }
    return repair.apply(blocks);
}

}  // namespace otento::sync
