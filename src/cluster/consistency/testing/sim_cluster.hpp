// A simulated cluster of coordinators with a shared clock, a network that delays and loses frames,
// and chains that lag behind the committed height.
#pragma once

#include <cluster/consistency/coordinator.hpp>
#include <common/base/random.hpp>

#include <map>

namespace otento::consistency::testing {

/// Every reading is later than the one before, as with a real clock.
class TickingClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns += 2; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_ns; }

    mutable uint64_t now_ns = NS_PER_SECOND;
};

class SimCluster {
  public:
    class Node final : public Port {
      public:
        Node(SimCluster& cluster, MemberId member) : id(member), cluster_(cluster) { restart(); }

        /// Replaces the coordinator, which loses its filters and its lease.
        void restart() {
            ++incarnation_;
            coordinator.emplace(*this, cluster_.clock, id, cluster_.random.next() >> 1);
        }

        [[nodiscard]] std::vector<Member> others() const override {
            std::vector<Member> out;
            for (const auto& [other_id, other] : cluster_.nodes) {
                if (other_id != id) {
                    const bool connected = cluster_.links(id, other_id);
                    out.push_back({.id = other_id,
                                   .connected = connected,
                                   .responds = connected,
                                   .announces = connected && other.announces});
                }
            }
            return out;
        }
        [[nodiscard]] MemberId leader() const override { return cluster_.leader; }
        void send(MemberId to, std::shared_ptr<const Bytes> frame) override {
            ++cluster_.frames;
            if (cluster_.links(id, to) && !cluster_.random.chance(cluster_.loss_per_mille)) {
                Node& receiver = cluster_.node(to);
                receiver.later([&receiver, from = id, frame = std::move(frame)] {
                    receiver.coordinator->on_frame(from, *frame);
                });
            }
        }
        [[nodiscard]] Head head() const override { return {.number = applied}; }
        void catch_up(std::function<void(bool)> done) override {
            ++catch_ups;
            later([this, target = cluster_.committed, done = std::move(done)] {
                const bool reaches = cluster_.links(id, cluster_.leader);
                applied = reaches ? std::max(applied, target) : applied;
                done(reaches);
            });
        }
        [[nodiscard]] types::RecoveredPtr pooled(const Hash& hash) const override {
            const auto found = std::ranges::find(pool, hash, &types::RecoveredTransaction::hash);
            return found == pool.end() ? nullptr : *found;
        }
        [[nodiscard]] std::vector<types::RecoveredPtr> pooled_of(
            const std::optional<Address>& sender) const override {
            std::vector<types::RecoveredPtr> out = pool;
            std::erase_if(out, [&](const auto& tx) { return sender && tx->sender != *sender; });
            return out;
        }
        void copies_of(std::vector<MemberId> origins,
                       std::function<void(std::vector<types::RecoveredPtr>)> done) override {
            later([this, origins = std::move(origins), done = std::move(done)] {
                std::vector<types::RecoveredPtr> out;
                for (const MemberId origin : origins) {
                    std::ranges::copy(copies[origin], std::back_inserter(out));
                }
                done(std::move(out));
            });
        }

        /// Runs `task` on this node after a random delay, unless the node hangs or restarts first.
        void later(std::function<void()> task) {
            const uint64_t delay_ns = cluster_.random.between(1'000, cluster_.delay_max_ns);
            cluster_.events_.emplace(cluster_.clock.now_ns + delay_ns,
                                     [this, incarnation = incarnation_, task = std::move(task)] {
                                         if (incarnation == incarnation_ && !hangs) {
                                             task();
                                         }
                                     });
        }

        const MemberId id;
        std::optional<Coordinator> coordinator;
        uint64_t applied = 0;
        bool announces = true;
        bool hangs = false;  ///< If true, the node stays connected but processes nothing.
        size_t catch_ups = 0;
        std::vector<types::RecoveredPtr> pool;
        std::map<MemberId, std::vector<types::RecoveredPtr>> copies;  ///< Keyed by their origin.

      private:
        SimCluster& cluster_;
        uint64_t incarnation_ = 0;
    };

    SimCluster(MemberId count, uint64_t seed) : random(seed) {
        for (MemberId id = 1; id <= count; ++id) {
            nodes.try_emplace(id, *this, id);
        }
    }

    [[nodiscard]] Node& node(MemberId id) { return nodes.at(id); }
    [[nodiscard]] bool links(MemberId a, MemberId b) const {
        return !cut.contains(std::minmax(a, b));
    }
    void disconnect(MemberId id) {
        for (const auto& [other, unused] : nodes) {
            if (other != id) {
                cut.insert(std::minmax(id, other));
            }
        }
    }

    /// Processes all events and deadlines of the next `duration_ns`.
    void run_for(uint64_t duration_ns) {
        const uint64_t end_ns = clock.now_ns + duration_ns;
        while (clock.now_ns < end_ns) {
            uint64_t next_ns = end_ns;
            for (auto& [id, each] : nodes) {
                if (!each.hangs) {
                    each.coordinator->run();
                    next_ns = std::min(next_ns, each.coordinator->next_deadline_ns());
                }
            }
            next_ns = events_.empty() ? next_ns : std::min(next_ns, events_.begin()->first);
            clock.now_ns = std::max(clock.now_ns, next_ns);
            if (!events_.empty() && events_.begin()->first <= clock.now_ns) {
                events_.extract(events_.begin()).mapped()();
            }
        }
    }

    TickingClock clock;
    Random random;
    std::map<MemberId, Node> nodes;
    std::set<std::pair<MemberId, MemberId>> cut;  ///< The pairs that have no connection.
    MemberId leader = 1;
    uint64_t committed = 0;
    uint64_t delay_max_ns = 200'000;
    uint32_t loss_per_mille = 0;
    size_t frames = 0;

  private:
    std::multimap<uint64_t, std::function<void()>> events_;
};

}  // namespace otento::consistency::testing
