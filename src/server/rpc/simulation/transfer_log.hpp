// Collects the logs of a simulated call, optionally with a log for each transfer of ether.
#pragma once

#include <ledger/evm/tracer.hpp>
#include <ledger/types/block.hpp>

namespace otento::rpc {

/// A tracer that collects the logs of one call at a time. It is not thread-safe.
class TransferLog final : public evm::Tracer {
  public:
    /// If `transfers` is true, each transfer of ether is logged as an ERC-20 Transfer event from
    /// the ERC-7528 address.
    explicit TransferLog(bool transfers) : transfers_(transfers) {}

    void on_enter(const evm::TraceEnter& frame) override;
    void on_exit(const evm::TraceExit& frame) override;
    void on_self_destruct(const Address& account, const Address& beneficiary,
                          const uint256& balance, int depth) override;
    void on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                int depth) override;
    [[nodiscard]] bool wants_steps() const override { return false; }

    /// Returns the event logs that the last simulated call emitted, in order, and clears them. A
    /// failed call has no logs.
    [[nodiscard]] std::vector<types::Log> take() { return std::exchange(logs_, {}); }

  private:
    void add_transfer(const Address& from, const Address& to, const uint256& value);

    bool transfers_;
    std::vector<types::Log> logs_;
    /// For each EVM call frame that is still running, the number of logs that had been collected
    /// when the frame started.
    std::vector<size_t> frames_;
};

}  // namespace otento::rpc
