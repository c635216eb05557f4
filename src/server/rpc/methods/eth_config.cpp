// Implements eth_config (EIP-7910), with which nodes compare their current and future fork rules,
// and eth_capabilities, which tells clients how much history this node has.
#include <common/base/hex.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/execution/rules.hpp>
#include <ledger/execution/system_calls.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/lookup.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

using Answer = Result<void, Error>;

/// The EIP-7910 names of the precompiles, in address order starting at address 1.
constexpr std::string_view PRECOMPILE_NAMES[] = {"ECREC",
                                                 "SHA256",
                                                 "RIPEMD160",
                                                 "ID",
                                                 "MODEXP",
                                                 "BN254_ADD",
                                                 "BN254_MUL",
                                                 "BN254_PAIRING",
                                                 "BLAKE2F",
                                                 "KZG_POINT_EVALUATION",
                                                 "BLS12_G1ADD",
                                                 "BLS12_G1MSM",
                                                 "BLS12_G2ADD",
                                                 "BLS12_G2MSM",
                                                 "BLS12_PAIRING_CHECK",
                                                 "BLS12_MAP_FP_TO_G1",
                                                 "BLS12_MAP_FP2_TO_G2"};

std::string_view precompile_name(const Address& address) {
    const size_t number = uint256::from_be(address).low64();
    return number <= std::size(PRECOMPILE_NAMES) ? PRECOMPILE_NAMES[number - 1] : "P256VERIFY";
}

/// Extends `crc` with the CRC-32 (IEEE 802.3) of `data`. EIP-2124 fork IDs use this checksum.
uint32_t crc32(uint32_t crc, BytesView data) {
    constexpr uint32_t POLYNOMIAL = 0xedb88320;
    crc = ~crc;
    for (const uint8_t byte : data) {
        crc ^= byte;
        for (int bit = 0; bit < 8; ++bit) {
            crc = (crc >> 1) ^ ((crc & 1) != 0 ? POLYNOMIAL : 0);
        }
    }
    return ~crc;
}

uint32_t add_fork(uint32_t crc, uint64_t at) {
    uint8_t bytes[8];
    store_be(bytes, at);
    return crc32(crc, bytes);
}

/// The chain's fork schedule as it applies to the next block.
struct Schedule {
    const chain::ChainView& view;
    Hash genesis;
    uint64_t number = 0;
    std::vector<uint64_t> blocks{};  ///< Block numbers of the forks that count towards the fork ID.
    /// Activation times of the forks after genesis, in ascending order.
    std::vector<uint64_t> times{};
};

Result<Schedule, Error> schedule_of(const chain::ChainView& view) {
    TRY(const Hash genesis, genesis_hash(view));
    TRY(const auto first, available(view.header(0)));
    ASSERT(first.has_value());
    const types::ChainConfig& config = view.config();
    Schedule out{.view = view, .genesis = genesis, .number = view.head_number() + 1};
    const types::ForkSchedule& forks = config.forks_at(out.number);
    out.blocks = execution::fork_numbers(forks);
    std::ranges::copy(config.ethereum.bomb_fork_blocks, std::back_inserter(out.blocks));
    std::ranges::sort(out.blocks);
    out.times = execution::fork_times(forks);
    for (const types::BlobParams& params : config.blob_schedule) {
        out.times.push_back(params.time);
    }
    std::ranges::sort(out.times);
    const auto repeated = std::ranges::unique(out.times);
    out.times.erase(repeated.begin(), repeated.end());
    std::erase_if(out.times, [&](uint64_t time) { return time <= first->timestamp; });
    return out;
}

/// Returns the fork ID (EIP-6122) that applies at `time`.
Bytes fork_id(const Schedule& schedule, uint64_t time) {
    uint32_t crc = crc32(0, schedule.genesis);
    for (const uint64_t number : schedule.blocks) {
        crc = add_fork(crc, number);
    }
    for (const uint64_t fork : schedule.times) {
        crc = fork <= time ? add_fork(crc, fork) : crc;
    }
    Bytes out(sizeof crc);
    store_be(out.data(), crc);
    return out;
}

/// Writes the EIP-7910 configuration that takes effect at `time`, where 0 means genesis.
void write_rules(const Schedule& schedule, uint64_t time, Writer& out) {
    const types::ChainConfig& config = schedule.view.config();
    const auto rules = execution::rules_at_second(config, schedule.number, time);
    out.begin_object();
    out.key("activationTime").number(time);
    out.key("blobSchedule").begin_object();
    out.key("target").number(rules.blob.target);
    out.key("max").number(rules.blob.max);
    out.key("baseFeeUpdateFraction").number(rules.blob.update_fraction);
    out.end_object();
    out.member("chainId", config.chain_id);
    out.member("forkId", fork_id(schedule, time));
    out.key("precompiles").begin_object();
    for (const Address& address : evm::precompile_addresses(rules.fork())) {
        out.member(precompile_name(address), address);
    }
    out.end_object();
    out.key("systemContracts").begin_object();
    for (const auto& [name, address] : execution::system_contracts(rules)) {
        out.member(name, address);
    }
    out.end_object();
    out.end_object();
}

Answer eth_config(Context& context, const Params&, Writer& out) {
    TRY(const Schedule schedule, schedule_of(*context.view));
    const uint64_t now =
        chain::moment_of(context.view->config(), context.view->head()->block->header).seconds;
    const auto next = std::ranges::upper_bound(schedule.times, now);
    out.begin_object();
    out.key("current");
    write_rules(schedule, next == schedule.times.begin() ? 0 : *std::prev(next), out);
    for (const std::string_view name : {"next", "last"}) {
        out.key(name);
        if (next == schedule.times.end()) {
            out.null();
        } else {
            write_rules(schedule, name == "next" ? *next : schedule.times.back(), out);
        }
    }
    out.end_object();
    return {};
}

/// Returns the oldest block whose state is kept. The states of all later blocks are kept too.
Result<uint64_t, Error> oldest_state(const chain::ChainView& view) {
    uint64_t low = 0;
    uint64_t high = view.head_number();
    while (low < high) {
        const uint64_t middle = low + (high - low) / 2;
        auto found = view.state_at(middle);
        if (!found && found.error().kind == chain::ReadFault::not_here) {
            found = std::optional<state::StateReader>();
        }
        TRY(const auto state, available(std::move(found)));
        if (state) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

void write_capability(std::string_view name, uint64_t oldest, Writer& out) {
    out.key(name).begin_object();
    out.key("disabled").boolean(false);
    out.member("oldestBlock", oldest);
    out.end_object();
}

Answer eth_capabilities(Context& context, const Params&, Writer& out) {
    const chain::ChainView& view = *context.view;
    TRY(const uint64_t state, oldest_state(view));
    const uint64_t blocks = chain::missing_blocks(view) == 0 ? 0 : view.blocks_begin();
    const auto head = view.head();
    out.begin_object();
    out.key("head").begin_object();
    out.member("number", head->block->header.number);
    out.member("hash", head->hash);
    out.end_object();
    write_capability("state", state, out);
    for (const std::string_view name : {"tx", "logs", "receipts", "blocks"}) {
        write_capability(name, blocks, out);
    }
    write_capability("stateproofs", state, out);
    out.end_object();
    return {};
}

}  // namespace

void add_config_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "eth_config",
         .reads = Reads::chain,
         .signature = "-> rules of the current, next and last forks",
         .summary = "Returns the rules of the current fork and of the next and last scheduled "
                    "forks (EIP-7910).",
         .sync = eth_config},
        {.name = "eth_capabilities",
         .reads = Reads::chain,
         .signature = "-> oldest available block for each kind of data",
         .summary = "Returns the oldest block for which this node has state, transactions, logs, "
                    "receipts and proofs.",
         .sync = eth_capabilities},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
