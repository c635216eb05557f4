// Measures how long a node takes to build its block tree and to make a proof file on a long chain.
// The chain consists of synthetic headers in a real database. Every 1000th block is a copy of one
// executed block, whose transactions the benchmark proves.
//
// Usage: proof_bench [BLOCKS [TRANSACTIONS_PER_BLOCK]]
#include <common/base/random.hpp>
#include <common/tlog/lines.hpp>
#include <common/tlog/proof.hpp>
#include <common/tlog/testing/signers.hpp>
#include <ledger/attestor/attestor.hpp>
#include <ledger/attestor/testing/header_chain.hpp>
#include <ledger/chain/testing/fixture.hpp>

#include <fmt/core.h>

#include <ctime>

namespace otento::attestor {
namespace {

constexpr uint64_t FULL_BLOCK_INTERVAL = 1000;
constexpr size_t PROOFS = 300;

/// Measures elapsed time and the calling thread's CPU time.
class Stopwatch {
  public:
    [[nodiscard]] double wall_ms() const { return now_ms(CLOCK_MONOTONIC) - wall_start_; }
    [[nodiscard]] double cpu_ms() const { return now_ms(CLOCK_THREAD_CPUTIME_ID) - cpu_start_; }

  private:
    static double now_ms(clockid_t clock) {
        timespec now{};
        clock_gettime(clock, &now);
        return static_cast<double>(now.tv_sec) * 1e3 + static_cast<double>(now.tv_nsec) / 1e6;
    }

    double wall_start_ = now_ms(CLOCK_MONOTONIC);
    double cpu_start_ = now_ms(CLOCK_THREAD_CPUTIME_ID);
};

chain::ExecutedBlock executed_block(const std::string& path, uint64_t transactions) {
    const auto ledger = chain::testing::open_chain(path, chain::testing::genesis());
    std::deque<types::RecoveredPtr> transfers;
    while (transfers.size() < transactions) {
        transfers.push_back(
            chain::testing::transfer(chain::testing::key(1), transfers.size(), Address{}, 1));
    }
    const auto block = chain::testing::build(*ledger, nullptr, std::move(transfers),
                                             ledger->head()->block->header.timestamp + 1);
    const auto committed = ledger->commit(block, 1);
    ASSERT(committed);
    return *ledger->head();
}

void catch_up(std::string_view what, BlockTree& tree, const chain::ChainView& view) {
    const Stopwatch watch;
    static_cast<void>(tree.root(view, 1));
    while (tree.maintain(view).value()) {
    }
    fmt::print("{}: {:.0f} ms, {:.0f} ms of CPU\n", what, watch.wall_ms(), watch.cpu_ms());
}

void print_times(std::string_view what, std::vector<double> times) {
    std::ranges::sort(times);
    fmt::print("{}: median {:.1f} ms, 99th percentile {:.1f} ms, maximum {:.1f} ms\n", what,
               times[times.size() / 2], times[times.size() * 99 / 100], times.back());
}

void measure(uint64_t blocks, uint64_t transactions) {
    const chain::testing::TempFolder folder;
    const chain::ExecutedBlock full = executed_block(folder.path("executed"), transactions);
    testing::HeaderChain headers(folder.path("chain"));
    for (uint64_t number = FULL_BLOCK_INTERVAL; number < blocks; number += FULL_BLOCK_INTERVAL) {
        headers.grow(number);
        headers.append(full);
    }
    headers.grow(blocks);
    const auto flushed = headers.source().kv->flush();
    ASSERT(flushed);
    const auto view = headers.view();
    fmt::print("{} blocks, {} transactions in each proven block\n", blocks, full.receipts.size());

    const SystemClock clock;
    const AttestorOptions options{
        {"bench.example", headers.hashes[0], 0}, Hash{}, 1, folder.path("tree"), [] {
            return std::string();
        }};
    catch_up("first build of the tree", Attestor(options, clock).tree(), *view);
    Attestor member(options, clock);
    catch_up("start with the tree's file", member.tree(), *view);
    const tlog::testing::Signers keys(member.origin({}).value());
    const tlog::Policy policy = tlog::parse_policy(keys.policy("quorum none\n")).value();
    const tlog::TreeHead head{blocks, member.tree().root(*view, blocks).value()};
    const auto size = member.publish(*view, keys.note(head, {keys.log()}));
    ASSERT(size);

    Random random(1);
    std::vector<double> wall_ms;
    std::vector<double> cpu_ms;
    while (wall_ms.size() < PROOFS) {
        const chain::TxLocation location{
            random.between(1, (blocks - 1) / FULL_BLOCK_INTERVAL) * FULL_BLOCK_INTERVAL,
            static_cast<uint32_t>(random.below(full.receipts.size()))};
        const Stopwatch watch;
        const Evidence evidence = transaction_evidence(*view, location).value();
        const auto file = member.proof_file(*view, *member.published().value(), evidence);
        wall_ms.push_back(watch.wall_ms());
        cpu_ms.push_back(watch.cpu_ms());
        const auto verified = tlog::verify_proof(policy, tlog::parse_proof(file.value()).value(),
                                                 headers.hashes[location.number]);
        ASSERT(verified);
    }
    print_times("proof, elapsed", std::move(wall_ms));
    print_times("proof, CPU", std::move(cpu_ms));
}

}  // namespace
}  // namespace otento::attestor

int main(int argc, char** argv) {
    using otento::tlog::parse_decimal;
    const uint64_t blocks = parse_decimal(argc > 1 ? argv[1] : "1000000").value_or(0);
    const uint64_t transactions = parse_decimal(argc > 2 ? argv[2] : "500").value_or(0);
    if (argc > 3 || blocks <= otento::attestor::FULL_BLOCK_INTERVAL || transactions == 0) {
        fmt::print(stderr, "usage: proof_bench [BLOCKS above 1000 [TRANSACTIONS_PER_BLOCK]]\n");
        return 2;
    }
    otento::attestor::measure(blocks, transactions);
    return 0;
}
