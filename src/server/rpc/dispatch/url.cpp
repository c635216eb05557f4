#include <server/rpc/dispatch/url.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

TimeUnit unit_named(std::string_view name) noexcept {
    return name == "seconds"       ? TimeUnit::seconds
           : name == "nanoseconds" ? TimeUnit::nanoseconds
                                   : TimeUnit::node_default;
}

/// Removes one trailing slash, which some clients append to every URL.
std::string_view without_last_slash(std::string_view text) noexcept {
    return text.substr(0, text.size() - (text.ends_with('/') ? 1 : 0));
}

}  // namespace

bool is_rpc_path(std::string_view target, std::string_view prefix) noexcept {
    const std::string_view path = target.substr(0, target.find('?'));
    return path == "/" || (!prefix.empty() && path.starts_with(prefix)) ||
           (path.starts_with('/') &&
            unit_named(without_last_slash(path.substr(1))) != TimeUnit::node_default);
}

Result<TimeUnit, std::string> time_unit_of(std::string_view target) {
    const size_t path_end = std::min(target.find('?'), target.size());
    const std::string_view path = without_last_slash(target.substr(0, path_end));
    TimeUnit out = unit_named(path.substr(path.rfind('/') + 1));
    for (std::string_view query = target.substr(path_end); !query.empty();) {
        query.remove_prefix(1);  // The "?" or "&".
        const std::string_view pair = query.substr(0, query.find('&'));
        query.remove_prefix(pair.size());
        const size_t equals = std::min(pair.find('='), pair.size());
        if (pair.substr(0, equals) != "timestamps") {
            continue;
        }
        out = unit_named(without_last_slash(pair.substr(std::min(equals + 1, pair.size()))));
        if (out == TimeUnit::node_default) {
            return Err(
                std::string("the request option 'timestamps' must be seconds or nanoseconds\n"));
        }
    }
    return out;
}

}  // namespace otento::rpc
