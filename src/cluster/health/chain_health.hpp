// What is known to be damaged in the chain's database, and who sees to it. A damaged block is
// repaired by itself, from another member; anything else means that the database has to be
// replaced.
#pragma once

#include <common/base/inbox.hpp>
#include <ledger/chain/chain.hpp>

#include <functional>
#include <set>
#include <string>

namespace otento::health {

/// Thread-safe.
class ChainHealth {
  public:
    struct Handlers {
        std::function<void(uint64_t number)>
            repair_block{};  ///< Each time somebody cannot read it.
        std::function<void(std::string why)> replace_chain{};  ///< Once.
    };

    /// For ChainOptions::on_damage.
    void report(const chain::ChainDamage& damage);
    /// From here on; what was heard before is passed on at once. The functions must not block, and
    /// are not called any more once another Care, or none, has taken over.
    void set_handlers(Handlers handlers);

    /// Another database is in the place of the one that was spoken of.
    void clear();
    /// Why the database has to be replaced; empty: it has not.
    [[nodiscard]] std::string damage() const;

  private:
    struct State {
        Handlers handlers;
        std::string damage;         ///< The first that was met.
        std::set<uint64_t> blocks;  ///< Heard of while nobody took care.
    };
    Guarded<State> state_;
};

}  // namespace otento::health
