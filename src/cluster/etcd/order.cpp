#include <cluster/etcd/order.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::etcd {

Result<Order, std::string> parse_order(std::string_view text) {
    constexpr std::string_view PLAIN = "etcd://";
    constexpr std::string_view SECURE = "etcds://";
    const bool secure = text.starts_with(SECURE);
    if (!secure && !text.starts_with(PLAIN)) {
        return Err(std::string("must be etcd://HOST:PORT,…/PREFIX"));
    }
    std::string_view rest = text.substr(secure ? SECURE.size() : PLAIN.size());
    const size_t slash = std::min(rest.find('/'), rest.size());
    Order out{.prefix = std::string(rest.substr(slash))};
    while (out.prefix.ends_with('/')) {
        out.prefix.pop_back();
    }
    if (out.prefix.empty()) {
        return Err(std::string("has no key prefix; use etcd://HOST:PORT/PREFIX"));
    }
    rest = rest.substr(0, slash);
    for (bool more = true; more;) {
        const size_t comma = std::min(rest.find(','), rest.size());
        const std::string_view server = rest.substr(0, comma);
        const size_t colon = server.rfind(':');
        const bool has_port =
            colon != std::string_view::npos && colon + 1 < server.size() &&
            server.find_first_not_of("0123456789", colon + 1) == std::string_view::npos;
        if (!has_port || colon == 0 || server.find('@') != std::string_view::npos) {
            return Err(fmt::format("\"{}\" is not HOST:PORT", server));
        }
        out.access.endpoints.push_back(fmt::format("{}://{}", secure ? "https" : "http", server));
        more = comma < rest.size();
        rest.remove_prefix(std::min(rest.size(), comma + 1));
    }
    return out;
}

}  // namespace otento::etcd
