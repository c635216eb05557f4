// The chain view of a node that has lost its chain database and is downloading it again. It knows
// the chain's configuration but fails every query. An empty chain would wrongly report that past
// transactions do not exist.
#pragma once

#include <ledger/chain/chain_view.hpp>

namespace otento::chain {

class LostView final : public ChainView {
  public:
    /// Creates a chain view that fails every query with the message `why`. `genesis` is a view of
    /// the same chain with only its genesis block, and supplies the configuration and the head.
    LostView(std::shared_ptr<const ChainView> genesis, std::string why)
        : genesis_(std::move(genesis)), why_(std::move(why)) {}

    [[nodiscard]] const types::ChainConfig& config() const override { return genesis_->config(); }
    [[nodiscard]] uint64_t head_number() const override { return genesis_->head_number(); }
    [[nodiscard]] std::shared_ptr<const ExecutedBlock> head() const override {
        return genesis_->head();
    }
    [[nodiscard]] uint64_t blocks_begin() const override { return genesis_->blocks_begin(); }
    [[nodiscard]] FoundBlock block(uint64_t) const override { return lost(); }
    [[nodiscard]] Found<uint64_t> number_of(const Hash&) const override { return lost(); }
    [[nodiscard]] Found<Header> header(uint64_t) const override { return lost(); }
    [[nodiscard]] Found<Hash> hash_of(uint64_t) const override { return lost(); }
    [[nodiscard]] Found<TxLocation> find_transaction(const Hash&) const override { return lost(); }
    [[nodiscard]] Found<state::StateReader> state_at(uint64_t) const override { return lost(); }
    [[nodiscard]] Found<state::AccountProof> prove(uint64_t, const Address&,
                                                   std::span<const Hash>) const override {
        return lost();
    }
    [[nodiscard]] Result<std::unique_ptr<state::SimulatedRoots>, ReadFault> simulate_on(
        uint64_t) const override {
        return lost();
    }
    [[nodiscard]] uint64_t applied_index() const override { return genesis_->applied_index(); }

  private:
    [[nodiscard]] Err<ReadFault> lost() const {
        return Err(ReadFault{.kind = ReadFault::unreadable, .text = why_});
    }

    const std::shared_ptr<const ChainView> genesis_;
    const std::string why_;
};

}  // namespace otento::chain
