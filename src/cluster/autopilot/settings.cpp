#include <cluster/autopilot/settings.hpp>

#include <fmt/core.h>

namespace otento::autopilot {

std::string problem_of(const Settings& settings) {
    if (settings.voters_min == 0) {
        return "the minimum number of voters must be at least 1";
    }
    if (settings.voters_max < settings.voters_min) {
        return fmt::format("the minimum number of voters ({}) must not exceed the maximum ({})",
                           settings.voters_min, settings.voters_max);
    }
    if (settings.forget_after_ms != 0 && settings.forget_after_ms < FORGET_AFTER_MS_MIN) {
        return fmt::format(
            "{} s is too short a time after which to remove an unreachable member, because healthy "
            "members can be unreachable that long: use at least {} s, or 0 for never",
            settings.forget_after_ms / 1000, FORGET_AFTER_MS_MIN / 1000);
    }
    return {};
}

Bytes encode_settings(const Settings& settings) {
    rlp::Writer out;
    out.begin_list()
        .uint(uint64_t{settings.enabled})
        .uint(settings.voters_min)
        .uint(settings.voters_max)
        .uint(settings.stable_ms)
        .uint(settings.forget_after_ms);
    return out.end_list().take();
}

Result<Settings, rlp::Error> decode_settings(BytesView in) {
    Settings out;
    if (in.empty()) {
        return out;
    }
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    TRY(const uint64_t enabled, items.read_uint64());
    out.enabled = enabled != 0;
    TRY(out.voters_min, items.read_uint64());
    TRY(out.voters_max, items.read_uint64());
    TRY(out.stable_ms, items.read_uint64());
    TRY(out.forget_after_ms, items.read_uint64());
    return out;
}

}  // namespace otento::autopilot
