// What readers are told: a value, that there is none, or why this node cannot say. A wallet that
// hears "there is none" of a transfer that cannot be read pays again, so the three are different
// values.
#pragma once

#include <common/base/result.hpp>
#include <ledger/state/state_view.hpp>

#include <string>
#include <type_traits>

namespace otento::state {

/// Why this node cannot say what there is.
struct ReadFault {
    enum Kind : uint8_t {
        not_here,    ///< It exists, and this node has not fetched it yet.
        unreadable,  ///< It was on this node's disk and cannot be read.
        too_old,     ///< It would take too long to make it again.
    };
    Kind kind = unreadable;
    std::string text{};  ///< One sentence for whoever asked.
};

/// Empty: there is no such thing.
template <typename T>
using Found = Result<std::optional<T>, ReadFault>;

/// The state after one block, for readers. Immutable, as thread-safe as its view.
class StateReader {
  public:
    /// @param view  Not null.
    explicit StateReader(std::shared_ptr<const StateView> view) : view_(std::move(view)) {}

    [[nodiscard]] Found<Account> account(const Address& address) const {
        return read([&](const StateView& view) { return view.account(address); });
    }
    /// Zero for absent slots.
    [[nodiscard]] Result<Hash, ReadFault> storage(const Address& address, const Hash& key) const {
        return read([&](const StateView& view) { return view.storage(address, key); });
    }
    /// Never null.
    [[nodiscard]] Result<std::shared_ptr<const Bytes>, ReadFault> code(
        const Hash& code_hash) const {
        return read([&](const StateView& view) { return view.code(code_hash); });
    }

    /// For what reads much, as a call does: what `use(view)` returns counts only if all that it
    /// read was readable.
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
