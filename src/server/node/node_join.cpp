// The node's steps that concern its place in the cluster.
#include <cluster/health/member_watch.hpp>
#include <cluster/storage/durable_file.hpp>
#include <cluster/sync/damaged_chain.hpp>
#include <cluster/sync/generation.hpp>
#include <cluster/sync/state_fetch.hpp>
#include <server/node/node_parts.hpp>

#include <cluster/consensus/membership.hpp>
#include <common/base/logger.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::node {
namespace {

constexpr auto FIRST_WORD_PATIENCE = std::chrono::seconds(1);
constexpr auto REFUSAL_PATIENCE = std::chrono::seconds(3);
constexpr auto LEAVE_PATIENCE = std::chrono::seconds(2);
constexpr auto HEIR_PATIENCE = std::chrono::seconds(60);
constexpr auto HAND_ON_PATIENCE = std::chrono::seconds(3);
constexpr auto HAND_ON_PAUSE = std::chrono::milliseconds(20);

}  // namespace

/// Who we are; false if the cluster has to be asked, or its state to be fetched.
Result<bool, std::string> Node::Parts::take_place() {
    if (!options.order.empty()) {
        return take_place_in_etcd();
    }
    TRY(place, sync::find_member_identity(options, datadir, *disk, log_directory(), public_key));
    TRY_VOID(return_to_raft());
    if (place.raft_id == 0 && chain->config().rule_set == types::RuleSet::ethereum) {
        // A chain that was imported to be looked at has no members to wait for.
        place.raft_id = 1;
        place.bootstrap.members = {
            {.id = place.raft_id,
             .voter = true,
             .address = consensus::encode_member({.raft_id = place.raft_id,
                                                  .node_key = public_key,
                                                  .host = options.listen_host,
                                                  .p2p_port = options.p2p_port,
                                                  .raft_port = options.raft_port})}};
    }
    raft_id = place.raft_id;
    std::error_code ignored;
    return raft_id != 0 && !std::filesystem::exists(datadir.fetch_wanted(), ignored);
}

rpc::NodeInfo Node::Parts::own_info() const {
    const uint16_t p2p_port = network ? network->p2p_port() : options.p2p_port;
    const std::string& host =
        options.advertise_host.empty() ? options.listen_host : options.advertise_host;
    return {.self = backend::to_cluster_member({.raft_id = raft_id,
                                                .node_key = public_key,
                                                .host = host,
                                                .p2p_port = p2p_port,
                                                .raft_port = options.raft_port}),
            .listen_host = options.listen_host,
            .listen_port = p2p_port,
            .datadir = datadir.root,
            .rules = rules};
}

sync::Dialer Node::Parts::dialer() const {
    return {.secret_key = node_key,
            .own_key = public_key,
            .network_id = network_id,
            .genesis_hash = chain->genesis_hash()};
}

/// A chain that began with a fetched state gets the blocks of before while it is in service.
Result<void, std::string> Node::Parts::complete_chain() {
    TRY(auto missing, chain->backfill());
    std::vector<sync::FormerChain> former = {{.path = datadir.former_chain()}};
    for (std::string& path : sync::chains_set_aside(datadir.chain())) {
        former.push_back({.path = std::move(path), .damaged = true});
    }
    block_fetcher = std::make_unique<sync::BlockFetcher>(
        std::move(missing), std::move(former), [this, dialer = dialer()] {
            const auto status = raft->status();
            return dialer.reach(status->configuration, status->leadership.leader);
        });
    watch_chain();
    log_index = std::make_unique<runtime::LogIndexHost>(*chain);
    return {};
}

Result<sync::JoinOptions, std::string> Node::Parts::join_options() const {
    sync::JoinOptions out;
    TRY(out.names, sync::JoinNames::parse(options.join));
    out.dialer = dialer();
    out.own = {.raft_id = 0,
               .node_key = public_key,
               .host = options.advertise_host,
               .p2p_port = options.p2p_port,
               .raft_port = options.raft_port,
               .spare = options.bootstrap_expect != 0};
    out.token = options.join_token;
    out.files = {.joined = datadir.joined(),
                 .incoming = datadir.incoming(),
                 .fetch_wanted = datadir.fetch_wanted()};
    out.chain.path = datadir.incoming();
    out.chain.document = genesis;
    out.chain.document->first_block = chain->first_block();
    out.chain.history = options.history_blocks;
    out.block_bytes = options.state_block_mb << 20;
    const auto view = chain->view();
    out.have = {
        .applied_index = 0, .number = view->head_number(), .block_hash = view->head()->hash};
    return out;
}

void Node::Parts::start_joiner(sync::JoinOptions wanted) {
    auto made = std::make_shared<sync::Joiner>(std::move(wanted), [this](std::string failure) {
        if (failure.empty()) {
            restart();
        } else {
            join_failure.set(std::make_shared<const std::string>(std::move(failure)));
            wake();
        }
    });
    joiner.with([&](std::shared_ptr<sync::Joiner>& current) { current = std::move(made); });
}

Result<void, std::string> Node::Parts::join() {
    TRY(sync::JoinOptions wanted, join_options());
    for (const p2p::Endpoint& contact : place.contacts) {
        wanted.targets.push_back({.host = contact.host, .p2p_port = contact.p2p_port});
    }
    for (const p2p::Endpoint& member : members_by_log()) {
        const sync::JoinTarget target{.host = member.host, .p2p_port = member.p2p_port};
        if (std::ranges::find(wanted.targets, target) == wanted.targets.end()) {
            wanted.targets.push_back(target);
        }
    }
    if (!options.order.empty()) {
        wanted.others = [this] { return living_by_etcd(); };
        wanted.advice_if_unreachable = fmt::format(
            "joining: the log in etcd no longer has what this node lacks, and no node answers that "
            "has its state: start one. If all their disks are gone, end this one and run: otento "
            "restore --from {} --datadir {}",
            options.archive.empty() ? "ARCHIVE" : options.archive, datadir.root);
    }
    const bool nobody = wanted.targets.empty() && wanted.names.empty() && !wanted.others;
    if (nobody && options.join_existing != 0) {
        return Err(fmt::format(
            "--raftjoinexisting {} says who this node is, but nothing says where the cluster is: "
            "add --join HOST:PORT with a member's host and p2p port, or copy a member's "
            "static-nodes.json into {}",
            options.join_existing, datadir.root));
    }
    if (nobody && options.bootstrap_expect != 1) {
        return Err(config::raft_id_by_position({}, public_key).error().message +
                   " Or (3) --join HOST:PORT of a member, which finds the rest by itself.");
    }
    wanted.expected_id = options.join_existing;
    wanted.have.applied_index = chain->applied_index();
    // Who had a ledger or belongs to one looks for it, and founds no other.
    const bool may_found = options.bootstrap_expect != 0 && options.join_existing == 0 &&
                           !place.remembered && chain->applied_index() == 0;
    if (may_found) {
        TRY_VOID(found_or_join(std::move(wanted)));
    } else {
        start_joiner(std::move(wanted));
    }
    joining = true;
    joining_backend = std::make_unique<backend::JoiningBackend>(backend::JoiningBackend::Parts{
        *chain, [this] { return progress(); }, *accounts, client_version(), network_id, own_info(),
        options.http_seconds, place.remembered && chain->head_number() == 0});
    return {};
}

/// Why a node without a chain must not found a ledger; empty: nothing speaks against it. May block.
std::string Node::Parts::founding_objection() const {
    if (!archive_head) {
        return {};
    }
    const auto archived = archive_head();
    if (!archived) {
        return "nobody can tell whether it exists already: " + archived.error();
    }
    return *archived ? fmt::format(
                           "it exists, {0} has its blocks up to {1}, and no member answers. Start "
                           "its members; if all their disks are gone, run on each new node: otento "
                           "restore --from {0} --datadir DIR",
                           options.archive, **archived)
                     : std::string();
}

Result<void, std::string> Node::Parts::found_or_join(sync::JoinOptions wanted) {
    sync::BootstrapOptions founding;
    founding.dialer = wanted.dialer;
    founding.network = own_network();
    founding.advertise_host = options.advertise_host;
    if (founding.advertise_host.empty() && options.bootstrap_expect == 1) {
        // Nobody is there to say how this node is reached. Who joins knows that by --join.
        const bool everywhere = options.listen_host == "0.0.0.0" || options.listen_host == "::";
        founding.advertise_host = everywhere ? "127.0.0.1" : options.listen_host;
    }
    founding.expect = options.bootstrap_expect;
    founding.names = wanted.names;
    founding.list_file = datadir.root + "/static-nodes.json";
    founding.head = {.number = chain->head_number(), .hash = chain->view()->head()->hash};
    // Nodes that were restored to different generations must not bootstrap a cluster together.
    TRY(const uint64_t generation, sync::read_restored_generation(datadir));
    if (generation != 0) {
        Bytes both = to_bytes(founding.head.hash);
        append_be(both, generation);
        founding.head.hash = crypto::keccak256(both);
    }
    if (founding.head.number == 0 && archive_head) {
        founding.objection = [this] { return founding_objection(); };
    }
    const auto finished = [this, wanted = std::move(wanted)](sync::BootstrapOutcome outcome) {
        if (outcome == sync::BootstrapOutcome::founded) {
            restart();
            return;
        }
        // Not on the founder's thread, which ends first.
        static_cast<void>(maintenance.run([this, wanted] {
            founder.with([](auto& current) { return std::exchange(current, nullptr); }).reset();
            start_joiner(wanted);
        }));
    };
    auto started = sync::Bootstrapper::start(std::move(founding), finished);
    if (!started) {
        return Err(fmt::format("{}{}", started.error(), OTHER_PORTS));
    }
    const std::shared_ptr<sync::Bootstrapper> made = *std::move(started);
    founder.with([&made](auto& current) { current = made; });
    made->begin();
    return {};
}

std::string Node::Parts::progress() const {
    if (const auto founding = founder.with([](const auto& current) { return current; })) {
        return founding->progress();
    }
    const auto current = joiner.with([](const auto& held) { return held; });
    return current ? current->progress() : "joining";
}

/// Removed, or so somebody says: asks the members until they know us under another id.
void Node::Parts::wait_to_return() {
    const bool waits = joiner.with([](const auto& current) { return current != nullptr; });
    auto wanted = join_options();
    if (waits || !wanted) {
        return;
    }
    const auto status = raft->status();
    for (const p2p::Endpoint& member : sync::endpoints_of(status->configuration, status->self)) {
        wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
    }
    if (const auto known = discovered.get()) {
        for (const p2p::Endpoint& member : *known) {
            wanted->targets.push_back({.host = member.host, .p2p_port = member.p2p_port});
        }
    }
    // The address in the log may now be a successor's, so the node asks with its current one.
    if (const auto own = consensus::find_member(status->configuration, public_key)) {
        wanted->own.spare = own->spare;
    }
    if (leaving) {
        wanted->token.clear();  // It only hands on what it has accepted.
    }
    wanted->former_id = status->self;
    wanted->known = status->configuration;
    wanted->superseded = [this](uint64_t generation) { end_epoch(generation); };
    wanted->successor = [this] { return successor.load(); };
    wanted->log_lost = log_lost;
    wanted->unsettled = sync::Unsettled{
        .list = [this] { return relay->unsettled(); },
        .settle = [this](std::vector<Hash> hashes) { relay->settle(std::move(hashes)); }};
    wanted->have.applied_index = ledger->status()->applied_index;
    if (!wanted->targets.empty() || !wanted->names.empty()) {
        start_joiner(*std::move(wanted));
    }
}

/// The others may know that this node's log is of no use any more: what they say comes before any
/// vote. Whoever does not answer within a second cannot say it.
void Node::Parts::hear_members_first() {
    if (superseded) {
        return;
    }
    const auto began = std::chrono::steady_clock::now();
    const auto undecided = [this, began] {
        const auto waited = std::chrono::steady_clock::now() - began;
        // Whom one has refused asks why. It may be a member again before it has heard the answer.
        const auto asking = joiner.with([](const auto& current) { return current; });
        if (asking) {
            return !asking->has_heard() && waited < REFUSAL_PATIENCE;
        }
        return std::ranges::any_of(network->peers(), [&](const p2p::PeerStatus& peer) {
            const bool is_refused = peer.last_error.ends_with(to_string(p2p::Refusal::not_member));
            return is_refused ? waited < REFUSAL_PATIENCE
                              : !peer.p2p_connected && peer.last_error.empty() &&
                                    waited < FIRST_WORD_PATIENCE;
        });
    };
    while (undecided()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
}

bool Node::Parts::is_stranger() const {
    const auto current = joiner.with([](const auto& held) { return held; });
    return current && current->is_stranger();
}

bool Node::Parts::take_over_from_removed(sync::HandoffRequest given,
                                         std::function<void(std::vector<std::string>)> done) {
    return maintenance.run([this, transactions = std::move(given.transactions),
                            done = std::move(done)]() mutable {
        // Whoever is on the way out itself answers for nothing new.
        const auto status = raft->status();
        if (status->configuration.find(status->self) == nullptr) {
            done(std::vector<std::string>(transactions.size(), "not a member either"));
            return;
        }
        logger::info("p2p", "taking over {} transactions of a removed node", transactions.size());
        sync::accept_handoff(
            std::move(transactions),
            [this](Bytes encoded, txpool::SubmitDone one) {
                admission->accept_handoff(
                    std::move(encoded),
                    [one = std::move(one)](const Hash&, const txpool::Outcome& outcome) {
                        one(outcome);
                    });
            },
            std::move(done));
    });
}

/// Says that this node goes for good and waits until the others let it go: they do as soon as that
/// costs nobody anything.
void Node::leave() {
    Parts& parts = *parts_;
    if (!parts.options.order.empty()) {
        return;  // Nobody counts on it.
    }
    const auto member = [&parts] {
        const auto status = parts.raft->status();
        return status->configuration.find(status->self) != nullptr ||
               status->configuration_index > status->commit_index;
    };
    if (!parts.raft || !member()) {
        return;
    }
    announce_stop();
    parts.leaving = true;
    const uint64_t self = parts.raft->status()->self;
    const auto answered = std::make_shared<Inbox<consensus::MemberAnswer>>(1);
    parts.raft->change_membership({.action = consensus::MemberAction::report_gone, .raft_id = self},
                                  [answered](consensus::MemberAnswer answer) {
                                      static_cast<void>(answered->try_push(std::move(answer)));
                                  });
    const auto began = std::chrono::steady_clock::now();
    const auto answers = answered->wait_until(began + LEAVE_PATIENCE);
    if (answers.empty() || answers[0].kind != consensus::MemberAnswer::done) {
        logger::warn("stop", "still a member of the cluster, raft ID {}: {}", self,
                     answers.empty() ? "nobody answered in time" : answers[0].text);
        return;
    }
    // Where enough voters stay, or somebody can take the place, it is a matter of time.
    const auto hopeful = [&parts] {
        const auto members = parts.raft->status()->configuration;
        const auto pilot = parts.raft->autopilot();
        return members.voters() != members.members.size() ||
               (pilot && members.voters() > pilot->settings.voters_min);
    };
    bool hope = false;  // It stays: the heir becomes a voter before this node is let go.
    while (member()) {
        hope = hope || hopeful();
        const auto waited = std::chrono::steady_clock::now() - began;
        if (waited > (hope ? HEIR_PATIENCE : LEAVE_PATIENCE)) {
            const auto pilot = parts.raft->autopilot();
            logger::warn("stop",
                         "still a member of the cluster, raft ID {}: {}. The others let it go as "
                         "soon as another node can take its place",
                         self, pilot ? pilot->next.why : std::string());
            return;
        }
        std::this_thread::sleep_for(HAND_ON_PAUSE);
    }
    logger::info("stop", "left the cluster, raft ID {} is not used again", self);
    // What was accepted here goes to the others before the end.
    while (parts.joiner.with([](const auto& going) { return going == nullptr; }) &&
           std::chrono::steady_clock::now() < began + HEIR_PATIENCE) {
        std::this_thread::sleep_for(HAND_ON_PAUSE);
    }
}

/// A removed node that is stopped gives its members a moment to take what it has accepted.
void Node::Parts::hand_on_before_stop() const {
    const auto going = joiner.with([](const auto& current) { return current; });
    if (!relay || !going) {
        return;
    }
    const auto until = std::chrono::steady_clock::now() + HAND_ON_PATIENCE;
    while (relay->unsettled_count() != 0 && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(HAND_ON_PAUSE);
    }
}

std::string Node::Parts::stranger_notice() const {
    const auto current = joiner.with([](const auto& held) { return held; });
    return current && current->is_stranger() ? current->progress() : std::string();
}

runtime::RaftHooks Node::Parts::raft_hooks() {
    runtime::RaftHooks out;
    out.flush_state = [this](std::function<void(bool)> done) {
        const bool taken = maintenance.run([this, done] {
            const auto flushed = chain->store().flush();
            if (!flushed) {
                logger::warn("raft", "the log is not cut: {}", flushed.error().text);
            }
            done(flushed.has_value());
        });
        if (!taken) {
            done(false);
        }
    };
    out.fetch_state = [this] {
        if (const auto marked = storage::write_durably(datadir.fetch_wanted(), {}); !marked) {
            join_failure.set(std::make_shared<const std::string>(marked.error()));
        }
        restart();
    };
    out.sightings = [this, watch = health::MemberWatch()]() mutable {
        return watch.update(network->peers(), *chain->view(), std::chrono::steady_clock::now());
    };
    out.missing_blocks = [this] { return chain::missing_blocks(*chain->view()); };
    out.removed = [this] { static_cast<void>(maintenance.run([this] { wait_to_return(); })); };
    return out;
}

}  // namespace otento::node
