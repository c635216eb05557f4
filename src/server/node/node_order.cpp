// The node's steps where an etcd orders the blocks (--order), and the ways there and back.
#include <cluster/storage/durable_file.hpp>
#include <cluster/sync/generation.hpp>
#include <server/etcd_orderer/etcd_host.hpp>
#include <server/node/node_parts.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/ordering/new_epoch.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>

namespace otento::node {
namespace {

constexpr auto ETCD_PAUSE = std::chrono::milliseconds(200);
constexpr auto TOLD_EVERY = std::chrono::seconds(5);
constexpr uint32_t JOINING_LEASE_S = 3'600;  // While a state is fetched nobody renews it.
constexpr size_t BROUGHT_AT_ONCE = 100;
constexpr size_t READ_AT_ONCE = 32;

const std::atomic<bool>& never() {
    static const std::atomic<bool> NEVER{false};
    return NEVER;
}

/// Steps before the node runs are ended by whoever ends the process.
bool asked_to_end() {
    sigset_t pending;
    sigemptyset(&pending);
    sigpending(&pending);
    return sigismember(&pending, SIGTERM) == 1 || sigismember(&pending, SIGINT) == 1;
}

/// Asks until somebody answers; what etcd refuses it refuses the next time, too.
template <typename Ask>
auto ask_patiently(const Ask& ask) -> Result<typename decltype(ask())::value_type, std::string> {
    auto tell_at = std::chrono::steady_clock::now();
    for (;;) {
        auto answer = ask();
        if (answer) {
            if constexpr (std::is_void_v<typename decltype(ask())::value_type>) {
                return {};
            } else {
                return *std::move(answer);
            }
        }
        if (answer.error().kind != etcd::Failure::unreachable) {
            return Err("--order: " + answer.error().text);
        }
        if (asked_to_end()) {
            return Err("ended while it waited for etcd: " + answer.error().text);
        }
        if (std::chrono::steady_clock::now() >= tell_at) {
            tell_at = std::chrono::steady_clock::now() + TOLD_EVERY;
            logger::warn("start", "waiting for etcd: {}", answer.error().text);
        }
        std::this_thread::sleep_for(ETCD_PAUSE);
    }
}

/// From where we reach etcd, which the others do, too.
std::string own_address_towards(const std::string& url) {
    const size_t host_at = url.find("://") + 3;
    const size_t colon = url.rfind(':');
    std::string host = url.substr(host_at, colon - host_at);
    if (host.starts_with('[')) {
        host = host.substr(1, host.size() - 2);
    }
    addrinfo hints{};
    hints.ai_socktype = SOCK_DGRAM;
    addrinfo* found = nullptr;
    std::string out = "127.0.0.1";
    if (getaddrinfo(host.c_str(), url.c_str() + colon + 1, &hints, &found) != 0) {
        return out;
    }
    const int socket = ::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sockaddr_storage own{};
    socklen_t size = sizeof own;
    char text[NI_MAXHOST];
    // A datagram socket sends nothing when it connects.
    if (connect(socket, found->ai_addr, found->ai_addrlen) == 0 &&
        getsockname(socket, reinterpret_cast<sockaddr*>(&own), &size) == 0 &&
        getnameinfo(reinterpret_cast<sockaddr*>(&own), size, text, sizeof text, nullptr, 0,
                    NI_NUMERICHOST) == 0) {
        out = text;
    }
    close(socket);
    freeaddrinfo(found);
    return out;
}

Result<etcd::Order, std::string> order_of(const config::NodeOptions& options) {
    auto out = etcd::parse_order(options.order);
    if (!out) {
        return Err("--order " + out.error());
    }
    out->access.authorities = options.order_authorities;
    out->access.certificate = options.order_certificate;
    out->access.key = options.order_key;
    const size_t colon = options.order_user.find(':');
    out->access.user = options.order_user.substr(0, colon);
    if (colon != std::string::npos) {
        out->access.password = options.order_user.substr(colon + 1);
    }
    return out;
}

/// Returns the block that the log builds on, or nothing if neither a record nor a block shows it.
Result<std::optional<etcd::StartBlock>, std::string> find_start_block(etcd::LedgerLog& log) {
    TRY(const auto recorded, ask_patiently([&] { return log.start_block(); }));
    for (etcd::Index from = 1; !recorded;) {
        TRY(const auto entries, ask_patiently([&] { return log.read(from, READ_AT_ONCE); }));
        if (entries.empty()) {
            break;
        }
        for (const raft::Entry& entry : entries) {
            if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
                continue;
            }
            if (const auto block = types::decode_block(*entry.payload)) {
                return std::optional(etcd::StartBlock{.number = block->header.number - 1,
                                                      .hash = block->header.parent_hash});
            }
        }
        from = entries.back().index + 1;
    }
    return recorded;
}

}  // namespace

consensus::MemberAddress Node::Parts::own_member(uint64_t id, const etcd::Order& order) const {
    const bool everywhere = options.listen_host == "0.0.0.0" || options.listen_host == "::";
    return {.raft_id = id,
            .node_key = public_key,
            .host = !options.advertise_host.empty() ? options.advertise_host
                    : everywhere                    ? own_address_towards(order.access.endpoints[0])
                                                    : options.listen_host,
            .p2p_port = options.p2p_port,
            .raft_port = options.raft_port};
}

/// Who we are there; false if the log begins behind our state.
Result<bool, std::string> Node::Parts::take_place_in_etcd() {
    TRY(const etcd::Order order, order_of(options));
    etcd::LedgerLog log(order, never());
    TRY(auto whose, ask_patiently([&] { return log.genesis(); }));
    if (!whose) {
        TRY_VOID(begin_in_etcd(log));
        TRY(whose, ask_patiently([&] { return log.genesis(); }));
    }
    if (*whose != chain->genesis_hash()) {
        return Err(
            fmt::format("--order: {} in etcd holds a ledger with genesis {}, this node's is "
                        "{}: name another key, or start with that ledger's genesis",
                        order.prefix, to_hex0x(*whose), to_hex0x(chain->genesis_hash())));
    }
    // Read before enter(): every node that joins later appears in an entry after this index.
    TRY(everybody_until, ask_patiently([&] { return log.last(); }));
    if (everybody_until < chain->applied_index()) {
        return Err("--order: " +
                   etcd_orderer::describe_lost_entries(everybody_until, chain->applied_index()));
    }
    // Checked before enter(), so that a rejected node does not become a member.
    TRY(const etcd::Index first, ask_patiently([&] { return log.first(); }));
    TRY(const bool continues, log_continues_chain(log, first));
    TRY(const uint64_t generation, sync::read_restored_generation(datadir));
    const auto join = [&](const raft::Configuration& known) {
        raft::Configuration out = known;
        out.epoch = std::max(known.epoch, generation);
        if (consensus::find_member(known, public_key)) {
            return out;
        }
        const uint64_t id = consensus::highest_id(known) + 1;
        out.members.push_back(
            {.id = id, .voter = true, .address = consensus::encode_member(own_member(id, order))});
        return out;
    };
    TRY(everybody, ask_patiently([&] { return log.enter(join); }));
    raft_id = consensus::find_member(everybody, public_key)->raft_id;
    place.raft_id = raft_id;
    place.remembered = true;  // There is a ledger, so none is founded.
    std::error_code ignored;
    std::filesystem::remove(datadir.joined(), ignored);
    std::filesystem::remove(datadir.raft_base(), ignored);
    if (!continues) {
        TRY_VOID(storage::write_durably(datadir.fetch_wanted(), {}));
    }
    if (!std::filesystem::exists(datadir.fetch_wanted(), ignored)) {
        return true;
    }
    // The others let in whoever lives, and keep their log for it.
    TRY(const std::string lease, ask_patiently([&] { return log.grant_lease(JOINING_LEASE_S); }));
    TRY(const etcd::Index last, ask_patiently([&] { return log.last(); }));
    TRY_VOID(ask_patiently([&] {
        return log.report({.id = raft_id,
                           .applied = last,
                           .address = consensus::encode_member(own_member(raft_id, order))},
                          lease);
    }));
    return false;
}

/// Returns whether the log, which begins at entry `first`, has everything after this node's head.
/// If not, the node must fetch the state. Fails if the head is not a block of the log's chain.
Result<bool, std::string> Node::Parts::log_continues_chain(etcd::LedgerLog& log,
                                                           etcd::Index first) {
    const uint64_t head = chain->head_number();
    bool found = chain->applied_index() != 0;
    if (!found && head != 0) {
        TRY(found, find_head_in_log(log, first));
    }
    if (found || first > 1) {
        return chain->applied_index() + 1 >= first;
    }
    TRY(const auto start, find_start_block(log));
    if (!start || start->hash == chain->head()->hash) {
        return true;
    }
    if (head < start->number) {
        return false;
    }
    return Err(fmt::format(
        "--order: the ledger in etcd began at block {} and does not have this node's block {}. If "
        "this node's chain is the right one, import or restore it on all nodes and name an unused "
        "key. Otherwise start this node with an empty data directory",
        start->number, head));
}

/// Looks for the head of an imported or restored chain in the log, and returns whether it is
/// there. If so, the node continues after that entry.
Result<bool, std::string> Node::Parts::find_head_in_log(etcd::LedgerLog& log, etcd::Index first) {
    const auto head = chain->head();
    const uint64_t number = chain->head_number();
    const auto entry_before = [&](const raft::Entry& entry) -> std::optional<etcd::Index> {
        if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
            return std::nullopt;
        }
        const auto block = types::decode_block(*entry.payload);
        if (!block) {
            return std::nullopt;
        }
        if (block->header.number == number && types::header_hash(block->header) == head->hash) {
            return entry.index;
        }
        const bool follows =
            block->header.number == number + 1 && block->header.parent_hash == head->hash;
        return follows ? std::optional(entry.index - 1) : std::nullopt;
    };
    logger::info("start", "looking for block {} in the log", number);
    for (etcd::Index from = first;;) {
        TRY(const auto entries, ask_patiently([&] { return log.read(from, READ_AT_ONCE); }));
        if (entries.empty()) {
            return false;
        }
        for (const raft::Entry& entry : entries) {
            const auto applied = entry_before(entry);
            if (!applied) {
                continue;
            }
            logger::info("start", "the log goes on behind block {} at entry {}", number,
                         *applied + 1);
            if (*applied != 0 && !chain->commit_noop(*applied)) {
                return Err(datadir.chain() + " cannot be written");
            }
            return true;
        }
        from = entries.back().index + 1;
    }
}

/// Whoever lives may have the state that the log goes on from.
std::vector<sync::JoinTarget> Node::Parts::living_by_etcd() const {
    const auto order = order_of(options);
    if (!order) {
        return {};
    }
    const auto living = etcd::LedgerLog(*order, never()).living();
    if (!living) {
        return {};
    }
    std::vector<sync::JoinTarget> out;
    for (const etcd::LiveMember& one : *living) {
        const auto endpoint = sync::to_endpoint({.id = one.id, .address = one.address});
        if (endpoint && one.id != raft_id) {
            out.push_back({.host = endpoint->host, .p2p_port = endpoint->p2p_port});
        }
    }
    return out;
}

Result<std::unique_ptr<runtime::OrdererHost>, std::string> Node::Parts::open_etcd() {
    TRY(etcd::Order order, order_of(options));
    etcd_orderer::EtcdHostOptions wanted{
        .own = {.id = raft_id,
                .voter = true,
                .address = consensus::encode_member(own_member(raft_id, order))},
        .applied = chain->applied_index(),
        .everybody = everybody,
        .everybody_until = everybody_until,
        .log_entries_kept = options.log_entries_kept};
    wanted.order = std::move(order);
    etcd_orderer::EtcdHooks hooks;
    hooks.fetch_state = raft_hooks().fetch_state;
    hooks.health_signals = [this](const raft::Configuration& members) {
        return health_signals(members);
    };
    hooks.excluded = [this](const raft::Configuration& members) {
        return contract_allowlist.excludes(public_key, members);
    };
    hooks.remember = [this](ordering::Term term, const raft::Configuration& all) {
        const Bytes record = encode_base({.index = 0, .term = term, .configuration = all});
        if (const auto kept = storage::write_durably(datadir.ordered_elsewhere(), record); !kept) {
            logger::warn("order", "{}", kept.error());
        }
    };
    hooks.head = [this] { return chain->head_number(); };
    if (archive_head) {
        hooks.ask_archive = [this](std::function<void(std::optional<uint64_t>)> done) {
            const bool taken = maintenance.run([this, done] {
                const auto archived = archive_head();
                if (!archived) {
                    logger::warn("order", "the archive cannot be asked: {}", archived.error());
                }
                done(archived.value_or(std::nullopt));
            });
            if (!taken) {
                done(std::nullopt);
            }
        };
    }
    logger::info("start", "5 order: etcd at {}, id {}, state up to entry {}",
                 wanted.order.access.endpoints[0], raft_id, wanted.applied);
    return std::make_unique<etcd_orderer::EtcdHost>(std::move(wanted), std::move(hooks), clock);
}

// --- From Raft to etcd

/// A new ledger begins with its first entry. One that Raft has ordered comes with its log: when all
/// its members are here, whoever has most of it writes it down.
Result<void, std::string> Node::Parts::begin_in_etcd(etcd::LedgerLog& log) {
    const auto facts = ordering::read_log_facts(*disk, log_directory());
    if (!facts) {
        return Err(facts.error().text);
    }
    if (!*facts) {
        if (chain->applied_index() != 0) {
            return Err(
                std::string("--order: etcd has no ledger there, and this node has one. If etcd has "
                            "lost it, start all nodes once without --order and then with it; else "
                            "name the key that the ledger has"));
        }
        const std::string objection =
            chain->head_number() == 0 ? founding_objection() : std::string();
        if (!objection.empty()) {
            return Err("no new ledger is begun: " + objection);
        }
        return ask_patiently([&] {
            return log.found(chain->genesis_hash(),
                             {.number = chain->head_number(), .hash = chain->head()->hash});
        });
    }
    const ordering::LogFacts& own = **facts;
    if (own.loss) {
        return Err(
            fmt::format("part of {} is damaged: start once without --order, so that the "
                        "other members repair it",
                        log_directory()));
    }
    const etcd::MigratingMember offer{.id = own.identity.raft_id,
                                      .last_term = own.last_term,
                                      .last_index = own.last_index,
                                      .applied = chain->applied_index()};
    TRY_VOID(ask_patiently([&] { return log.offer(offer); }));
    auto tell_at = std::chrono::steady_clock::now() + ETCD_PAUSE;
    for (;;) {
        TRY(const auto there, ask_patiently([&] { return log.genesis(); }));
        if (there) {
            break;
        }
        TRY(const auto offers, ask_patiently([&] { return log.offers(); }));
        std::string missing;
        for (const raft::Member& member : own.configuration.members) {
            const bool expected =
                std::ranges::find(options.members_gone, member.id) == options.members_gone.end();
            if (expected &&
                std::ranges::find(offers, member.id, &etcd::MigratingMember::id) == offers.end()) {
                missing += (missing.empty() ? "" : ", ") + std::to_string(member.id);
            }
        }
        const auto most =
            std::ranges::max_element(offers, {}, [](const etcd::MigratingMember& one) {
                return std::tuple(one.last_term, one.last_index, UINT64_MAX - one.id);
            });
        if (missing.empty() && most != offers.end() && most->id == offer.id) {
            TRY_VOID(bring_log(log, own, offers));
            break;
        }
        if (asked_to_end()) {
            return Err(std::string("ended while it waited for the other members"));
        }
        if (!missing.empty() && std::chrono::steady_clock::now() >= tell_at) {
            tell_at = std::chrono::steady_clock::now() + TOLD_EVERY;
            logger::info("start",
                         "this ledger moves from Raft to etcd when all its members are started "
                         "with --order; missing: {}. Those that are gone for good: --members.gone",
                         missing);
        }
        std::this_thread::sleep_for(ETCD_PAUSE);
    }
    std::error_code error;
    const std::string place_of_log = log_directory() + ".before-etcd";
    std::filesystem::remove_all(place_of_log, error);
    std::filesystem::rename(log_directory(), place_of_log, error);
    logger::info("start", "etcd orders this ledger now; the raft log is in {}", place_of_log);
    return {};
}

Result<void, std::string> Node::Parts::bring_log(etcd::LedgerLog& log,
                                                 const ordering::LogFacts& own,
                                                 const std::vector<etcd::MigratingMember>& offers) {
    ordering::Index from = own.last_index;
    for (const etcd::MigratingMember& one : offers) {
        from = std::min(from, one.applied);
    }
    TRY_VOID(ask_patiently([&] { return log.cut(UINT64_MAX); }));  // Of a try that was given up.
    const auto done = ordering::read_entries(
        *disk, log_directory(), from + 1, BROUGHT_AT_ONCE,
        [&](const std::vector<raft::Entry>& entries) -> Result<void, std::string> {
            logger::info("start", "writing entries {} to {} of {} into etcd", entries.front().index,
                         entries.back().index, own.last_index);
            return ask_patiently([&] { return log.bring(entries); });
        });
    if (!done) {
        return Err(done.error());
    }
    return ask_patiently([&] {
        return log.finish_migration(chain->genesis_hash(), own.last_term, own.last_index,
                                    own.configuration);
    });
}

// --- From etcd to Raft

Bytes Node::Parts::encode_base(const ordering::SnapshotMeta& base) {
    Bytes out;
    append_be(out, base.index);
    append_be(out, base.term);
    append(out, raft::encode_configuration(base.configuration));
    return out;
}

std::optional<ordering::SnapshotMeta> Node::Parts::decode_base(BytesView in) {
    if (in.size() < 16) {
        return std::nullopt;
    }
    auto configuration = raft::decode_configuration(in.subspan(16));
    return configuration
               ? std::optional(ordering::SnapshotMeta{.index = load_be<uint64_t>(in.data()),
                                                      .term = load_be<uint64_t>(in.data() + 8),
                                                      .configuration = *std::move(configuration)})
               : std::nullopt;
}

/// Nodes stop one after the other, and each leader after the first has begun a term of its own, so
/// that their last entries differ where their blocks do not. Where the raft log begins says what
/// counts: the same on all who have the same block, and further on for who has more.
Result<void, std::string> Node::Parts::make_raft_base() {
    constexpr uint64_t ENTRIES = uint64_t{1} << 40;
    constexpr uint64_t TERMS = uint64_t{1} << 20;
    std::error_code ignored;
    if (!std::filesystem::exists(datadir.raft_base(), ignored)) {
        TRY(const auto record, storage::read_file_if_present(datadir.ordered_elsewhere()));
        auto base = record ? decode_base(*record) : std::nullopt;
        if (!base) {
            return Err(datadir.ordered_elsewhere() + " is damaged");
        }
        base->index = (chain->applied_index() / ENTRIES + 1) * ENTRIES + chain->head_number();
        base->term = (base->term / TERMS + 1) * TERMS;
        logger::info("start",
                     "etcd has ordered this ledger up to entry {}; from here on Raft does, as soon "
                     "as all its members are started without --order",
                     chain->applied_index());
        TRY_VOID(storage::write_durably(datadir.raft_base(), encode_base(*base)));
    }
    TRY(const auto record, storage::read_file_if_present(datadir.raft_base()));
    const auto base = record ? decode_base(*record) : std::nullopt;
    if (base && chain->applied_index() < base->index) {
        if (const auto skipped = chain->commit_noop(base->index); !skipped) {
            return Err(skipped.error().detail);
        }
        if (const auto flushed = chain->store().flush(); !flushed) {
            return Err(flushed.error().text);  // Raft takes its word for it.
        }
    }
    std::filesystem::remove(datadir.ordered_elsewhere(), ignored);
    return {};
}

/// A ledger that etcd has ordered goes on under Raft where its state ends. All members have to be
/// there once, and the one that has most leads.
Result<void, std::string> Node::Parts::return_to_raft() {
    std::error_code ignored;
    if (std::filesystem::exists(datadir.ordered_elsewhere(), ignored)) {
        TRY_VOID(make_raft_base());
    }
    if (std::filesystem::exists(datadir.joined(), ignored)) {
        return {};  // It was behind the others, and has their state since.
    }
    TRY(const auto record, storage::read_file_if_present(datadir.raft_base()));
    auto base = record ? decode_base(*record) : std::nullopt;
    if (base) {
        std::erase_if(base->configuration.members, [this](const raft::Member& member) {
            return std::ranges::find(options.members_gone, member.id) != options.members_gone.end();
        });
    }
    const auto own = base ? consensus::find_member(base->configuration, public_key) : std::nullopt;
    if (own) {
        place.raft_id = own->raft_id;
        place.bootstrap = base->configuration;
        place.fetched = *base;
        place.moved = true;
        place.contacts = sync::endpoints_of(base->configuration, own->raft_id);
    }
    return {};
}

}  // namespace otento::node
