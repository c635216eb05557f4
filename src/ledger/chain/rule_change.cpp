#include <ledger/chain/rule_change.hpp>

#include <common/base/clock.hpp>
#include <common/base/utc_time.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/execution/rules.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::chain {
namespace {

using evm::Fork;
using types::ChainConfig;
using types::ForkSchedule;
using types::RuleSet;
using Action = RuleChange::Action;

// A record stores a fork as the value of its enumerator.
static_assert(static_cast<int>(Fork::london) == 9 && static_cast<int>(Fork::osaka) == 14);

constexpr std::string_view RECORD_PREFIX = "otento\x01";
enum RecordOffset : size_t { ACTION = 7, SEQUENCE = 8, FROM = 12, TO = 13, FLAGS = 14, AT = 24 };
enum RecordFlag : uint8_t { BY_TIME = 1, SECONDS = 2, CAPS_GAS = 4, FREE_GAS = 8 };

/// The latest activation time that a header can state in nanoseconds.
constexpr uint64_t ACTIVATION_MAX = UINT64_MAX / NS_PER_SECOND;
/// Bounds the reads when a chain is opened. Each record is one command of an operator.
constexpr uint32_t RECORDS_MAX = 10'000;

struct ForkActivation {
    Fork fork;
    std::optional<uint64_t> ForkSchedule::* field;
};
constexpr ForkActivation ACTIVATIONS[] = {
    {Fork::homestead, &ForkSchedule::homestead_block},
    {Fork::tangerine_whistle, &ForkSchedule::eip150_block},
    {Fork::spurious_dragon, &ForkSchedule::eip155_block},
    {Fork::spurious_dragon, &ForkSchedule::eip158_block},
    {Fork::byzantium, &ForkSchedule::byzantium_block},
    {Fork::constantinople, &ForkSchedule::constantinople_block},
    {Fork::petersburg, &ForkSchedule::petersburg_block},
    {Fork::istanbul, &ForkSchedule::istanbul_block},
    {Fork::berlin, &ForkSchedule::berlin_block},
    {Fork::london, &ForkSchedule::london_block},
    {Fork::paris, &ForkSchedule::paris_block},
    {Fork::shanghai, &ForkSchedule::shanghai_time},
    {Fork::cancun, &ForkSchedule::cancun_time},
    {Fork::prague, &ForkSchedule::prague_time},
    {Fork::osaka, &ForkSchedule::osaka_time},
};

/// Activates the forks after `from`, up to `to`. A fork by time also needs London, so the time 0
/// makes it start together with a London that starts at a block.
void activate(ForkSchedule& forks, Fork from, Fork to, bool by_time, uint64_t at) {
    for (const auto& [fork, field] : ACTIVATIONS) {
        const bool timed = fork >= Fork::shanghai;
        if (fork > from && fork <= to && (timed || !by_time)) {
            forks.*field = timed == by_time ? at : 0;
        }
    }
}

void apply(const RuleChange& change, ChainConfig& config) {
    types::ClassicOptions& classic = config.classic;
    if (change.action == Action::switch_rules) {
        classic.switch_block = change.at;
        classic.switch_forks = {};
        activate(classic.switch_forks, Fork::frontier, change.to, false, 0);
        classic.keeps_nanoseconds = !change.seconds;
        config.free_gas = change.free_gas;
        config.fee_market = false;
        config.tx_gas_max.reset();
    } else {
        activate(config.rule_set == RuleSet::classic ? classic.switch_forks : config.forks,
                 change.from, change.to, change.by_time, change.at);
    }
    if (change.from < Fork::osaka && change.to >= Fork::osaka && !change.caps_gas) {
        config.tx_gas_max = config.tx_gas_max.value_or(UINT64_MAX);
    }
}

Hash slot_of(uint64_t number) {
    Hash out;
    store_be(out.data() + Hash::SIZE - sizeof number, number);
    return out;
}

std::string activation_text(const RuleChange& change) {
    return change.by_time ? utc_time_text(change.at) : fmt::format("block {}", change.at);
}

/// Returns true if `change` starts from the rules with which `config` ends.
bool continues(const ChainConfig& config, const RuleChange& change) {
    const bool ends_classic = config.rule_set_at(UINT64_MAX) == RuleSet::classic;
    return last_fork(config) == change.from &&
           ends_classic == (change.action == Action::switch_rules);
}

std::string scheduling_obstacle(const ChainConfig& config, const BlockMoment& moment,
                                const RuleChange& change) {
    const RuleChange expected = plan_rule_change(config, moment, change.to);
    if (change.action != expected.action || change.from != expected.from ||
        change.by_time != expected.by_time) {
        return "the chain's rules have changed since the request was made";
    }
    if (!continues(config, change)) {
        return "the genesis file schedules a later fork; wait for it, or remove it from every node "
               "with 'otento init'";
    }
    if (change.to < change.from || (change.to == change.from && change.action == Action::fork)) {
        return fmt::format("the chain is at the fork {} already", to_string(change.from));
    }
    if (change.at > ACTIVATION_MAX) {
        return "the activation is too far in the future";
    }
    return is_in_force(change, moment)
               ? fmt::format("{} is not in the future", activation_text(change))
               : std::string();
}

}  // namespace

const Address& rules_account() {
    static const Address ACCOUNT =
        Address::from(BytesView(crypto::keccak256(bytes_of("otento.rules"))).last(Address::SIZE));
    return ACCOUNT;
}

Hash encode_rule_change(const RuleChange& change) {
    Hash out;
    std::ranges::copy(bytes_of(RECORD_PREFIX), out.data());
    out.bytes[ACTION] = static_cast<uint8_t>(change.action);
    store_be(out.data() + SEQUENCE, change.sequence);
    out.bytes[FROM] = static_cast<uint8_t>(change.from);
    out.bytes[TO] = static_cast<uint8_t>(change.to);
    out.bytes[FLAGS] =
        static_cast<uint8_t>((change.by_time ? BY_TIME : 0) | (change.seconds ? SECONDS : 0) |
                             (change.caps_gas ? CAPS_GAS : 0) | (change.free_gas ? FREE_GAS : 0));
    store_be(out.data() + AT, change.at);
    return out;
}

std::optional<RuleChange> decode_rule_change(const Hash& word) {
    const uint8_t action = word.bytes[ACTION];
    if (action < static_cast<uint8_t>(Action::fork) ||
        action > static_cast<uint8_t>(Action::cancel) ||
        std::max(word.bytes[FROM], word.bytes[TO]) > static_cast<uint8_t>(Fork::osaka)) {
        return std::nullopt;
    }
    const uint8_t flags = word.bytes[FLAGS];
    const RuleChange out{.sequence = load_be<uint32_t>(word.data() + SEQUENCE),
                         .action = static_cast<Action>(action),
                         .from = static_cast<Fork>(word.bytes[FROM]),
                         .to = static_cast<Fork>(word.bytes[TO]),
                         .by_time = (flags & BY_TIME) != 0,
                         .at = load_be<uint64_t>(word.data() + AT),
                         .seconds = (flags & SECONDS) != 0,
                         .caps_gas = (flags & CAPS_GAS) != 0,
                         .free_gas = (flags & FREE_GAS) != 0};
    return encode_rule_change(out) == word ? std::optional(out) : std::nullopt;
}

BlockMoment moment_of(const ChainConfig& config, const types::Header& header) {
    return {header.number, header.timestamp / config.time_units_at(header.number)};
}

std::vector<RuleChange> scheduled_changes(const ChainConfig& config) {
    std::vector<RuleChange> out;
    for (const Hash& record : config.rule_changes) {
        const auto change = decode_rule_change(record);
        ASSERT(change.has_value());
        if (change->action != Action::cancel) {
            out.push_back(*change);
        } else if (!out.empty()) {
            out.pop_back();
        }
    }
    return out;
}

bool is_in_force(const RuleChange& change, const BlockMoment& moment) noexcept {
    return change.at <= (change.by_time ? moment.seconds : moment.number);
}

RuleChange plan_rule_change(const ChainConfig& config, const BlockMoment& moment, Fork to) {
    const bool switches = config.rule_set_at(moment.number) == RuleSet::classic;
    const Fork from = execution::rules_at_second(config, moment.number, moment.seconds).fork();
    return {.sequence = static_cast<uint32_t>(config.rule_changes.size()),
            .action = switches ? Action::switch_rules : Action::fork,
            .from = from,
            .to = to,
            .by_time = !switches && from >= Fork::london && to >= Fork::shanghai,
            .free_gas =
                switches && config.classic.gas_price_block.value_or(UINT64_MAX) > moment.number};
}

RuleChange with_activation(RuleChange request, const BlockMoment& moment) noexcept {
    if (request.at == 0 && request.action != Action::cancel) {
        request.at = (request.by_time ? moment.seconds : moment.number) + 1;
    }
    return request;
}

std::string rule_change_obstacle(const ChainConfig& config, const BlockMoment& moment,
                                 const RuleChange& change) {
    if (config.rule_set == RuleSet::ethereum) {
        return "the rules of a public Ethereum chain cannot be changed";
    }
    if (change.sequence != config.rule_changes.size()) {
        return "another rule change has been recorded since the request was made";
    }
    const std::vector<RuleChange> scheduled = scheduled_changes(config);
    const bool pending = !scheduled.empty() && !is_in_force(scheduled.back(), moment);
    if (change.action == Action::cancel) {
        return pending ? std::string()
               : scheduled.empty()
                   ? std::string("the ledger has no scheduled fork")
                   : fmt::format("it is too late, because {} applies from {} on",
                                 to_string(scheduled.back().to), activation_text(scheduled.back()));
    }
    if (pending) {
        return fmt::format("{} is scheduled for {}; wait for it, or cancel it first",
                           to_string(scheduled.back().to), activation_text(scheduled.back()));
    }
    return change.sequence + 2 > RECORDS_MAX ? "the ledger has recorded too many rule changes"
                                             : scheduling_obstacle(config, moment, change);
}

std::string conflict_with_records(const ChainConfig& genesis, std::span<const Hash> records) {
    // Each later record continues either an earlier one or, after a cancellation, the same rules.
    const auto first = records.empty() ? std::nullopt : decode_rule_change(records.front());
    if (!first || continues(genesis, *first)) {
        return {};
    }
    const auto name = [](bool classic, Fork fork) {
        return fmt::format("{} under {} rules", to_string(fork),
                           classic ? "GoQuorum's" : "Otento's");
    };
    return fmt::format(
        "the genesis file conflicts with the ledger: the ledger has recorded a fork that starts "
        "from {}, but the file ends with {}. Keep the original file, and schedule later forks "
        "with 'otento fork schedule'",
        name(first->action == Action::switch_rules, first->from),
        name(genesis.rule_set_at(UINT64_MAX) == RuleSet::classic, last_fork(genesis)));
}

Fork last_fork(const ChainConfig& config) {
    return execution::rules_at(config, UINT64_MAX, UINT64_MAX).fork();
}

ChainConfig with_rule_changes(ChainConfig genesis, std::vector<Hash> records) {
    genesis.rule_changes = std::move(records);
    for (const RuleChange& change : scheduled_changes(genesis)) {
        apply(change, genesis);
    }
    return genesis;
}

Result<std::vector<Hash>, std::string> read_rule_changes(const state::StateView& state) {
    const uint256 count = uint256::from_be(state.storage(rules_account(), slot_of(0)));
    std::vector<Hash> out;
    while (uint256{out.size()} < count) {
        out.push_back(state.storage(rules_account(), slot_of(out.size() + 1)));
        if (out.size() > RECORDS_MAX || !decode_rule_change(out.back())) {
            return Err(std::string(
                "the ledger has recorded a rule change that this release does not know: upgrade "
                "this program"));
        }
    }
    return out;
}

void write_rule_change(const RuleChange& change, const state::StateView& before,
                       state::StateDiff& diff) {
    const state::Account account = before.account(rules_account()).value_or(state::Account{});
    // The nonce keeps the account from being deleted as empty (EIP-161).
    diff.accounts[rules_account()] = {
        .nonce = 1,
        .balance = account.balance,
        .code_hash = account.code_hash,
        .storage = {{slot_of(0), slot_of(change.sequence + 1)},
                    {slot_of(change.sequence + 1), encode_rule_change(change)}}};
}

std::optional<Fork> fork_of_block(const ChainConfig& config, const types::Header& header) noexcept {
    if (config.rule_set_at(header.number) != RuleSet::otento) {
        return std::nullopt;
    }
    return execution::fork_at(config.forks_at(header.number), header.number,
                              header.timestamp / config.time_units_at(header.number));
}

}  // namespace otento::chain
