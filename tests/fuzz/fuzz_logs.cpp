// Fuzzes the decoders of the records that a log query reads. If the receipts decode, the fast path
// visit_stored_logs() must yield the same logs.
#include <ledger/chain/block_store.hpp>
#include <ledger/chain/log_index.hpp>
#include <ledger/types/encoded_block.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView in(data, size);
    std::vector<std::pair<size_t, types::Log>> visited;
    const bool whole = types::visit_stored_logs(
        in, [&](size_t tx_index, const types::Log& log) { visited.emplace_back(tx_index, log); });
    if (const auto receipts = chain::decode_receipts(in)) {
        decltype(visited) decoded;
        for (size_t i = 0; i < receipts->size(); ++i) {
            for (const types::Log& log : (*receipts)[i].logs) {
                decoded.emplace_back(i, log);
            }
        }
        ASSERT(whole);
        ASSERT(visited == decoded);
    }
    (void)types::encoded_transactions(in);

    constexpr uint64_t LAST = 1000;
    std::vector<uint64_t> blocks;
    (void)chain::decode_postings(in, LAST, 1, blocks);
    ASSERT(std::ranges::all_of(blocks, [](uint64_t number) { return number <= LAST; }));
    return 0;
}
