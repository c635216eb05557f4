// The state at a kept number, read through a snapshot: what the waiting blocks say, then history,
// then the flat state.
#pragma once

#include <ledger/state/record.hpp>
#include <ledger/state/snapshot.hpp>
#include <ledger/state/state_listing.hpp>

#include <atomic>

namespace otento::state {

/// Immutable, for any thread.
class HistoricView final : public ListableView {
  public:
    HistoricView(std::shared_ptr<const SnapshotSource> source, uint64_t number)
        : source_(std::move(source)), number_(number) {}

    [[nodiscard]] std::optional<AccountRecord> record(const Address& address) const;
    /// Returns an account by its hashed address, ignoring the blocks after the last flush.
    [[nodiscard]] std::optional<AccountRecord> flushed_record(const Hash& account_hash) const;
    /// Returns a slot's value by its hashed key, ignoring the blocks after the last flush.
    [[nodiscard]] Hash flushed_slot(const Hash& area, const Hash& slot_hash) const;

    [[nodiscard]] std::optional<Account> account(const Address& address) const override;
    [[nodiscard]] Hash storage(const Address& address, const Hash& key) const override;
    [[nodiscard]] std::shared_ptr<const Bytes> code(const Hash& code_hash) const override;
    [[nodiscard]] bool has_storage(const Address& address) const override;
    [[nodiscard]] bool failed() const noexcept override { return failed_; }
    [[nodiscard]] std::unique_ptr<StateListing> list() const override;

    /// How many of the waiting blocks this view has in it.
    [[nodiscard]] size_t waiting_count() const noexcept;

  private:
    /// The value before the first change after `number_`, or the one flushed last. Empty: absent.
    [[nodiscard]] Bytes value_at(const KeyBuffer& history_prefix, Column column,
                                 const KeyBuffer& key) const;
    [[nodiscard]] Bytes flat(Column column, BytesView key) const;
    /// For a record of `column` that is not there or does not decode.
    void report(Column column, BytesView key) const;
    template <typename T>
    std::optional<T> checked(std::optional<T> decoded, Column column, BytesView key) const {
        if (!decoded) {
            report(column, key);
        }
        return decoded;
    }

    std::shared_ptr<const SnapshotSource> source_;
    uint64_t number_;
    mutable std::atomic<bool> failed_ = false;
};

}  // namespace otento::state
