#include <cluster/autopilot/settings.hpp>

#include <fmt/core.h>

namespace otento::autopilot {

std::string problem_of(const Settings& settings) {
    if (settings.voters_min == 0) {
        return "at least one voter has to stay";
    }
    if (settings.voters_max < settings.voters_min) {
        return fmt::format("at least {} voters and at most {} exclude each other",
                           settings.voters_min, settings.voters_max);
    }
    if (settings.forget_after_ms != 0 && settings.forget_after_ms < FORGET_AFTER_MS_MIN) {
        return fmt::format(
            "a silence of {} s happens to healthy members, too: {} s is the least after which one "
            "is forgotten, and 0 stands for never",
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
