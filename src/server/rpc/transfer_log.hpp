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

    /// Returns and clears the logs of the last call, in order. A failed call has none.
    [[nodiscard]] std::vector<types::Log> take() { return std::exchange(logs_, {}); }

  private:
    void add_transfer(const Address& from, const Address& to, const uint256& value);

    bool transfers_;
    std::vector<types::Log> logs_;
    std::vector<size_t> frames_;  ///< For each open call frame, the number of logs when it started.
};

}  // namespace otento::rpc
