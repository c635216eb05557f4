#include <tools/recover/survivor.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/consensus/seal.hpp>
#include <cluster/sync/generation.hpp>
#include <cluster/sync/requests.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/node_key.hpp>
#include <server/datadir/datadir.hpp>
#include <tools/recover/error_codes.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::recover {
namespace {

constexpr size_t LOG_ENTRIES_PER_READ = 256;
constexpr uint32_t RESPONSE_TIMEOUT_MS = 3'000;

/// Returns the chain that the surviving node would have after applying its entire Raft log. The
/// caller must fill in the result's `generation` field. `chain` must outlive the result.
Result<SurvivorChain, std::string> read_survivor_chain(const chain::Chain& chain, disk::Disk& disk,
                                                       const std::string& log_directory) {
    std::vector<Hash> hashes{chain.head()->hash};  // The applied head, then the log's blocks.
    TRY_VOID(ordering::read_entries(
        disk, log_directory, chain.applied_index() + 1, LOG_ENTRIES_PER_READ,
        [&hashes](const std::vector<raft::Entry>& entries) {
            for (const raft::Entry& entry : entries) {
                if (const auto hash = next_block_hash(entry, hashes.back())) {
                    hashes.push_back(*hash);
                }
            }
            return Result<void, std::string>();
        }));
    const uint64_t applied = chain.head_number();
    SurvivorChain out{.ledger = {chain.genesis_hash(), chain.config().chain_id},
                      .head = applied + hashes.size() - 1};
    out.hash_of = [&chain, applied, hashes = std::move(hashes)](uint64_t number) {
        return number >= applied ? std::optional(hashes.at(number - applied))
                                 : chain.view()->hash_of(number).value_or(std::nullopt);
    };
    return out;
}

MemberStatus query_member(const Survivor& survivor, const raft::Member& member) {
    MemberStatus out{.voter = member.voter};
    if (auto address = consensus::decode_member(member.address)) {
        out.address = *std::move(address);
    }
    out.address.raft_id = member.id;
    if (member.id == survivor.log.identity.raft_id) {
        out.log = sync::LogStatus{.raft_id = member.id,
                                  .epoch = survivor.log.configuration.epoch,
                                  .last_term = survivor.log.last_term,
                                  .last_index = survivor.log.last_index,
                                  .number = survivor.blocks.head};
        return out;
    }
    const auto peer = survivor.dialer.dial(out.address.host, out.address.p2p_port);
    if (!peer) {
        out.error = peer.error();
        return out;
    }
    const auto response =
        (*peer)->ask(sync::encode_request(sync::GetLogStatus{}), RESPONSE_TIMEOUT_MS);
    if ((*peer)->peer_key() != out.address.node_key) {
        out.error = "a node with a different node key is listening at this member's address";
    } else if (!response) {
        out.error = response.error();
    } else if (const auto status = sync::decode_log_status(*response)) {
        out.log = *status;
    } else {
        out.error = "the member responded without a valid status of its Raft log";
    }
    return out;
}

}  // namespace

std::optional<Hash> next_block_hash(const raft::Entry& entry, const Hash& parent) {
    if (entry.type != raft::EntryType::normal || entry.payload == nullptr) {
        return std::nullopt;
    }
    const auto block = types::decode_block(*entry.payload, {.quorum_private = true});
    if (!block || block->header.parent_hash != parent) {
        return std::nullopt;
    }
    const auto seal = consensus::read_seal(block->header);
    return seal && seal->term != entry.term ? std::nullopt
                                            : std::optional(types::header_hash(block->header));
}

ToolResult<Survivor> open_survivor(const config::NodeOptions& options, disk::Disk& disk) {
    using tool_error::TOOL_DATADIR_UNUSABLE;
    Survivor out;
    TRY(out.chain, with_code(TOOL_DATADIR_UNUSABLE, datadir::open_existing_chain(options)));
    out.log_directory = datadir::raft_log_directory(options);
    auto facts = ordering::read_log_facts(disk, out.log_directory);
    if (!facts) {
        return tool_failure(TOOL_DATADIR_UNUSABLE, facts.error().text);
    }
    if (!*facts) {
        return tool_failure(
            RECOVER_NOT_A_MEMBER,
            fmt::format("{} has no Raft log, so this node was never a cluster member. If the disks "
                        "of all members are lost, use 'otento restore' with an archive",
                        options.datadir));
    }
    out.log = **facts;
    const std::string key_path = config::node_key_path(options.datadir);
    const auto key = config::read_node_key(key_path);
    const auto own_key = key ? crypto::public_key(*key) : std::nullopt;
    if (!own_key || *own_key != out.log.identity.node_key) {
        return tool_failure(RECOVER_NOT_A_MEMBER,
                            fmt::format("{} does not hold the node key that the Raft log belongs "
                                        "to; put this member's original key there",
                                        key_path));
    }
    out.chain_id = out.chain->config().chain_id;
    TRY(out.blocks,
        with_code(TOOL_DATADIR_UNUSABLE, read_survivor_chain(*out.chain, disk, out.log_directory)));
    out.blocks.generation = out.log.configuration.epoch;
    out.dialer = {.secret_key = *key,
                  .own_key = *own_key,
                  .network_id = options.network_id.value_or(out.chain_id),
                  .genesis_hash = out.chain->genesis_hash()};
    return out;
}

ToolResult<void> check_not_superseded(const Survivor& survivor) {
    TRY(const auto successor, with_code(tool_error::TOOL_DATADIR_UNUSABLE,
                                        sync::read_superseded(survivor.log_directory)));
    if (!successor) {
        return {};
    }
    return tool_failure(
        RECOVER_GENERATION_OUTDATED,
        fmt::format("{}/superseded records that generation {} has replaced this node's cluster, so "
                    "the node must join that cluster. Only if no such cluster exists, delete the "
                    "file and run this command again",
                    survivor.log_directory, *successor));
}

std::vector<MemberStatus> query_members(const Survivor& survivor) {
    std::vector<MemberStatus> out;
    for (const raft::Member& member : survivor.log.configuration.members) {
        out.push_back(query_member(survivor, member));
    }
    return out;
}

}  // namespace otento::recover
