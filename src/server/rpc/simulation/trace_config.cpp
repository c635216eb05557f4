#include <server/rpc/simulation/trace_config.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <charconv>

namespace otento::rpc {

using jsonrpc::Cause;
using jsonrpc::Value;

namespace {

struct Unit {
    std::string_view name;
    double ns;
};

// Units are matched by prefix, so "ms" must come before "m".
constexpr Unit UNITS[] = {
    {"ns", 1},   {"us", 1e3}, {"\u00b5s", 1e3}, {"\u03bcs", 1e3},
    {"ms", 1e6}, {"m", 60e9}, {"s", 1e9},       {"h", 3600e9},
};

/// Upper bound for a trace timeout in nanoseconds, about 30 years. Longer timeouts are clamped to
/// prevent overflow.
constexpr double NS_MAX = 1e18;

/// Decodes the member `name` of `object`, or returns nothing if it is missing or null. `index` is
/// the parameter's position, for error messages.
template <typename T>
Result<std::optional<T>, Error> member(Value object, size_t index, std::string_view name,
                                       Result<T, Cause> (*decoder)(Value)) {
    const auto value = jsonrpc::find_field(object, name);
    if (!value || value->is_null()) {
        return std::optional<T>();
    }
    auto decoded = decoder(*value);
    if (!decoded) {
        return Err(
            Params::invalid(index, Cause{fmt::format("{}: {}", name, decoded.error().text)}));
    }
    return std::optional<T>(*std::move(decoded));
}

/// Returns parameter `index`, which must be an object, or nothing if it was omitted.
Result<std::optional<Value>, Error> config_object(const Params& params, size_t index) {
    const auto config = params.at(index);
    if (config && !config->is_object()) {
        return Err(Params::invalid(index, Cause{"expected an object"}));
    }
    return config;
}

Result<TraceConfig, Error> read(const std::optional<Value>& config, size_t index) {
    TraceConfig out;
    std::string name;
    if (config) {
        TRY(const auto tracer, member(*config, index, "tracer", jsonrpc::decode_text));
        TRY(const auto timeout, member(*config, index, "timeout", jsonrpc::decode_text));
        name = tracer.value_or("");
        if (timeout) {
            const auto duration = parse_duration_ns(*timeout);
            if (!duration) {
                return Err(server_error(fmt::format(
                    "time: invalid duration \"{}\": expected a value such as 5s", *timeout)));
            }
            out.timeout_ns = *duration;
        }
    }
    // The default struct logger takes its options from the top-level object.
    auto options = config;
    if (config && !name.empty()) {
        options = jsonrpc::find_field(*config, "tracerConfig");
        if (options && !options->is_object()) {
            if (!options->is_null()) {
                return Err(Params::invalid(
                    index, Cause{"the trace option tracerConfig must be a JSON object"}));
            }
            options.reset();
        }
    }
    auto factory = tracing::find_tracer(name, options);
    if (!factory) {
        return Err(server_error(std::move(factory).error()));
    }
    out.tracer = *std::move(factory);
    return out;
}

}  // namespace

std::optional<uint64_t> parse_duration_ns(std::string_view text) {
    if (text == "0") {
        return 0;
    }
    double total = 0;
    bool any = false;
    while (!text.empty()) {
        double amount = 0;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), amount,
                                                  std::chars_format::fixed);
        // from_chars would also accept "inf".
        if (error != std::errc{} || text[0] == '-' || text[0] > '9') {
            return std::nullopt;
        }
        text.remove_prefix(static_cast<size_t>(end - text.data()));
        const auto* const unit = std::ranges::find_if(
            UNITS, [&](const Unit& entry) { return text.starts_with(entry.name); });
        if (unit == std::end(UNITS)) {
            return std::nullopt;
        }
        text.remove_prefix(unit->name.size());
        total += amount * unit->ns;
        any = true;
    }
    return any ? std::optional(static_cast<uint64_t>(std::min(total, NS_MAX))) : std::nullopt;
}

Result<TraceConfig, Error> trace_config(const Params& params, size_t index) {
    TRY(const auto config, config_object(params, index));
    return read(config, index);
}

Result<CallTraceConfig, Error> call_trace_config(const Params& params, size_t index) {
    TRY(const auto config, config_object(params, index));
    CallTraceConfig out;
    TRY(out.trace, read(config, index));
    if (config) {
        TRY(auto state, member(*config, index, "stateOverrides", eth_json::decode_state_override));
        TRY(auto block, member(*config, index, "blockOverrides", eth_json::decode_block_override));
        TRY(out.tx_index, member(*config, index, "txIndex", jsonrpc::decode_quantity64));
        out.block = std::move(block).value_or(eth_json::BlockOverride{});
        out.state = std::move(state).value_or(eth_json::StateOverride{});
    }
    return out;
}

}  // namespace otento::rpc
