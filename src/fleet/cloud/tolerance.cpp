#include <fleet/cloud/tolerance.hpp>

#include <algorithm>
#include <map>

namespace otento::cloud {

Tolerance tolerance_of(const reconcile::Observation& observed) {
    if (!observed.members || !observed.tasks) {
        return {};
    }
    int voters = 0;
    int working = 0;
    int largest_zone = 0;
    std::map<std::string, int> by_zone;
    for (const reconcile::Member& member : *observed.members) {
        voters += member.voter ? 1 : 0;
        const auto task = std::ranges::find_if(*observed.tasks, [&](const reconcile::Task& one) {
            return !one.ended && one.p2p_address == member.p2p_address;
        });
        if (member.voter && member.serving && task != observed.tasks->end()) {
            ++working;
            largest_zone = std::max(largest_zone, ++by_zone[task->zone]);
        }
    }
    const int spare = working - (voters / 2 + 1);
    return spare < 0 ? Tolerance{}
                     : Tolerance{.nodes = spare, .zones = largest_zone <= spare ? 1 : 0};
}

}  // namespace otento::cloud
