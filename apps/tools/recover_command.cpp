// otento recover: goes on with what one survivor has, where the majority of a cluster is lost for
// good.
#include <apps/shared/commands.hpp>
#include <apps/tools/recover_archive.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/ordering/new_epoch.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/requests.hpp>
#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/node_key.hpp>
#include <server/node/datadir.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <iostream>

namespace otento::apps {
namespace {

constexpr uint32_t ANSWER_MS = 3'000;

/// A member as it answers now; this node as its disk has it.
struct Survivor {
    consensus::MemberAddress address{};
    bool voter = false;
    std::optional<sync::LogStatus> standing{};  ///< Empty: silent.
    std::string problem{};
};

struct Ledger {
    std::unique_ptr<chain::Chain> chain;
    recover::SurvivorChain survivor;
    sync::Dialer dialer;
    ordering::LogFacts log;
    std::string log_directory;
    uint64_t chain_id = 0;
    uint64_t number = 0;
};

Result<Ledger, std::string> read_ledger(const config::NodeOptions& options, storage::Disk& disk) {
    Ledger out;
    TRY(out.chain, node::open_existing_chain(options));
    const chain::Chain* const chain = out.chain.get();
    out.log_directory = node::raft_log_directory(options);
    auto facts = ordering::read_log_facts(disk, out.log_directory);
    if (!facts) {
        return Err(facts.error().text);
    }
    if (!*facts) {
        return Err(
            fmt::format("{} has no raft log: this node was never a member. Where all disks "
                        "are gone, restore an archive",
                        options.datadir));
    }
    out.log = **facts;
    const std::string key_path = config::node_key_path(options.datadir);
    const auto key = config::read_node_key(key_path);
    const auto own_key = key ? crypto::public_key(*key) : std::nullopt;
    if (!own_key || *own_key != out.log.identity.node_key) {
        return Err(fmt::format("{} does not hold the key that the raft log belongs to", key_path));
    }
    out.chain_id = chain->config().chain_id;
    TRY(out.survivor, read_survivor_chain(*chain, disk, out.log_directory));
    out.survivor.generation = out.log.configuration.epoch;
    out.number = out.survivor.head;
    out.dialer = {.secret_key = *key,
                  .own_key = *own_key,
                  .network_id = options.network_id.value_or(out.chain_id),
                  .genesis_hash = chain->genesis_hash()};
    return out;
}

Survivor ask(const Ledger& ledger, const raft::Member& member) {
    Survivor out{.voter = member.voter};
    if (auto address = consensus::decode_member(member.address)) {
        out.address = *std::move(address);
    }
    out.address.raft_id = member.id;
    if (member.id == ledger.log.identity.raft_id) {
        out.standing = sync::LogStatus{.raft_id = member.id,
                                       .epoch = ledger.log.configuration.epoch,
                                       .last_term = ledger.log.last_term,
                                       .last_index = ledger.log.last_index,
                                       .number = ledger.number};
        return out;
    }
    auto conversation = ledger.dialer.dial(out.address.host, out.address.p2p_port);
    const auto answer =
        conversation ? (*conversation)->ask(sync::encode_request(sync::GetLogStatus{}), ANSWER_MS)
                     : Result<Bytes, std::string>(Err(conversation.error()));
    const auto standing = answer ? sync::decode_log_status(*answer)
                                 : Result<sync::LogStatus, rlp::Error>(Err(rlp::Error::overflow));
    if (conversation && (*conversation)->peer_key() != out.address.node_key) {
        out.problem = "another node answers there";
    } else if (!standing) {
        out.problem = answer ? "answers, but does not say how far it is" : answer.error();
    } else {
        out.standing = *standing;
    }
    return out;
}

void print_survivors(const std::vector<Survivor>& survivors, uint64_t self) {
    fmt::print("{:>7}  {:<8} {:<28} {:>6} {:>10} {:>10}\n", "raft ID", "", "address", "term",
               "log entry", "block");
    for (const Survivor& one : survivors) {
        const std::string address = fmt::format("{}:{}", one.address.host, one.address.p2p_port);
        const std::string_view kind = one.voter ? "voter" : "learner";
        if (one.standing) {
            fmt::print("{:>7}  {:<8} {:<28} {:>6} {:>10} {:>10}{}\n", one.address.raft_id, kind,
                       address, one.standing->last_term, one.standing->last_index,
                       one.standing->number, one.address.raft_id == self ? "  this node" : "");
        } else {
            fmt::print("{:>7}  {:<8} {:<28} silent: {}\n", one.address.raft_id, kind, address,
                       one.problem);
        }
    }
    std::fflush(stdout);
}

bool has_more(const sync::LogStatus& a, const sync::LogStatus& b) {
    return std::pair(a.last_term, a.last_index) > std::pair(b.last_term, b.last_index);
}

/// Empty, or why nothing needs to be recovered, or not here.
std::string objection(const std::vector<Survivor>& survivors, const sync::LogStatus& own) {
    const auto voters = std::ranges::count_if(survivors, &Survivor::voter);
    const auto there = std::ranges::count_if(
        survivors, [](const Survivor& one) { return one.voter && one.standing.has_value(); });
    for (const Survivor& one : survivors) {
        if (one.standing && one.standing->leader != 0) {
            return fmt::format(
                "the ledger goes on: member {} follows member {}. Start this node, it "
                "finds them",
                one.address.raft_id, one.standing->leader);
        }
    }
    if (2 * there > voters) {
        return fmt::format(
            "{} of {} voters are there, this one among them: that is a majority. "
            "Start this node, and the ledger goes on without any loss",
            there, voters);
    }
    for (const Survivor& one : survivors) {
        if (one.standing && has_more(*one.standing, own)) {
            return fmt::format(
                "member {} has more than this node: stop it, and run this command on "
                "its data directory",
                one.address.raft_id);
        }
    }
    return {};
}

bool is_agreed(const std::string& given, uint64_t chain_id) {
    std::string typed = given;
    if (typed.empty()) {
        fmt::print("Type the ledger's chain id to go on without the silent members: ");
        std::fflush(stdout);
        std::getline(std::cin, typed);
    }
    return typed == std::to_string(chain_id);
}

}  // namespace

int run_recover(const config::CommandLine& line) {
    if (line.options.datadir.empty()) {
        return misused("--datadir is needed", line.command);
    }
    const auto disk = storage::make_posix_disk();
    const auto ledger = read_ledger(line.options, *disk);
    if (!ledger) {
        return fail(ledger.error());
    }
    std::vector<Survivor> survivors;
    for (const raft::Member& member : ledger->log.configuration.members) {
        survivors.push_back(ask(*ledger, member));
    }
    const uint64_t self = ledger->log.identity.raft_id;
    const auto own =
        std::ranges::find(survivors, self, [](const Survivor& one) { return one.address.raft_id; });
    if (own == survivors.end()) {
        return fail(
            fmt::format("this node (raft ID {}) was removed from the cluster: its log is not "
                        "the last word. Start it with --join to come back",
                        self));
    }
    print_survivors(survivors, self);
    if (const std::string why = objection(survivors, *own->standing); !why.empty()) {
        return fail(why);
    }
    const auto archived_generation = check_archive_for_recovery(line, ledger->survivor);
    if (!archived_generation) {
        return fail(archived_generation.error());
    }
    fmt::print(
        "\nThe ledger would go on from block {} with this node as its only member. What only the "
        "silent members have is lost then; none of them can come back with what it has.\n",
        own->standing->number);
    if (!is_agreed(line.tool.yes, ledger->chain_id)) {
        return fail("that is not the chain id: nothing has changed");
    }
    const uint64_t now_ms = SystemClock().unix_ns() / NS_PER_MS;
    const uint64_t generation =
        std::max({ledger->log.configuration.epoch + 1, now_ms, *archived_generation + 1});
    const auto begun = ordering::begin_epoch(*disk, ledger->log_directory, generation);
    if (!begun) {
        return fail(begun.error().text);
    }
    fmt::print("The ledger's generation is now {}.\n", generation);
    fmt::print(
        "Done. Start this node as always; then add others with empty data directories, or start "
        "the silent ones: they join anew, as any node does.\n");
    return 0;
}

}  // namespace otento::apps
