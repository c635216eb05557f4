// A chain in memory for tests: blocks are executed for real, on copies of the state, one for each
// block.
#pragma once

#include <ledger/chain/chain_view.hpp>
#include <ledger/execution/execute_block.hpp>
#include <ledger/state/memory_state.hpp>

#include <string>

namespace otento::rpc::testing {

/// Changed by the test between requests only.
class FakeChain final : public chain::ChainView, private execution::BlockHashes {
  public:
    explicit FakeChain(const types::Genesis& genesis);

    /// Executes transactions on the head and appends a block made of them. They must be valid.
    void mine(std::vector<types::Transaction> transactions, uint64_t timestamp_step = 1);
    /// Executes a foreign block and compares every root; returns what is wrong, or nothing.
    [[nodiscard]] std::string import(const types::Block& block);
    /// Forgets the state of a block.
    void prune_state(uint64_t number) { states_[number].reset(); }

    /// As on a node that has joined lately.
    void lack_blocks_below(uint64_t number) { blocks_begin_ = number; }

    /// From here on nothing but the head can be read: records look absent, as they do where a disk
    /// fails.
    void break_disk() { broken_ = true; }

    [[nodiscard]] const types::ChainConfig& config() const override { return config_; }
    [[nodiscard]] uint64_t blocks_begin() const override { return blocks_begin_; }
    [[nodiscard]] uint64_t head_number() const override { return blocks_.size() - 1; }
    [[nodiscard]] std::shared_ptr<const chain::ExecutedBlock> head() const override {
        return blocks_.back();
    }
    [[nodiscard]] chain::FoundBlock block(uint64_t number) const override;
    [[nodiscard]] chain::Found<uint64_t> number_of(const Hash& block_hash) const override;
    [[nodiscard]] chain::Found<types::Header> header(uint64_t number) const override;
    [[nodiscard]] chain::Found<Hash> hash_of(uint64_t number) const override;
    [[nodiscard]] chain::Found<chain::TxLocation> find_transaction(
        const Hash& tx_hash) const override;
    [[nodiscard]] chain::Found<state::StateReader> state_at(uint64_t number) const override;
    [[nodiscard]] chain::Found<state::AccountProof> prove(
        uint64_t number, const Address& address, std::span<const Hash> slots) const override;
    [[nodiscard]] Result<std::unique_ptr<state::SimulatedRoots>, chain::ReadFault> simulate_on(
        uint64_t number) const override;
    [[nodiscard]] uint64_t applied_index() const override { return blocks_.size(); }

  private:
    [[nodiscard]] Hash block_hash(uint64_t number) const override { return blocks_[number]->hash; }
    /// Why a block cannot be shown, if it cannot.
    [[nodiscard]] Result<void, chain::ReadFault> check(uint64_t number) const;
    /// Why tries cannot be made.
    [[nodiscard]] Result<void, chain::ReadFault> check_state() const;
    void append(types::Block block, std::vector<Address> senders,
                std::vector<types::Receipt> receipts,
                std::shared_ptr<const state::MemoryState> state);

    types::ChainConfig config_;
    uint64_t blocks_begin_ = 0;
    bool broken_ = false;
    std::vector<std::shared_ptr<const chain::ExecutedBlock>> blocks_;
    std::vector<std::shared_ptr<const state::MemoryState>> states_;
};

}  // namespace otento::rpc::testing
