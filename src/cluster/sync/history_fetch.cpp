#include <cluster/sync/history_fetch.hpp>

#include <cluster/sync/block_fetch.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <common/base/backoff.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/chain/history.hpp>
#include <ledger/config/datadir.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::sync {
namespace {

constexpr Backoff HISTORY_BACKOFF{.first_ms = 2'000, .max_ms = 60'000};
constexpr auto HISTORY_REPORT_INTERVAL = std::chrono::seconds(10);
constexpr auto HISTORY_FINISH_PAUSE = std::chrono::milliseconds(100);
/// An archive lags a second or two behind the cluster, so one failure does not rule it out.
constexpr int ARCHIVE_ATTEMPTS = 3;

void remove_directory(const std::string& path) {
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
}

}  // namespace

HistoryFetcher::HistoryFetcher(chain::Chain& chain, HistoryFetchOptions options)
    : chain_(chain),
      options_(std::move(options)),
      last_(chain.view()->missing_history()),
      reading_archive_(last_ != 0 && !options_.archives.empty()) {
    thread_ = std::thread([this] { run(); });
}

HistoryFetcher::~HistoryFetcher() {
    stopping_ = true;
    wake_.close();
    thread_.join();
}

void HistoryFetcher::run() {
    step_back();
    if (last_ != 0) {
        logger::info("history", "fetching the history up to block {} in the background", last_);
    }
    for (uint64_t retries = 0; last_ != 0 && !stopping_; ++retries) {
        first_problem_.clear();
        const bool fetched = fetch_from_archives() || fetch_from_members();
        const std::string problem = fmt::format(
            "no archive and no member supplied the history up to block {}{}. Start a member that "
            "has it, or pass an intact archive with --archive",
            last_, first_problem_);
        if (options_.on_stalled) {
            options_.on_stalled(fetched ? std::string() : problem);
        }
        if (fetched) {
            finish();
            break;
        }
        const std::chrono::milliseconds pause(HISTORY_BACKOFF.delay_ms(retries));
        if (!stopping_) {
            logger::warn("history", "{}; retrying in {} s", problem, pause.count() / 1'000);
        }
        (void)wake_.wait_for(pause);
    }
    if (chain_.view()->missing_history() == 0) {
        remove_directory(options_.directory);
    }
    reading_archive_ = false;
}

bool HistoryFetcher::fetch_from_archives() {
    for (auto archive = options_.archives.begin(); archive != options_.archives.end();) {
        // Each archive has its own directory, because they may have different chains.
        const Hash name = crypto::keccak256(bytes_of(archive->location));
        const config::Datadir rebuilt{
            .root = fmt::format("{}/{}-{}", options_.directory, last_, to_hex(name).substr(0, 8))};
        if (const auto executed = rebuild(*archive, rebuilt.root); !executed) {
            warn("the archive " + archive->location, executed.error());
            ++archive;
            continue;
        }
        auto source = open_source(rebuilt.chain());
        const auto copied = source ? copy_from(**source) : Err(source.error());
        if (copied) {
            source->reset();
            std::error_code ignored;  // After a failure, the members supply the blocks.
            if (chain_.view()->blocks_begin() > 1) {
                remove_directory(options_.rebuilt_chain);
                std::filesystem::rename(rebuilt.chain(), options_.rebuilt_chain, ignored);
            }
            return true;
        }
        warn("the archive " + archive->location, copied.error());
        if (source) {
            ++archive;
        } else {  // Executing the same blocks again would give the same result.
            remove_directory(rebuilt.root);
            archive = options_.archives.erase(archive);
        }
    }
    reading_archive_ = false;
    return false;
}

Result<void, std::string> HistoryFetcher::rebuild(const HistoryArchive& archive,
                                                  const std::string& directory) {
    const auto tick = [&](const std::string& progress) {
        return report(fmt::format("executing blocks 1 to {} from the archive {}{}{}", last_,
                                  archive.location, progress.empty() ? "" : ": ", progress));
    };
    Result<void, std::string> executed = Err(std::string("stopped"));
    for (int attempt = 0; attempt < ARCHIVE_ATTEMPTS && !executed && !stopping_; ++attempt) {
        if (attempt != 0) {
            (void)wake_.wait_for(std::chrono::milliseconds(HISTORY_BACKOFF.first_ms));
        }
        executed = archive.rebuild(directory, last_, tick);
    }
    return executed;
}

bool HistoryFetcher::fetch_from_members() {
    if (stopping_) {
        return false;
    }
    // A member that has the first block very probably has the history, too.
    Dialer::Members members;
    Dialer::Members incomplete;
    for (auto& member : options_.members()) {
        const auto first = member_block_source(*member)(1);
        (first && !first->empty() ? members : incomplete).push_back(std::move(member));
    }
    std::ranges::move(incomplete, std::back_inserter(members));
    return std::ranges::any_of(members, [this](const auto& member) {
        const auto fetched = stopping_ ? Err(std::string("stopped")) : fetch_from(*member);
        if (!fetched) {
            warn("a member", fetched.error());
        }
        return fetched.has_value();
    });
}

Result<void, std::string> HistoryFetcher::fetch_from(p2p::Conversation& member) {
    const std::string path = options_.directory + "/member";
    TRY_VOID(fetch_state(member, {.directory = path,
                                  .report = [this](const std::string& text) { report(text); },
                                  .alive = [] {},
                                  .stopping = &stopping_,
                                  .activity = "downloading the history from a member"}));
    const auto source = open_source(path);
    if (!source) {
        remove_directory(path);
        return Err(source.error());
    }
    return copy_from(**source);
}

/// Opens a second database, and checks that it is intact and has the missing history.
Result<std::unique_ptr<chain::Chain>, std::string> HistoryFetcher::open_source(
    const std::string& path) const {
    chain::ChainOptions options = options_.chain;
    options.path = path;
    options.create = false;
    auto source = chain::Chain::open(options);
    if (!source) {
        return Err(source.error().detail);
    }
    TRY_VOID(chain::check_history_source(**source, *chain_.view()));
    TRY_VOID(verify_state(**source));
    return *std::move(source);
}

Result<void, std::string> HistoryFetcher::copy_from(const chain::Chain& source) {
    TRY(oldest_state_, chain::copy_history(source, chain_, [this](uint64_t bytes) {
            return report(fmt::format("storing the history, {} MB written", bytes >> 20));
        }));
    return {};
}

/// Has the chain's thread publish the copied history, and waits for that.
void HistoryFetcher::finish() {
    while (!stopping_ && chain_.view()->missing_history() != 0) {
        options_.on_chain_thread([&chain = chain_, oldest = oldest_state_] {
            // The node handles a failed disk elsewhere, and this loop tries again.
            static_cast<void>(chain.finish_history(oldest).has_value());
        });
        (void)wake_.wait_for(HISTORY_FINISH_PAUSE);
    }
    if (!stopping_) {
        logger::info("history", "finished fetching the history; the oldest state is of block {}",
                     oldest_state_);
    }
}

bool HistoryFetcher::report(const std::string& text) {
    const auto now = std::chrono::steady_clock::now();
    if (now >= next_report_) {
        next_report_ = now + HISTORY_REPORT_INTERVAL;
        logger::info("history", "{}", text);
    }
    return !stopping_;
}

void HistoryFetcher::warn(const std::string& source, const std::string& problem) {
    if (first_problem_.empty()) {
        first_problem_ = fmt::format(" ({}: {})", source, problem);
    }
    if (!stopping_) {
        logger::warn("history", "cannot get the history from {}: {}", source, problem);
    }
}

}  // namespace otento::sync
