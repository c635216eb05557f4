// The node's steps that concern its chain: opening it, and what takes its place where its database
// is damaged (docs/adr/0010-old-blocks-follow.md).
#include <cluster/storage/durable_file.hpp>
#include <cluster/sync/damaged_chain.hpp>
#include <cluster/sync/join_file.hpp>
#include <cluster/sync/log_reach.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <ledger/config/genesis.hpp>
#include <server/datadir/chain_rules.hpp>
#include <server/node/node_parts.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::node {
namespace {

constexpr uint64_t LOOK_OVER_BYTES_MAX = 256 << 20;  // Read in a second or two.

/// What a chain can be had from again.
struct Substitute {
    raft::Index replayed = 0;              ///< The raft log makes it, up to here; 0: it does not.
    std::vector<p2p::Endpoint> members{};  ///< They have its state.

    [[nodiscard]] bool exists() const noexcept { return replayed != 0 || !members.empty(); }
};

Substitute find_substitute(storage::Disk& disk, const std::string& log_directory,
                           const Datadir& datadir) {
    Substitute out;
    if (const auto log = sync::inspect_log(disk, log_directory)) {
        out.replayed = log->makes_chain ? log->last_index : 0;
        out.members = log->others;
    } else if (const auto joined = sync::read_joined(datadir.joined()); joined && *joined) {
        out.members = sync::endpoints_of((*joined)->configuration, (*joined)->raft_id);
    }
    return out;
}

}  // namespace

/// As opposed to a folder of another chain, or one that is in use.
bool Node::Parts::is_damage(chain::ChainError error) const {
    return error == chain::ChainError::corrupt ||
           (error == chain::ChainError::storage && !health.damage().empty());
}

Result<void, std::string> Node::Parts::open_chain() {
    TRY_VOID(sync::adopt_state(datadir.incoming(), datadir.chain(), datadir.former_chain()));
    TRY(genesis, datadir::find_genesis(options, datadir));
    TRY_VOID(datadir::add_permission_config(genesis.config, options, datadir));
    network_id = options.network_id.value_or(genesis.config.chain_id);
    chain::ChainOptions wanted = datadir::chain_options(options, datadir, genesis);
    wanted.on_damage = [this](const chain::ChainDamage& damage) { health.report(damage); };
    auto opened = chain::Chain::open(wanted);
    if (!opened && !is_damage(opened.error().error)) {
        return Err(text_of(opened.error(), datadir));
    }
    const std::string damage =
        opened ? sync::damage_of(datadir.chain()).value_or("") : opened.error().detail;
    chain = opened ? *std::move(opened) : nullptr;
    if (!damage.empty()) {
        TRY_VOID(meet_damage(damage));
    }
    if (!chain) {
        TRY(chain, node::open_chain(wanted, datadir));
    }
    rules = datadir::rules_digest(chain->config());
    TRY_VOID(update_kept_genesis());
    TRY_VOID(reach_log());
    logger::info("start", "3 storage: {}", datadir.chain());
    logger::info("start", "4 chain: id {}, genesis {}, head {} {}, applied log entry {}",
                 genesis.config.chain_id, to_hex0x(chain->genesis_hash()), chain->head_number(),
                 to_hex0x(chain->head()->hash), chain->applied_index());
    return {};
}

/// Copies the file of --genesis into the data directory if it is new or its rules have changed. The
/// archiver, `otento export` and `otento recover` use that copy.
Result<void, std::string> Node::Parts::update_kept_genesis() {
    if (options.genesis.empty()) {
        return {};
    }
    if (auto kept = config::load_genesis_outline(datadir.genesis(), true)) {
        TRY_VOID(datadir::add_permission_config(kept->config, options, datadir));
        if (datadir::rules_digest(kept->config) == rules) {
            return {};
        }
        const std::string problem = datadir::rule_change_problem(kept->config, genesis.config,
                                                                 chain->head()->block->header);
        if (!problem.empty()) {
            logger::warn("start", "--genesis changes rules that were already in force: {}",
                         problem);
        }
    }
    TRY(const auto whole, genesis.load());
    types::Genesis updated = *whole;
    // An import has found these, and the operator's file need not state them.
    updated.config.classic = genesis.config.classic;
    updated.config.code_size_max = genesis.config.code_size_max;
    updated.config.code_size_steps = genesis.config.code_size_steps;
    return datadir::keep_genesis(datadir, updated);
}

/// Puts a damaged database aside, so that a new one can be made, unless it still opens and serves
/// better than nothing.
Result<void, std::string> Node::Parts::meet_damage(const std::string& damage) {
    const Substitute substitute = find_substitute(*disk, log_directory(), datadir);
    if (chain && (!substitute.members.empty() || !substitute.exists())) {
        health.report({.block = std::nullopt, .text = damage});
        return {};
    }
    if (!substitute.exists()) {
        return Err(fmt::format(
            "the chain's database is damaged ({}), and neither the raft log nor another member can "
            "replace it: restore a backup of {}; nothing has been changed there",
            damage, datadir.root));
    }
    chain.reset();
    health.clear();
    if (substitute.replayed == 0) {
        TRY_VOID(storage::write_durably(datadir.fetch_wanted(), {}));
    }
    if (const auto marked = sync::mark_damaged(datadir.chain(), damage); !marked) {
        logger::warn("start", "{}", marked.error());
    }
    TRY(const std::string folder, sync::set_aside(datadir.chain()));
    logger::warn("start", "the damaged database is kept in {}; the chain comes again from {}",
                 folder, substitute.replayed != 0 ? "the raft log" : "another member");
    return {};
}

/// A chain that is empty although this node has been a member comes again from the raft log or,
/// like one that ends before the log begins, from another member.
Result<void, std::string> Node::Parts::reach_log() {
    const raft::Index applied = chain->applied_index();
    const bool empty = applied == 0 && chain->head_number() == 0;
    std::error_code ignored;
    const bool fetches = std::filesystem::exists(datadir.fetch_wanted(), ignored);
    if (fetches || (!empty && !sync::is_behind_log(*disk, log_directory(), applied))) {
        return {};
    }
    const auto log = sync::inspect_log(*disk, log_directory());
    if (!log || (log->first_index == 1 && !log->has_blocks)) {
        return {};  // The chain has only begun.
    }
    if (empty && log->makes_chain) {
        replayed_until = log->last_index;
        return {};
    }
    if (log->others.empty()) {
        return Err(fmt::format(
            "the chain in {} ends at log entry {}, where the raft log does not go on, and there is "
            "no other member: restore a backup of {}",
            datadir.chain(), applied, datadir.root));
    }
    logger::warn("start",
                 "the chain ends at log entry {}, where the raft log does not go on: it comes from "
                 "another member",
                 applied);
    return storage::write_durably(datadir.fetch_wanted(), {});
}

/// Whoever began the cluster alone has nobody else in its files.
std::vector<p2p::Endpoint> Node::Parts::members_by_log() {
    return find_substitute(*disk, log_directory(), datadir).members;
}

// --- In service

/// From here on damage is seen to.
void Node::Parts::watch_chain() {
    health.set_handlers({.repair_block = [this](uint64_t number) { block_fetcher->repair(number); },
                         .replace_chain =
                             [this](std::string why) {
                                 static_cast<void>(maintenance.run(
                                     [this, why = std::move(why)] { replace_chain(why); }));
                             }});
    static_cast<void>(maintenance.run([this] { check_chain(); }));
}

/// Whom the ledger does not approve of any more gives its vote up itself, and the leader tells of
/// those that do not answer. When they go is for the autopilot to say.
void Node::Parts::follow_permissions() {
    constexpr uint64_t PAUSE_MS = 2'000;
    if (!ledger || !raft || !chain->config().permissions) {
        return;
    }
    contract_allowlist.refresh(*chain->view());
    if (!options.order.empty()) {
        return;  // etcd ordering removes no member. An excluded node withdraws by itself.
    }
    const auto status = raft->status();
    const uint64_t now_ms = clock.monotonic_ns() / NS_PER_MS;
    for (const uint64_t id : contract_allowlist.unapproved_members(status->configuration)) {
        const bool is_ours = id == status->self || status->leadership.role == raft::Role::leader;
        if (is_ours && now_ms >= sent_away_ms + PAUSE_MS) {
            sent_away_ms = now_ms;
            logger::info("p2p", "member {} is not approved on the ledger and is to leave", id);
            raft->change_membership({.action = consensus::MemberAction::report_gone, .raft_id = id},
                                    [](const consensus::MemberAnswer&) {});
        }
    }
}

/// Damage is found when the node starts, and not when somebody needs what is damaged; where the
/// database is small, and others can replace it.
void Node::Parts::check_chain() {
    const database::KeyValueStore& store = chain->store();
    if (store.statistics().disk_bytes > LOOK_OVER_BYTES_MAX || members_by_log().empty()) {
        return;
    }
    const auto whole = store.verify();
    if (!whole && whole.error().code == database::StoreError::corrupt) {
        health.report({.block = std::nullopt, .text = whole.error().text});
    }
}

/// The database is open and damaged: fetches another one beside it, or makes it from the log.
void Node::Parts::replace_chain(const std::string& why) {
    const auto give_up = [this](std::string advice) {
        logger::error("chain", "{}", advice);
        damage_advice.set(std::make_shared<const std::string>(std::move(advice)));
    };
    const auto before = sync::chains_set_aside(datadir.chain());
    if (!before.empty() && sync::damage_of(before.front()) == why) {
        give_up("the one before had the same damage, so replacing it does not help: report it");
        return;
    }
    if (const auto marked = sync::mark_damaged(datadir.chain(), why); !marked) {
        logger::warn("chain", "the next start does not know of the damage: {}", marked.error());
    }
    const Substitute substitute = find_substitute(*disk, log_directory(), datadir);
    if (!substitute.members.empty()) {
        renew_state(substitute.members);
    } else if (substitute.replayed != 0) {
        restart();
    } else {
        give_up(
            fmt::format("neither the raft log nor another member can replace it: restore a "
                        "backup of {}",
                        datadir.root));
    }
}

void Node::Parts::renew_state(const std::vector<p2p::Endpoint>& members) {
    auto wanted = join_options();
    if (!wanted) {
        logger::error("chain", "the database cannot be replaced: {}", wanted.error());
        return;
    }
    for (const p2p::Endpoint& member : members) {
        wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
    }
    wanted->have = {};
    // A ledger that cannot read what it needs must not lead.
    const auto yield = [this, head = uint64_t{0}]() mutable {
        const uint64_t now = ledger->status()->head;
        if (now == head && pool_index->counts().executable != 0) {
            raft->transfer_leadership(HAND_OVER_MS);
        }
        head = now;
    };
    const auto finished = [this](const std::string& failure) {
        if (failure.empty()) {
            restart();
        } else {
            logger::error("chain", "the database cannot be replaced: {}", failure);
        }
    };
    auto made = std::make_shared<sync::StateRenewal>(*std::move(wanted), yield, finished);
    renewal.with([&](auto& current) { current = std::move(made); });
}

/// What damage means for whoever asks whether this node is ready; empty: there is none.
std::optional<rpc::Readiness> Node::Parts::chain_notice() const {
    const std::string damage = health.damage();
    if (damage.empty()) {
        return std::nullopt;
    }
    const auto advice = damage_advice.get();  // Nobody can help: this node serves what it can.
    const auto running = renewal.with([](const auto& current) { return current; });
    return rpc::Readiness{.ready = advice != nullptr,
                          .reason = fmt::format("the chain's database is damaged ({}): {}", damage,
                                                advice    ? *advice
                                                : running ? running->progress()
                                                          : "it is being replaced")};
}

/// Why nothing can be said of the chain yet; empty: it can.
std::string Node::Parts::replay_notice() const {
    const uint64_t applied = replayed_until == 0 ? 0 : ledger->status()->applied_index;
    return applied >= replayed_until
               ? std::string()
               : fmt::format(
                     "this node's chain was lost and is made again from the raft log, entry "
                     "{} of {}: ask another node",
                     applied, replayed_until);
}

}  // namespace otento::node
