#include <ledger/state/snapshot.hpp>

#include <ledger/state/historic_view.hpp>
#include <ledger/state/state_tries.hpp>

namespace otento::state {

namespace {

class RootsOfSnapshot final : public SimulatedRoots {
  public:
    RootsOfSnapshot(StateTries tries, uint64_t number)
        : tries_(std::move(tries)), number_(number) {}

    Result<Hash, ReadFault> peek(const StateDiff& diff) const override {
        StateTries copy = tries_;
        return root_after(copy, diff);
    }
    Result<Hash, ReadFault> advance(const StateDiff& diff) override {
        return root_after(tries_, diff);
    }

  private:
    Result<Hash, ReadFault> root_after(StateTries& tries, const StateDiff& diff) const {
        const auto root = tries.apply(diff);
        return root ? Result<Hash, ReadFault>(*root) : Err(read_fault(root.error(), number_));
    }

    StateTries tries_;
    uint64_t number_;
};

class StoreSnapshotView final : public Snapshot {
  public:
    explicit StoreSnapshotView(std::shared_ptr<const SnapshotSource> source)
        : source_(std::move(source)) {}

    uint64_t number() const noexcept override { return source_->number; }
    uint64_t history_begin() const noexcept override { return source_->history_begin; }

    std::shared_ptr<const StateView> at(uint64_t number) const override {
        return keeps(number) ? std::make_shared<HistoricView>(source_, number) : nullptr;
    }

    Result<AccountProof, StoreError> prove(uint64_t number, const Address& address,
                                           std::span<const Hash> slots) const override {
        if (!keeps(number)) {
            return Err(StoreError::pruned);
        }
        TRY(StateTries tries, StateTries::open(source_, number, &address));
        return tries.prove(address, slots);
    }

    Result<std::unique_ptr<SimulatedRoots>, StoreError> simulate_on(
        uint64_t number) const override {
        if (!keeps(number)) {
            return Err(StoreError::pruned);
        }
        TRY(StateTries tries, StateTries::open(source_, number, nullptr));
        return std::make_unique<RootsOfSnapshot>(std::move(tries), number);
    }

  private:
    [[nodiscard]] bool keeps(uint64_t number) const noexcept {
        return number <= source_->number && number >= source_->history_begin;
    }

    std::shared_ptr<const SnapshotSource> source_;
};

}  // namespace

ReadFault read_fault(StoreError error, uint64_t number) {
    const std::string state = "the state of block " + std::to_string(number);
    if (error == StoreError::too_old) {
        return {.kind = ReadFault::too_old,
                .text = state +
                        " is too far back for this node to compute Merkle proofs or storage roots: "
                        "request a newer block"};
    }
    return {.text =
                state + " cannot be read from this node's disk: retry shortly or use another node"};
}

std::shared_ptr<const Snapshot> make_snapshot(SnapshotSource source) {
    return std::make_shared<StoreSnapshotView>(
        std::make_shared<const SnapshotSource>(std::move(source)));
}

}  // namespace otento::state
