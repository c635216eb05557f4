#include <server/rpc/filters.hpp>

#include <server/rpc/errors.hpp>
#include <server/rpc/random_id.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::rpc {

Result<std::string, jsonrpc::Error> Filters::add(Filter filter) {
    std::string id = random_id();
    const bool fits = entries_.with([&](Entries& entries) {
        if (entries.size() >= COUNT_MAX) {
            std::erase_if(entries, [&](const auto& entry) { return expired(entry.second); });
        }
        return entries.size() < COUNT_MAX &&
               entries.emplace(id, Entry{std::move(filter), clock_.monotonic_ns()}).second;
    });
    if (!fits) {
        return Err(coded_error(error_codes::TOO_MANY_FILTERS,
                               fmt::format("the limit of {} filters is reached: uninstall "
                                           "unused filters, or use eth_subscribe",
                                           COUNT_MAX),
                               jsonrpc::LIMIT_EXCEEDED));
    }
    return id;
}

std::optional<Filter> Filters::find(const std::string& id) {
    return entries_.with([&](Entries& entries) -> std::optional<Filter> {
        const auto found = entries.find(id);
        if (found == entries.end()) {
            return std::nullopt;
        }
        if (expired(found->second)) {
            entries.erase(found);
            return std::nullopt;
        }
        found->second.used_ns = clock_.monotonic_ns();
        return found->second.filter;
    });
}

void Filters::advance(const std::string& id, uint64_t next) {
    entries_.with([&](Entries& entries) {
        if (const auto found = entries.find(id); found != entries.end()) {
            uint64_t& shown = found->second.filter.next;
            shown = std::max(shown, next);
        }
    });
}

bool Filters::remove(const std::string& id) {
    return entries_.with([&](Entries& entries) { return entries.erase(id) != 0; });
}

}  // namespace otento::rpc
