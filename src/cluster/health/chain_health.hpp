// Records damage in the chain database and passes it to the repair handlers. A damaged block is
// fetched again from another member. Any other damage means that the database must be replaced.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>

#include <functional>
#include <set>
#include <string>

namespace otento::health {

/// Collects reports of damage in the chain database. Thread-safe.
class ChainHealth {
  public:
    struct Handlers {
        /// Fetches a damaged block again. Called each time a read of that block fails.
        std::function<void(uint64_t number)> repair_block{};
        /// Replaces the whole database. Called once, with a description of the damage.
        std::function<void(std::string why)> replace_chain{};
    };

    /// Records damage in the chain database and calls the handler that repairs that kind of damage.
    /// Pass this function as ChainOptions::on_damage.
    void report(const chain::ChainDamage& damage);
    /// Installs the handlers that repair the chain database, and passes them any damage that was
    /// reported earlier. Handlers must not block. The previous handlers are not called after this
    /// returns.
    void set_handlers(Handlers handlers);

    /// Discards all recorded damage. Call it after the database has been replaced.
    void clear();
    /// Returns why the database must be replaced, or an empty string if it need not be.
    [[nodiscard]] std::string damage() const;

  private:
    struct State {
        Handlers handlers;
        std::string damage;  ///< The first reported damage that requires a new database.
        /// The numbers of the damaged blocks that were reported while no repair handler was
        /// installed.
        std::set<uint64_t> blocks;
    };
    Guarded<State> state_;
};

}  // namespace otento::health
