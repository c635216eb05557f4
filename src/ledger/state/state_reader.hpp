// The result types of state reads. A read gives a value, reports that none exists, or fails. These
// must stay distinct: a wallet that is told an unreadable transfer does not exist would pay again.
#pragma once

#include <common/base/result.hpp>
#include <ledger/state/state_view.hpp>

#include <string>
#include <type_traits>

namespace otento::state {

/// The reason why this node cannot return a requested block or state.
struct ReadFault {
    enum Kind : uint8_t {
        not_here,    ///< The data exists, but this node has not downloaded it yet.
        unreadable,  ///< The data was on this node's disk but cannot be read.
        too_old,     ///< The requested state is so old that rebuilding it would take too long.
    };
    Kind kind = unreadable;
    std::string text{};  ///< A one-sentence error message for the client.
};

/// The result of a lookup: the value, an empty optional if it does not exist, or a ReadFault.
template <typename T>
using Found = Result<std::optional<T>, ReadFault>;

/// Read access to the state after one block. It is immutable, and thread-safe if its view is.
class StateReader {
  public:
    /// Creates a reader of the state in `view`, which must not be null.
    explicit StateReader(std::shared_ptr<const StateView> view) : view_(std::move(view)) {}

    [[nodiscard]] Found<Account> account(const Address& address) const {
        return read([&](const StateView& view) { return view.account(address); });
    }
    /// Returns the value of a storage slot, or zero if the slot is not set.
    [[nodiscard]] Result<Hash, ReadFault> storage(const Address& address, const Hash& key) const {
        return read([&](const StateView& view) { return view.storage(address, key); });
    }
    /// Returns the contract code with this hash. The pointer is never null.
    [[nodiscard]] Result<std::shared_ptr<const Bytes>, ReadFault> code(
        const Hash& code_hash) const {
        return read([&](const StateView& view) { return view.code(code_hash); });
    }

    /// Calls `use` with the state view and returns its result, or fails if any read through the
    /// view failed. Use it for operations with many reads, such as eth_call.
    template <typename Use>
    [[nodiscard]] auto read(Use&& use) const
        -> Result<std::invoke_result_t<Use&, const StateView&>, ReadFault> {
        auto out = use(*view_);
        if (view_->failed()) {
            return Err(ReadFault{.text = "the state cannot be read from this node's disk: retry "
                                         "shortly or use another node"});
        }
        return out;
    }

  private:
    std::shared_ptr<const StateView> view_;
};

}  // namespace otento::state
