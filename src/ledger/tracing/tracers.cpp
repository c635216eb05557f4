#include <ledger/tracing/tracers.hpp>

#include <common/jsonrpc/decode.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::tracing {
namespace {

struct Entry {
    std::string_view name;
    MadeFactory (*make)(const Options& options);
};

constexpr Entry TRACERS[] = {
    {"callTracer", call_tracer},       {"prestateTracer", prestate_tracer},
    {"4byteTracer", four_byte_tracer}, {"flatCallTracer", flat_call_tracer},
    {"muxTracer", mux_tracer},         {"noopTracer", noop_tracer},
};

/// Returns the error message for an unknown tracer. It truncates the name, because a JavaScript
/// tracer passes its entire source as the name.
std::string unknown(std::string_view name) {
    constexpr size_t SHOWN_MAX = 40;
    std::string known;
    for (const Entry& entry : TRACERS) {
        known += known.empty() ? "" : ", ";
        known += entry.name;
    }
    return fmt::format(
        "tracer \"{}{}\" is not available: choose one of {}; JavaScript tracers are not supported",
        name.substr(0, SHOWN_MAX), name.size() > SHOWN_MAX ? "…" : "", known);
}

}  // namespace

Result<Factory, std::string> find_tracer(std::string_view name, const Options& options) {
    const auto* const found =
        std::ranges::find_if(TRACERS, [&](const Entry& entry) { return entry.name == name; });
    if (!name.empty() && found == std::end(TRACERS)) {
        return Err(unknown(name));
    }
    auto made = name.empty() ? struct_logger(options) : found->make(options);
    if (!made) {
        return Err(std::move(made).error().text);
    }
    return *std::move(made);
}

Result<bool, jsonrpc::Cause> read_switch(const Options& options, std::string_view name) {
    const auto value = options ? jsonrpc::find_field(*options, name) : std::nullopt;
    if (!value || value->is_null()) {
        return false;
    }
    const auto on = jsonrpc::decode_bool(*value);
    if (!on) {
        return Err(jsonrpc::Cause{fmt::format("{}: {}", name, on.error().text)});
    }
    return *on;
}

}  // namespace otento::tracing
