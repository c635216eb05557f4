// The logs of a simulated call, transfers of ether among them if asked for.
#pragma once

#include <ledger/evm/tracer.hpp>
#include <ledger/types/block.hpp>

namespace otento::rpc {

/// Observes one message after the other. One owner.
class TransferLog final : public evm::Tracer {
  public:
    /// @param transfers  Write ether that moves as an ERC-20 Transfer of ERC-7528's address.
    explicit TransferLog(bool transfers) : transfers_(transfers) {}

    void on_enter(const evm::TraceEnter& frame) override;
    void on_exit(const evm::TraceExit& frame) override;
    void on_self_destruct(const Address& account, const Address& beneficiary,
                          const uint256& balance, int depth) override;
    void on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                int depth) override;
    [[nodiscard]] bool wants_steps() const override { return false; }

    /// Of the last message, in order; none if it failed.
    [[nodiscard]] std::vector<types::Log> take() { return std::exchange(logs_, {}); }

  private:
    void add_transfer(const Address& from, const Address& to, const uint256& value);

    bool transfers_;
    std::vector<types::Log> logs_;
    std::vector<size_t> frames_;  ///< How many logs there were when each open one began.
};

}  // namespace otento::rpc
