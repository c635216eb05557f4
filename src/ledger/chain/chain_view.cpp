#include <ledger/chain/chain_view.hpp>

#include <fmt/core.h>

namespace otento::chain {

ReadFault not_here_yet(uint64_t number) {
    return {.kind = ReadFault::not_here,
            .text = fmt::format("block {} is not here yet: this node joined recently and is still "
                                "downloading old blocks; retry later or use another node",
                                number)};
}

ReadFault unreadable(std::string_view what) {
    return {
        .kind = ReadFault::unreadable,
        .text = fmt::format(
            "{} cannot be read from this node's disk: retry shortly or use another node", what)};
}

Result<uint64_t, ReadFault> next_nonce(const ChainView& view, const Address& address) {
    TRY(const auto state, view.state_at(view.head_number()));
    if (!state) {
        return Err(unreadable("the newest state"));  // The head state is never pruned.
    }
    TRY(const auto account, state->account(address));
    return account ? account->nonce : 0;
}

void for_each_match(const ExecutedBlock& block, const LogQuery& query, const LogVisitor& visit) {
    uint64_t log_index = 0;
    for (size_t i = 0; i < block.receipts.size(); ++i) {
        for (const types::Log& log : block.receipts[i].logs) {
            if (query.matches(log)) {
                visit({.log = log,
                       .tx_hash = block.tx_hashes[i],
                       .tx_index = i,
                       .log_index = log_index});
            }
            ++log_index;
        }
    }
}

LogCandidates ChainView::log_candidates(uint64_t from, uint64_t /*to*/,
                                        const LogQuery& /*query*/) const {
    return {.blocks = {from}, .end = from + 1};
}

Result<void, ReadFault> ChainView::visit_logs(uint64_t number, const LogQuery& query,
                                              const LogVisitor& visit) const {
    TRY(const auto found, block(number));
    for_each_match(*found, query, visit);
    return {};
}

}  // namespace otento::chain
