// Implements otento_whyPending, which explains why a transaction is not in a block yet. The
// `reason` field is for people; `cause` and the fields that go with it are for programs.
#include <ledger/execution/validate.hpp>
#include <ledger/permission/admission.hpp>
#include <server/rpc/cluster_pool.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/methods/permissions.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

using types::RecoveredTransaction;

/// Starts the JSON object that otento_whyPending returns, with `cause` as a code for programs and
/// `reason` as text for people. The caller may add fields before closing the object.
Writer begin(std::string_view cause, std::string_view reason) {
    Writer out;
    out.begin_object();
    out.key("cause").string(cause);
    out.key("reason").string(reason);
    return out;
}

std::string end(Writer out) {
    out.end_object();
    return out.take();
}

/// The sender's account and the limits that apply to its transactions in the next block.
struct NextBlockTerms {
    uint64_t nonce = 0;
    uint256 balance;
    uint64_t gas_limit = 0;
    uint256 base_fee;
    execution::Rules rules;
    /// Bit mask of the actions (permission::Act) that the permission contracts allow the
    /// transaction's sender to perform.
    uint8_t acts = permission::ALL_ACTS;
};

Result<NextBlockTerms, Error> terms_for(const chain::ChainView& view, const Address& sender) {
    TRY(const auto at, find_state(view, {}));
    TRY(const auto found, available(at.state.account(sender)));
    const auto account = found.value_or(state::Account{});
    TRY(const uint8_t acts, next_acts(view, sender));
    return NextBlockTerms{.nonce = account.nonce,
                          .balance = account.balance,
                          .gas_limit = view.head()->block->header.gas_limit,
                          .base_fee = next_base_fee(view),
                          .rules = execution::rules_at(view.config(), view.head_number() + 1,
                                                       view.head()->block->header.timestamp),
                          .acts = acts};
}

/// Returns why no block can include `tx` even when its nonce is next, or nothing if a block can.
/// `what` is the opening words of the explanation, such as "The transaction".
std::optional<Writer> find_obstacle(const types::Transaction& tx, const NextBlockTerms& terms,
                                    const std::string& what) {
    if (!permission::may_submit(tx, terms.acts)) {
        return begin("permission",
                     fmt::format("{} cannot be included in a block: the chain's permission "
                                 "contracts no longer allow its sender to send it.",
                                 what));
    }
    if (tx.gas_limit > terms.gas_limit) {
        Writer out = begin("gasLimit", fmt::format("{} requests {} gas, more than the block gas "
                                                   "limit of {}, so no block can include it.",
                                                   what, tx.gas_limit, terms.gas_limit));
        out.member("gas", tx.gas_limit);
        out.member("blockGasLimit", terms.gas_limit);
        return out;
    }
    const uint256 cost = execution::cost_max(tx, terms.rules).value_or(~uint256{});
    if (cost > terms.balance) {
        Writer out =
            begin("funds",
                  fmt::format("{} may cost up to {} wei, but its sender's balance is only {} wei.",
                              what, cost.to_decimal(), terms.balance.to_decimal()));
        out.member("cost", cost);
        out.member("balance", terms.balance);
        return out;
    }
    if (tx.max_fee_per_gas < terms.base_fee) {
        Writer out = begin("price", fmt::format("{} offers {} wei per unit of gas, which is less "
                                                "than the next block's base fee of {} wei.",
                                                what, tx.max_fee_per_gas.to_decimal(),
                                                terms.base_fee.to_decimal()));
        out.member("maxFeePerGas", tx.max_fee_per_gas);
        out.member("baseFee", terms.base_fee);
        return out;
    }
    return std::nullopt;
}

using Entries = std::vector<txpool::PoolIndex::Entry>;

/// Looks among the sender's pooled transactions for the reason why `tx` is not in a block yet: a
/// nonce gap, a problem with the first of them, or a problem with `tx` itself. `own` holds all
/// pooled transactions of the sender, ordered by nonce.
std::optional<Writer> find_own_cause(const RecoveredTransaction& tx, const Entries& own,
                                     const NextBlockTerms& terms) {
    uint64_t next = terms.nonce;
    const RecoveredTransaction* first = nullptr;
    for (const auto& entry : own) {
        if (entry.tx->tx.nonce == next) {
            first = first == nullptr ? entry.tx.get() : first;
            ++next;
        }
    }
    if (next < tx.tx.nonce) {
        Writer out = begin("nonceGap",
                           fmt::format("The transaction has nonce {}, but this node has no "
                                       "transaction from its sender with nonce {}: send that one.",
                                       tx.tx.nonce, next));
        out.member("missingNonce", next);
        return out;
    }
    if (first != nullptr && first->hash != tx.hash) {
        auto obstacle = find_obstacle(
            first->tx, terms,
            fmt::format("The transaction is waiting for its sender's earlier transaction "
                        "with nonce {}. That earlier transaction",
                        first->tx.nonce));
        if (obstacle) {
            obstacle->member("waitsFor", first->hash);
            return obstacle;
        }
    }
    return find_obstacle(tx.tx, terms, "The transaction");
}

/// Explains why a valid transaction is still pending: the cluster has no leader, this node is not
/// ready, or nothing is blocking the transaction.
Writer find_common_cause(const Backend& backend) {
    const Readiness readiness = backend.readiness();
    if (!backend.raft_leader()) {
        return begin("noLeader",
                     "No leader is elected, so no blocks are created: a majority of the members "
                     "must be running and able to reach each other.");
    }
    if (!readiness.ready) {
        return begin("notReady", fmt::format("This node is not ready: {}.", readiness.reason));
    }
    return begin("none", "Nothing is blocking the transaction: it should be in a block soon.");
}

Outcome explain_pooled(const Context& context, const RecoveredTransaction& tx, const Entries& own) {
    TRY(const NextBlockTerms terms, terms_for(*context.view, tx.sender));
    auto cause = find_own_cause(tx, own, terms);
    Writer out = cause ? *std::move(cause) : find_common_cause(context.backend);
    out.member("from", tx.sender);
    out.member("nonce", tx.tx.nonce);
    out.member("nextNonce", terms.nonce);
    return end(std::move(out));
}

/// Returns the otento_whyPending response for a transaction that is already in a block, or nothing
/// if no block contains it.
Result<std::optional<std::string>, Error> explain_mined(const chain::ChainView& view,
                                                        const Hash& hash, bool was_pending) {
    TRY(const auto mined, was_pending ? find_just_mined(view, hash) : find_mined(view, hash));
    if (!mined) {
        return std::optional<std::string>();
    }
    const uint64_t number = mined->block->block->header.number;
    Writer out = begin("mined", fmt::format("The transaction is in block {}.", number));
    out.member("blockNumber", number);
    out.member("blockHash", mined->block->hash);
    return std::optional(end(std::move(out)));
}

std::string explain_absent(std::optional<uint64_t> keeps_for) {
    if (!keeps_for) {
        return end(begin("unknown",
                         "This node does not know the transaction: query the node that it was sent "
                         "to, and send it again if that node does not know it either."));
    }
    Writer out = begin(
        "otherPool",
        fmt::format("The transaction is in the pool of {}, and this node only keeps a backup copy: "
                    "ask that member why it is pending.",
                    *keeps_for == 0 ? "another member" : fmt::format("member {}", *keeps_for)));
    out.member("raftId", *keeps_for);
    return end(std::move(out));
}

/// Returns the otento_whyPending response for a transaction that is in a block or in this node's
/// pool, or nothing if it is in neither.
Result<std::optional<std::string>, Error> explain_present(Context& context, const Hash& hash) {
    const auto pooled = pooled_transaction(context, hash);
    const Entries own = pooled ? pool_content(context, pooled->sender) : Entries{};
    // Read the chain after the pool. Otherwise a transaction that has just moved from the pool into
    // a block would look like a nonce gap.
    context.view = context.backend.view();
    TRY(auto mined, explain_mined(*context.view, hash, pooled != nullptr));
    if (mined || pooled == nullptr) {
        return mined;
    }
    TRY(auto out, explain_pooled(context, *pooled, own));
    return std::optional(std::move(out));
}

void otento_why_pending(Context& context, const Params& params, Reply reply) {
    const auto hash = params.required(0, jsonrpc::decode_hash);
    if (!hash) {
        reply(Err(hash.error()));
        return;
    }
    auto present = explain_present(context, *hash);
    if (!present) {
        reply(Err(present.error()));
    } else if (*present) {
        reply(**std::move(present));
    } else {
        context.backend.find_copy(*hash,
                                  [reply = std::move(reply)](std::optional<uint64_t> keeps_for) {
                                      reply(explain_absent(keeps_for));
                                  });
    }
}

}  // namespace

void add_why_pending_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_whyPending",
                   .reads = Reads::pool,
                   .signature = "transactionHash -> cause and reason",
                   .summary = "Explains why a transaction is not in a block yet.",
                   .async = otento_why_pending,
                   .slow = true,
                   .shows_newest_block = true});
}

}  // namespace otento::rpc
