#include <server/rpc/simulation/simulation.hpp>

#include <ledger/execution/block_roots.hpp>
#include <server/rpc/simulation/call_scene.hpp>
#include <server/rpc/simulation/overrides.hpp>
#include <server/rpc/simulation/transfer_log.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using eth_json::Simulation;
using execution::TxError;
using types::TxType;

constexpr uint64_t BLOCK_SECONDS = 12;  // Default interval between simulated blocks.

// Error codes from the execution-apis specification.
constexpr int NONCE_TOO_LOW = -38010;
constexpr int NONCE_TOO_HIGH = -38011;
constexpr int FEE_TOO_LOW = -38012;
constexpr int INTRINSIC_GAS_TOO_LOW = -38013;
constexpr int INSUFFICIENT_FUNDS = -38014;
constexpr int BLOCK_GAS_LIMIT_REACHED = -38015;
constexpr int NUMBERS_OUT_OF_ORDER = -38020;
constexpr int TIMES_OUT_OF_ORDER = -38021;
constexpr int INITCODE_TOO_LARGE = -38025;
constexpr int SIMULATION_TIMED_OUT = -32016;

int code_of(TxError error) noexcept {
    switch (error) {
        case TxError::nonce_too_low:
            return NONCE_TOO_LOW;
        case TxError::nonce_too_high:
            return NONCE_TOO_HIGH;
        case TxError::fee_cap_below_base_fee:
            return FEE_TOO_LOW;
        case TxError::intrinsic_gas_too_low:
        case TxError::floor_gas_too_low:
            return INTRINSIC_GAS_TOO_LOW;
        case TxError::insufficient_funds:
            return INSUFFICIENT_FUNDS;
        case TxError::initcode_too_large:
            return INITCODE_TOO_LARGE;
        case TxError::tip_above_fee_cap:
            return jsonrpc::INVALID_PARAMS;
        default:
            return jsonrpc::INTERNAL_ERROR;  // geth uses this code too.
    }
}

Error limit_exceeded(std::string message) {
    return {.code = jsonrpc::CLIENT_LIMIT_EXCEEDED, .message = std::move(message)};
}

Result<void, Error> check_size(const Simulation& wanted, const Options& options) {
    if (wanted.blocks.empty()) {
        return Err(Error{.code = jsonrpc::INVALID_PARAMS, .message = "empty input"});
    }
    if (wanted.blocks.size() > options.simulated_blocks_max) {
        return Err(limit_exceeded("too many blocks"));
    }
    size_t calls = 0;
    for (const auto& block : wanted.blocks) {
        if (block.calls.size() > options.simulated_block_calls_max) {
            return Err(
                limit_exceeded(fmt::format("too many calls in block: {} > {}", block.calls.size(),
                                           options.simulated_block_calls_max)));
        }
        calls += block.calls.size();
    }
    if (calls > options.simulated_calls_max) {
        return Err(limit_exceeded(
            fmt::format("too many calls: {} > {}", calls, options.simulated_calls_max)));
    }
    return {};
}

/// One block to simulate, with its resolved timestamp.
struct Plan {
    uint64_t timestamp = 0;
    const Simulation::Block& wanted;
};

/// Lists the blocks to simulate after `base`, filling gaps in the numbers with empty blocks.
Result<std::vector<Plan>, Error> plan(const types::ChainConfig& config, const types::Header& base,
                                      const Simulation& wanted, size_t blocks_max) {
    static const Simulation::Block NOTHING;
    std::vector<Plan> out;
    uint64_t number = base.number;
    uint64_t time = base.timestamp;
    const auto add = [&](const Simulation::Block& block) -> Result<void, Error> {
        const uint64_t units = config.time_units_at(number + 1);
        const uint64_t before = time / (config.time_units_at(number) / units);
        time = block.block.time.value_or(before + BLOCK_SECONDS * units);
        if (time <= before) {
            return Err(Error{.code = TIMES_OUT_OF_ORDER,
                             .message = fmt::format("block timestamps must be in order: {} <= {}",
                                                    time, before)});
        }
        out.push_back({.timestamp = time, .wanted = block});
        ++number;
        return {};
    };
    for (const auto& block : wanted.blocks) {
        const uint64_t next = block.block.number.value_or(number + 1);
        if (next <= number) {
            return Err(Error{
                .code = NUMBERS_OUT_OF_ORDER,
                .message = fmt::format("block numbers must be in order: {} <= {}", next, number)});
        }
        if (next - base.number > blocks_max) {
            return Err(limit_exceeded("too many blocks"));
        }
        while (number + 1 < next) {
            TRY_VOID(add(NOTHING));
        }
        TRY_VOID(add(block));
    }
    return out;
}

class Simulator final : private execution::BlockHashes {
  public:
    Simulator(const Context& context, const Simulation& wanted, const state::StateView& state,
              const types::Header& base, const Hash& base_hash, state::SimulatedRoots& roots)
        : context_(context),
          config_(context.view->config()),
          wanted_(wanted),
          state_(state),
          base_number_(base.number),
          parent_(base),
          parent_hash_(base_hash),
          roots_(roots),
          committed_(*context.view, base.number + 1),
          log_(wanted.trace_transfers),
          gas_left_(context.options.gas_cap != 0 ? context.options.gas_cap : UINT64_MAX) {}

    Result<std::vector<SimulatedBlock>, Error> run() {
        TRY(const auto plans,
            plan(config_, parent_, wanted_, context_.options.simulated_blocks_max));
        std::vector<SimulatedBlock> out;
        for (const Plan& next : plans) {
            TRY(auto block, run_block(next));
            out.push_back(std::move(block));
        }
        if (const auto& fault = fault_ ? fault_ : committed_.fault()) {
            return Err(not_available(*fault));
        }
        return out;
    }

  private:
    [[nodiscard]] Hash block_hash(uint64_t number) const override {
        return number > base_number_ ? simulated_[number - base_number_ - 1]
                                     : committed_.block_hash(number);
    }

    /// Returns the header of a block to simulate, filled in with the fields that are known before
    /// execution.
    [[nodiscard]] types::Header header_of(const Plan& plan) const {
        const eth_json::BlockOverride& change = plan.wanted.block;
        types::Header out =
            chain::prepare_header(config_, parent_, parent_hash_, {.timestamp = plan.timestamp});
        const auto rules = execution::rules_at(config_, out.number, out.timestamp);
        out.gas_limit = change.gas_limit.value_or(parent_.gas_limit);
        out.coinbase = change.fee_recipient.value_or(parent_.coinbase);
        out.prev_randao = change.prev_randao.value_or(Hash{});
        out.difficulty = rules.at_least(evm::Fork::paris)
                             ? uint256{}
                             : change.difficulty.value_or(parent_.difficulty);
        if (out.base_fee_per_gas) {
            // Without validation the base fee is zero, so that calls without a gas price succeed.
            const uint256 usual = wanted_.validation ? *out.base_fee_per_gas : uint256{};
            out.base_fee_per_gas = change.base_fee_per_gas.value_or(usual);
        }
        if (out.parent_beacon_block_root) {
            out.parent_beacon_block_root = change.beacon_root.value_or(Hash{});
        }
        return out;
    }

    Result<SimulatedBlock, Error> run_block(const Plan& plan) {
        SimulatedBlock out;
        types::Header& header = out.block.header;
        header = header_of(plan);
        auto rules = execution::rules_at(config_, header.number, header.timestamp);
        TRY(const auto moved, moved_precompiles(plan.wanted.state, rules.fork()));
        rules.evm.moved_precompiles = &moved;
        auto block = execution::context_of(header, rules, this);
        block.blob_base_fee = plan.wanted.block.blob_base_fee.value_or(block.blob_base_fee);
        execution::BlockExecutor executor(
            state_, rules, block, [this](const state::StateDiff& diff) { return root_with(diff); });
        apply_overrides(plan.wanted.state, executor.state());
        executor.begin();
        for (const auto& call : plan.wanted.calls) {
            TRY_VOID(run_call(call, executor, rules, block, out));
        }
        if (header.withdrawals_root) {
            out.block.withdrawals =
                plan.wanted.block.withdrawals.value_or(std::vector<types::Withdrawal>{});
        }
        auto outcome =
            executor.finish(out.block.withdrawals.value_or(std::vector<types::Withdrawal>{}));
        if (!outcome) {
            return Err(server_error(
                fmt::format("cannot simulate block {}: a system contract is missing or failed",
                            header.number)));
        }
        TRY_VOID(complete(out, *outcome));
        state_.apply(outcome->diff);
        parent_ = header;
        parent_hash_ = out.hash;
        simulated_.push_back(out.hash);
        return out;
    }

    Result<void, Error> run_call(const eth_json::CallObject& call,
                                 execution::BlockExecutor& executor, const execution::Rules& rules,
                                 const execution::BlockContext& block, SimulatedBlock& out) {
        if (context_.expired()) {
            return Err(Error{.code = SIMULATION_TIMED_OUT,
                             .message = fmt::format("execution aborted (timeout = {}s)",
                                                    context_.options.request_timeout_ms / 1000)});
        }
        const uint64_t room = executor.gas_left();
        const uint64_t wanted_gas = call.gas.value_or(room);
        if (wanted_gas > room) {
            return Err(
                Error{.code = BLOCK_GAS_LIMIT_REACHED,
                      .message = fmt::format("block gas limit reached: remaining: {}, required: {}",
                                             room, wanted_gas)});
        }
        TRY(auto request, make_request(call, rules));
        types::Transaction& tx = request.tx;
        const bool is_older = tx.type == TxType::legacy || tx.type == TxType::access_list;
        if (is_older && !call.gas_price && rules.at_least(evm::Fork::london)) {
            tx.type = TxType::dynamic_fee;
        }
        const auto sender = execution::sender_state(executor.state(), request.from);
        tx.nonce = call.nonce.value_or(sender.nonce);
        tx.gas_limit = std::min(wanted_gas, gas_left_);
        tx.is_unsigned = true;
        const auto validated =
            execution::validate_call(request, rules, sender, block,
                                     {.nonce = wanted_.validation, .price = wanted_.validation});
        if (!validated) {
            Error rejection = call_refused(validated.error(), tx.gas_limit);
            rejection.code = code_of(validated.error());
            return Err(std::move(rejection));
        }
        auto result = executor.run(tx, request.from, *validated, &log_);
        gas_left_ -= result.gas_used;
        out.calls.push_back({.status = result.status,
                             .output = std::move(result.output),
                             .gas_used = result.gas_used,
                             .gas_peak = result.gas_peak,
                             .gas_capped = tx.gas_limit < wanted_gas,
                             .logs = log_.take()});
        out.tx_hashes.push_back(types::transaction_hash(tx));
        out.senders.push_back(request.from);
        out.block.transactions.push_back(std::move(tx));
        return {};
    }

    /// Fills in the header fields that depend on execution, and computes the block's hash.
    Result<void, Error> complete(SimulatedBlock& out, const execution::BlockOutcome& outcome) {
        types::Header& header = out.block.header;
        std::vector<Bytes> encoded;
        for (const auto& tx : out.block.transactions) {
            encoded.push_back(types::encode_transaction(tx));
        }
        header.transactions_root =
            execution::transactions_root(std::vector<BytesView>(encoded.begin(), encoded.end()));
        header.receipts_root = execution::receipts_root(outcome.receipts);
        header.logs_bloom = execution::receipts_bloom(outcome.receipts);
        header.gas_used = outcome.gas_used;
        if (header.withdrawals_root) {
            header.withdrawals_root = execution::withdrawals_root(*out.block.withdrawals);
        }
        if (header.blob_gas_used) {
            header.blob_gas_used = outcome.blob_gas_used;
        }
        if (header.requests_hash) {
            header.requests_hash = execution::requests_hash(outcome.requests);
        }
        TRY(header.state_root, available(roots_.advance(outcome.diff)));
        out.hash = types::header_hash(header);
        return {};
    }

    /// Returns the state root that results from applying the changes in `diff`. Receipts before the
    /// Byzantium fork contain this intermediate root.
    Hash root_with(const state::StateDiff& diff) {
        auto root = roots_.peek(diff);
        if (!root) {
            fault_ = std::move(root).error();
            return {};
        }
        return *root;
    }

    const Context& context_;
    const types::ChainConfig& config_;
    const Simulation& wanted_;
    state::OverlayView state_;
    const uint64_t base_number_;
    types::Header parent_;
    Hash parent_hash_;
    state::SimulatedRoots& roots_;
    chain::ViewHashes committed_;
    std::vector<Hash> simulated_;
    TransferLog log_;
    /// Gas that the remaining calls of this eth_simulateV1 request may use together, under the
    /// node's RPC gas cap.
    uint64_t gas_left_;
    std::optional<chain::ReadFault> fault_;
};

}  // namespace

Result<std::vector<SimulatedBlock>, Error> simulate(const Context& context,
                                                    const Simulation& wanted,
                                                    const jsonrpc::BlockParam& base) {
    TRY_VOID(check_size(wanted, context.options));
    const chain::ChainView& view = *context.view;
    TRY(const StateAt at, find_state(view, base));
    TRY(const auto header, available(view.header(at.number)));
    TRY(const auto hash, available(view.hash_of(at.number)));
    ASSERT(header && hash);  // find_state() found this block, so it has a header and a hash.
    TRY(const auto roots, available(view.simulate_on(at.number)));
    if (!roots) {
        return Err(pruned_state(at.number));
    }
    TRY(auto blocks, available(at.state.read([&](const state::StateView& state) {
            return Simulator(context, wanted, state, *header, *hash, *roots).run();
        })));
    return blocks;
}

}  // namespace otento::rpc
