#include <cluster/consensus/cluster_settings.hpp>

#include <common/base/assert.hpp>

#include <algorithm>
#include <span>

namespace otento::consensus {
namespace {

constexpr size_t AUTOPILOT_ITEMS = 5;  // The length of the list of autopilot::encode_settings().

Result<ClusterSettings, rlp::Error> read_cluster_settings(BytesView in) {
    ClusterSettings out;
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY(out.autopilot, autopilot::decode_settings(in));
    for (size_t i = 0; i < AUTOPILOT_ITEMS; ++i) {
        TRY_VOID(items.read_uint64());
    }
    if (items.at_end()) {
        return out;
    }
    TRY(const uint64_t is_set, items.read_uint64());
    if (is_set == 0) {
        out.autopilot.reset();
    }
    TRY(rlp::Reader ids, items.read_list());
    while (!ids.at_end()) {
        TRY(out.evicted_ids.emplace_back(), ids.read_uint64());
    }
    return out;
}

}  // namespace

Bytes encode_cluster_settings(const ClusterSettings& settings) {
    if (settings.evicted_ids.empty()) {
        return settings.autopilot ? autopilot::encode_settings(*settings.autopilot) : Bytes{};
    }
    const Bytes encoded =
        autopilot::encode_settings(settings.autopilot.value_or(autopilot::Settings{}));
    rlp::Reader items = *rlp::Reader(encoded).read_list();
    rlp::Writer out;
    out.begin_list();
    for (size_t i = 0; i < AUTOPILOT_ITEMS; ++i) {
        out.uint(*items.read_uint64());
    }
    ASSERT(items.at_end());
    out.uint(uint64_t{settings.autopilot.has_value()}).begin_list();
    const std::span<const uint64_t> ids = settings.evicted_ids;
    for (const uint64_t id : ids.last(std::min(ids.size(), EVICTED_IDS_MAX))) {
        out.uint(id);
    }
    return out.end_list().end_list().take();
}

ClusterSettings decode_cluster_settings(BytesView in) {
    return read_cluster_settings(in).value_or(ClusterSettings{});
}

}  // namespace otento::consensus
