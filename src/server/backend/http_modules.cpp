#include <server/backend/http_modules.hpp>

#include <common/base/ascii.hpp>
#include <common/base/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

namespace otento::backend {
namespace {

/// The characters that separate module names: commas, spaces and quotes, both in ASCII and in the
/// forms that Japanese and Chinese keyboards and word processors produce.
constexpr std::string_view SEPARATORS[] = {
    ",",      ";",      " ",      "\t",     "\r",     "\n",     "\"",
    "'",      "`",      "\u00a0", "\u3000", "\uff0c", "\u3001", "\uff64",
    "\uff1b", "\u201c", "\u201d", "\u2018", "\u2019", "\uff02", "\uff07"};

/// Returns the length in bytes of the separator at the start of `text`, or 0 if there is none.
size_t separator_size(std::string_view text) {
    const auto* const found = std::ranges::find_if(
        SEPARATORS, [text](std::string_view separator) { return text.starts_with(separator); });
    return found == std::end(SEPARATORS) ? 0 : found->size();
}

std::vector<std::string> names_in(std::string_view text) {
    std::vector<std::string> out;
    bool within = false;
    while (!text.empty()) {
        const size_t separator = separator_size(text);
        if (separator == 0) {
            if (!within) {
                out.emplace_back();
            }
            out.back().push_back(lower(text[0]));
        }
        within = separator == 0;
        text.remove_prefix(std::max<size_t>(separator, 1));
    }
    return out;
}

void add_once(std::vector<std::string>& list, std::string name) {
    if (std::ranges::find(list, name) == list.end()) {
        list.push_back(std::move(name));
    }
}

}  // namespace

ModuleChoice choose_modules(std::span<const std::string> named,
                            std::span<const std::string> existing) {
    ModuleChoice out;
    std::vector<std::string> unknown;
    for (const std::string& text : named) {
        for (std::string& name : names_in(text)) {
            const auto known = std::ranges::find_if(existing, [&](const std::string& module) {
                return equal_ignoring_case(module, name);
            });
            if (known != existing.end()) {
                add_once(out.served, *known);
            } else if (name != "rpc") {  // The rpc module is always enabled.
                add_once(unknown, printable(name));
            }
        }
    }
    if (!unknown.empty()) {
        out.notice = fmt::format("ignoring unknown RPC modules: {}; the available modules are {}",
                                 fmt::join(unknown, ", "), fmt::join(existing, ", "));
    } else if (out.served.empty()) {
        out.notice = fmt::format(
            "the flag's value names no RPC module, so none is served; the available modules are {}",
            fmt::join(existing, ", "));
    }
    return out;
}

}  // namespace otento::backend
