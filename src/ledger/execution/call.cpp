#include <ledger/execution/call.hpp>

#include <ledger/evm/code_cache.hpp>
#include <ledger/evm/fork_rules.hpp>

#include <algorithm>

namespace otento::execution {

using evm::Fork;
using types::Transaction;

namespace {

/// Callers who name no price pay none (geth's NoBaseFee).
[[nodiscard]] BlockContext without_unpriced_fees(const BlockContext& block, const Transaction& tx) {
    BlockContext out = block;
    if (tx.max_fee_per_gas.is_zero()) {
        out.base_fee = 0;
    }
    if (tx.max_fee_per_blob_gas.is_zero()) {
        out.blob_base_fee = 0;
    }
    return out;
}

[[nodiscard]] Result<void, TxError> check_nonce(const Transaction& tx,
                                                const SenderState& sender) noexcept {
    if (tx.nonce != sender.nonce) {
        return Err(tx.nonce < sender.nonce ? TxError::nonce_too_low : TxError::nonce_too_high);
    }
    return tx.nonce == crypto::NONCE_MAX ? Err(TxError::nonce_max) : Result<void, TxError>{};
}

[[nodiscard]] Result<void, TxError> check_call_type(const Transaction& tx,
                                                    const Rules& rules) noexcept {
    if (tx.type == types::TxType::blob) {
        if (!rules.blob_transactions) {
            return Err(TxError::blob_not_supported);
        }
        if (tx.is_creation() || tx.blob_versioned_hashes.empty()) {
            return Err(tx.is_creation() ? TxError::blob_creation : TxError::blob_missing);
        }
    }
    if (tx.type == types::TxType::set_code && (tx.is_creation() || tx.authorization_list.empty())) {
        return Err(tx.is_creation() ? TxError::set_code_creation : TxError::authorization_missing);
    }
    return {};
}

/// Repeated runs of one message under different gas limits.
class Estimator {
  public:
    Estimator(const state::StateView& view, const Rules& rules, const BlockContext& block,
              const CallRequest& request)
        : view_(view), rules_(rules), block_(block), request_(request) {}

    [[nodiscard]] Result<TxResult, TxError> run(uint64_t gas) {
        request_.tx.gas_limit = gas;
        return call(view_, rules_, block_, request_);
    }

    /// True if it succeeds; too little gas to start with counts as a failure.
    [[nodiscard]] Result<bool, TxError> succeeds(uint64_t gas) {
        auto result = run(gas);
        if (!result) {
            if (result.error() == TxError::intrinsic_gas_too_low ||
                result.error() == TxError::floor_gas_too_low) {
                return false;
            }
            return Err(result.error());
        }
        return result->status == evm::Status::success;
    }

  private:
    const state::StateView& view_;
    const Rules& rules_;
    const BlockContext& block_;
    CallRequest request_;
};

[[nodiscard]] EstimateFailure invalid(TxError error) {
    return {.kind = EstimateFailure::invalid, .tx_error = error};
}

[[nodiscard]] EstimateFailure exceeds(uint64_t allowance) {
    return {.kind = EstimateFailure::exceeds_allowance, .allowance = allowance};
}

/// Upper bound of the search: what was asked, what the block holds, what the balance pays for.
[[nodiscard]] Result<uint64_t, EstimateFailure> upper_bound(const state::StateView& view,
                                                            const Rules& rules,
                                                            const BlockContext& block,
                                                            const CallRequest& request,
                                                            uint64_t gas_max) {
    const Transaction& tx = request.tx;
    uint64_t high = tx.gas_limit >= TX_BASE_COST ? tx.gas_limit : block.gas_limit;
    if (!tx.max_fee_per_gas.is_zero() && !rules.free_gas) {
        const auto account = view.account(request.from);
        uint256 available = account ? account->balance : uint256{};
        if (available < tx.value) {
            return Err(invalid(TxError::insufficient_funds));
        }
        available -= tx.value;
        high = std::min(high, (available / tx.max_fee_per_gas).saturate_u64());
    }
    return std::min({high, gas_max, rules.tx_gas_max});
}

[[nodiscard]] bool is_plain_transfer(const state::StateView& view, const Transaction& tx) {
    if (!tx.to || !tx.data.empty() || !tx.access_list.empty() || !tx.authorization_list.empty()) {
        return false;
    }
    const auto account = view.account(*tx.to);
    return !account || account->code_hash == types::EMPTY_CODE_HASH;
}

}  // namespace

// In geth's order: clients see the first error only.
Result<Validated, TxError> validate_call(const CallRequest& request, const Rules& rules,
                                         const SenderState& sender, const BlockContext& block,
                                         CallChecks checks) {
    const Transaction& tx = request.tx;
    const BlockContext priced = checks.price ? block : without_unpriced_fees(block, tx);
    if (checks.nonce) {
        TRY_VOID(check_nonce(tx, sender));
    }
    if (tx.max_priority_fee_per_gas > tx.max_fee_per_gas) {
        return Err(TxError::tip_above_fee_cap);
    }
    if (tx.max_fee_per_gas < priced.base_fee) {
        return Err(TxError::fee_cap_below_base_fee);
    }
    TRY_VOID(check_call_type(tx, rules));
    Validated out;
    if (tx.type == types::TxType::blob) {
        if (tx.max_fee_per_blob_gas < priced.blob_base_fee) {
            return Err(TxError::blob_fee_cap_too_low);
        }
        out.blob_gas = GAS_PER_BLOB * tx.blob_versioned_hashes.size();
        out.blob_price = priced.blob_base_fee;
    }
    const auto cost = cost_max(tx, rules);
    if (!cost || *cost > sender.balance) {
        return Err(TxError::insufficient_funds);
    }
    out.intrinsic = intrinsic_gas(tx, rules);
    if (tx.gas_limit < out.intrinsic.gas) {
        return Err(TxError::intrinsic_gas_too_low);
    }
    if (tx.gas_limit < out.intrinsic.floor) {
        return Err(TxError::floor_gas_too_low);
    }
    if (tx.is_creation() && !rules.evm.allows_initcode(tx.data.size())) {
        return Err(TxError::initcode_too_large);
    }
    set_price(out, tx, rules, priced.base_fee);
    return out;
}

Result<TxResult, TxError> call(state::State& state, const Rules& rules, const BlockContext& block,
                               const CallRequest& request, evm::Tracer* tracer) {
    const BlockContext context = without_unpriced_fees(block, request.tx);
    const SenderState sender{.balance = state.balance(request.from)};  // Nothing else is checked.
    TRY(const Validated validated, validate_call(request, rules, sender, context));
    // Reads ask for the same contracts again and again.
    thread_local evm::CodeCache code_cache;
    StateHost host(state, rules, context);
    evm::Evm evm(host, rules.evm, tracer, &code_cache);
    Environment env{.state = state, .host = host, .evm = evm, .rules = rules, .block = context};
    return execute_transaction(env, request.tx, request.from, validated);
}

Result<TxResult, TxError> call(const state::StateView& view, const Rules& rules,
                               const BlockContext& block, const CallRequest& request,
                               evm::Tracer* tracer) {
    state::State state(view);
    return call(state, rules, block, request, tracer);
}

Result<uint64_t, EstimateFailure> estimate_gas(const state::StateView& view, const Rules& rules,
                                               const BlockContext& block,
                                               const CallRequest& request, uint64_t gas_max) {
    constexpr uint64_t ERROR_PER_MILLE = 15;
    TRY(uint64_t high, upper_bound(view, rules, block, request, gas_max));
    Estimator estimator(view, rules, block, request);
    const auto try_with = [&](uint64_t gas) -> Result<bool, EstimateFailure> {
        const auto answer = estimator.succeeds(gas);
        if (!answer) {
            return Err(invalid(answer.error()));
        }
        return *answer;
    };

    if (is_plain_transfer(view, request.tx) && high >= TX_BASE_COST) {
        TRY(const bool enough, try_with(TX_BASE_COST));
        if (enough) {
            return TX_BASE_COST;
        }
    }

    auto most = estimator.run(high);
    if (!most) {
        const bool too_little = most.error() == TxError::intrinsic_gas_too_low ||
                                most.error() == TxError::floor_gas_too_low;
        return Err(too_little ? exceeds(high) : invalid(most.error()));
    }
    if (most->status == evm::Status::revert) {
        return Err(EstimateFailure{.kind = EstimateFailure::reverted,
                                   .status = most->status,
                                   .output = std::move(most->output)});
    }
    if (most->status == evm::Status::out_of_gas) {
        return Err(exceeds(high));
    }
    if (most->status != evm::Status::success) {
        return Err(EstimateFailure{
            .kind = EstimateFailure::failed, .status = most->status, .allowance = high});
    }

    // Bisection, with a guess first: most messages need their peak, a stipend, and what 63/64 hold
    // back.
    uint64_t low = most->gas_used - 1;
    const uint64_t guess = (most->gas_peak + evm::GAS_CALL_STIPEND) / 63 * 64 + 64;
    if (guess < high) {
        TRY(const bool enough, try_with(guess));
        (enough ? high : low) = guess;
    }
    while (low + 1 < high && (high - low) * 1000 >= high * ERROR_PER_MILLE) {
        const uint64_t middle = std::min(low + (high - low) / 2, low * 2);
        TRY(const bool enough, try_with(middle));
        (enough ? high : low) = middle;
    }
    return high;
}

}  // namespace otento::execution
