#include <ledger/txpool/rejection.hpp>

#include <common/base/overloaded.hpp>

#include <fmt/core.h>

namespace otento::txpool {
namespace {

std::string_view message_of(PoolError error) noexcept {
    switch (error) {
        case PoolError::already_known:
            return "already known";
        case PoolError::already_mined:
            return "nonce too low: the transaction is already known, it is in a block";
        case PoolError::replacement_underpriced:
            return "replacement transaction underpriced";
        case PoolError::replacement_early:
            return "replacement transaction underpriced: on a chain with free gas, a transaction "
                   "can be replaced only after it has waited in the pool for 10 seconds, for "
                   "example because an earlier nonce is missing";
        case PoolError::oversized:
            return "oversized data";
        case PoolError::pool_full:
            return "txpool is full";
        case PoolError::account_limit:
            return "account limit exceeded";
    }
    return "transaction rejected";
}

std::string message_of(const Closed& closed) {
    switch (closed.why) {
        case Closed::Why::not_member:
            return closed.detail;
        case Closed::Why::no_peers:
            return "this node reaches no other member, so it cannot store a second copy of the "
                   "transaction: send it to another node";
        case Closed::Why::copy_backlog:
            return "too many transactions are waiting for another member to store a copy: retry "
                   "when the members can reach each other";
        case Closed::Why::unwritable:
            return fmt::format(
                "this node cannot write transactions to disk ({}): send the transaction to another "
                "node",
                closed.detail);
        case Closed::Why::unreadable:
            return "this node cannot read its state at the moment: send the transaction to another "
                   "node";
        case Closed::Why::shutting_down:
            return "the node is shutting down";
    }
    return "the node is not accepting transactions";
}

}  // namespace

std::string to_string(const Rejection& rejection) {
    return std::visit(
        Overloaded{
            [](types::TxDecodeError error) { return std::string(types::to_string(error)); },
            [](TxError error) { return std::string(execution::to_string(error)); },
            [](PoolError error) { return std::string(message_of(error)); },
            [](const Closed& closed) { return message_of(closed); },
        },
        rejection);
}

}  // namespace otento::txpool
