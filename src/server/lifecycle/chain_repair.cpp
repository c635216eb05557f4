#include <server/lifecycle/chain_repair.hpp>

#include <cluster/sync/damaged_chain.hpp>
#include <common/base/logger.hpp>
#include <server/backend/error_codes.hpp>

#include <fmt/core.h>

namespace otento::lifecycle {

namespace {

/// Only databases up to this size are verified at startup, which takes a second or two.
constexpr uint64_t VERIFY_BYTES_MAX = 256 << 20;

}  // namespace

Result<void, std::string> ChainRepair::start() {
    TRY(auto missing, parts_.chain.backfill());
    std::vector<sync::FormerChain> former = {{.path = parts_.datadir.former_chain()},
                                             {.path = parts_.datadir.rebuilt_chain()}};
    for (std::string& path : sync::quarantined_chains(parts_.datadir.chain())) {
        former.push_back({.path = std::move(path), .damaged = true});
    }
    const auto members = [this, dialer = parts_.settings.dialer()] {
        const auto status = parts_.orderer.status();
        return dialer.reach(status->configuration, status->leadership.leader);
    };
    history_fetcher_ = std::make_unique<sync::HistoryFetcher>(
        parts_.chain,
        sync::HistoryFetchOptions{
            .directory = parts_.datadir.history(),
            .rebuilt_chain = parts_.datadir.rebuilt_chain(),
            .chain = parts_.settings.chain_options(),
            .archives = parts_.settings.archives(),
            .members = members,
            .on_chain_thread =
                [this](std::function<void()> task) { parts_.ledger.post(std::move(task)); },
            .on_stalled =
                [this](std::string problem) {
                    history_problem_.set(std::make_shared<const std::string>(std::move(problem)));
                }});
    block_fetcher_ = std::make_unique<sync::BlockFetcher>(
        std::move(missing), std::move(former), members,
        [history = history_fetcher_.get()] { return history->is_reading_archive(); });
    const auto replace_later = [this](std::string why) {
        static_cast<void>(
            parts_.maintenance.run([this, why = std::move(why)] { replace_database(why); }));
    };
    parts_.health.set_handlers(
        {.repair_block = [this](uint64_t number) { block_fetcher_->repair(number); },
         .replace_chain = replace_later});
    static_cast<void>(parts_.maintenance.run([this] { verify_database(); }));
    return {};
}

void ChainRepair::stop() {
    renewal_.with([](auto& current) { return std::exchange(current, nullptr); }).reset();
    block_fetcher_.reset();
    history_fetcher_.reset();
}

/// Reads a small database completely, so that damage is found at startup rather than by a client.
/// Does nothing if no other member could replace the database.
void ChainRepair::verify_database() {
    const database::KeyValueStore& store = parts_.chain.store();
    if (store.statistics().disk_bytes > VERIFY_BYTES_MAX || parts_.find_sources().members.empty()) {
        return;
    }
    const auto intact = store.verify();
    if (!intact && intact.error().code == database::StoreError::corrupt) {
        parts_.health.report({.block = std::nullopt, .text = intact.error().text});
    }
}

/// Replaces the open, damaged database. It fetches a new one from another member, or restarts the
/// node to rebuild the chain from the Raft log.
void ChainRepair::replace_database(const std::string& damage) {
    const auto give_up = [this](std::string advice) {
        logger::error("chain", "{}", advice);
        advice_.set(std::make_shared<const std::string>(std::move(advice)));
    };
    const auto before = sync::quarantined_chains(parts_.datadir.chain());
    if (!before.empty() && sync::read_damage_reason(before.front()) == damage) {
        give_up(
            "the chain database was already replaced once because of the same damage, so replacing "
            "it again would not help: "
            "report this as a bug");
        return;
    }
    if (const auto marked = sync::mark_damaged(parts_.datadir.chain(), damage); !marked) {
        logger::warn("chain", "cannot mark the chain database as damaged for the next start: {}",
                     marked.error());
    }
    const ChainSources sources = parts_.find_sources();
    if (!sources.members.empty()) {
        fetch_state(sources.members);
    } else if (sources.replay_until != 0) {
        parts_.run_state.request_restart();
    } else {
        give_up(
            fmt::format("neither the raft log nor another member can replace the damaged database: "
                        "restore a backup of {}",
                        parts_.datadir.root));
    }
}

/// Fetches a new database from one of `members` in the background, and then restarts the node.
void ChainRepair::fetch_state(const std::vector<p2p::Endpoint>& members) {
    auto wanted = parts_.settings.join_options();
    if (!wanted) {
        logger::error("chain", "the damaged database cannot be replaced: {}", wanted.error());
        return;
    }
    for (const p2p::Endpoint& member : members) {
        wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
    }
    wanted->have = {};
    // If transactions wait and no block is made, the damage may be the cause: stop leading.
    const auto yield = [this, head = uint64_t{0}]() mutable {
        const uint64_t now = parts_.ledger.status()->head;
        if (now == head && parts_.pool->counts().executable != 0) {
            parts_.orderer.transfer_leadership(runtime::LEADERSHIP_TRANSFER_TIMEOUT_MS);
        }
        head = now;
    };
    const auto finished = [this](const std::string& failure) {
        if (failure.empty()) {
            parts_.run_state.request_restart();
        } else {
            logger::error("chain", "the damaged database cannot be replaced: {}", failure);
        }
    };
    auto made = std::make_shared<sync::StateRenewal>(*std::move(wanted), yield, finished);
    renewal_.with([&](auto& current) { current = std::move(made); });
}

std::optional<rpc::Readiness> ChainRepair::damage_notice() const {
    const std::string damage = parts_.health.damage();
    if (damage.empty()) {
        return std::nullopt;
    }
    const auto advice = advice_.get();
    const auto running = renewal_.with([](const auto& current) { return current; });
    const std::string remedy = advice    ? *advice
                               : running ? running->progress()
                                         : "the node is replacing the database with a rebuilt copy";
    return rpc::Readiness{
        .ready = advice != nullptr,
        .reason = fmt::format("the chain's database is damaged ({}): {}", damage, remedy),
        .code = backend::DATABASE_DAMAGED.name};
}

std::string ChainRepair::history_notice() const {
    const auto problem = history_problem_.get();
    return problem ? *problem : std::string();
}

std::string ChainRepair::replay_notice() const {
    const uint64_t applied = replay_until_ == 0 ? 0 : parts_.ledger.status()->applied_index;
    if (applied >= replay_until_) {
        return {};
    }
    return fmt::format(
        "this node's chain was lost and is being rebuilt from the raft log (entry {} of {}): send "
        "the request to another node",
        applied, replay_until_);
}

}  // namespace otento::lifecycle
