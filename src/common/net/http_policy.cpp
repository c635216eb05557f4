#include <common/net/http_policy.hpp>

#include <common/base/ascii.hpp>

#include <arpa/inet.h>

#include <algorithm>

namespace otento::net {
namespace {

// The host of `host[:port]`, without the brackets of an IPv6 literal.
std::string_view without_port(std::string_view host) noexcept {
    if (host.starts_with('[')) {
        const size_t end = host.find(']');
        return end == std::string_view::npos ? host : host.substr(1, end - 1);
    }
    const size_t colon = host.rfind(':');
    const bool bare_ipv6 = colon != std::string_view::npos && host.find(':') != colon;
    return colon == std::string_view::npos || bare_ipv6 ? host : host.substr(0, colon);
}

struct OriginParts {
    std::string_view scheme;
    std::string_view host;
    std::string_view port;
};

OriginParts parts_of(std::string_view origin) noexcept {
    OriginParts out;
    if (const size_t end = origin.find("://"); end != std::string_view::npos) {
        out.scheme = origin.substr(0, end);
        origin.remove_prefix(end + 3);
    }
    out.host = without_port(origin);
    const std::string_view rest(out.host.end(), origin.end());
    if (const size_t colon = rest.find(':'); colon != std::string_view::npos) {
        out.port = rest.substr(colon + 1);
    }
    return out;
}

bool is_ip_literal(std::string_view host) {
    const std::string text(host.substr(0, host.find('%')));
    unsigned char address[sizeof(in6_addr)];
    return inet_pton(AF_INET, text.c_str(), address) == 1 ||
           inet_pton(AF_INET6, text.c_str(), address) == 1;
}

bool matches(std::string_view pattern, std::string_view text) noexcept {
    const size_t star = pattern.find('*');
    if (star == std::string_view::npos) {
        return equal_ignoring_case(pattern, text);
    }
    const std::string_view head = pattern.substr(0, star);
    const std::string_view tail = pattern.substr(star + 1);
    return text.size() >= head.size() + tail.size() &&
           equal_ignoring_case(head, text.substr(0, head.size())) &&
           equal_ignoring_case(tail, text.substr(text.size() - tail.size()));
}

}  // namespace

bool host_allowed(std::string_view host, const std::vector<std::string>& allowed) {
    if (host.empty()) {
        return true;
    }
    const std::string_view name = without_port(host);
    const bool listed = std::ranges::any_of(allowed, [&](const std::string& entry) {
        return entry == "*" || equal_ignoring_case(entry, name);
    });
    return listed || is_ip_literal(name);
}

bool origin_allowed(std::string_view origin, const std::vector<std::string>& allowed) {
    return std::ranges::any_of(allowed,
                               [&](const std::string& entry) { return matches(entry, origin); });
}

bool websocket_allowed(std::string_view origin, const std::vector<std::string>& allowed) {
    const OriginParts page = parts_of(origin);
    return origin.empty() || origin_allowed(origin, allowed) ||
           std::ranges::any_of(allowed, [&](std::string_view entry) {
               const OriginParts listed = parts_of(entry);
               return equal_ignoring_case(listed.host, page.host) &&
                      (listed.scheme.empty() || equal_ignoring_case(listed.scheme, page.scheme)) &&
                      (listed.port.empty() || listed.port == page.port);
           });
}

bool is_own_page(const ParsedRequest& request, const std::vector<std::string>& virtual_hosts) {
    const size_t scheme = request.origin.find("://");
    return scheme != std::string::npos &&
           equal_ignoring_case(std::string_view(request.origin).substr(scheme + 3), request.host) &&
           host_allowed(request.host, virtual_hosts);
}

std::string cors_headers(const ParsedRequest& request, const std::vector<std::string>& allowed) {
    if (allowed.empty()) {
        return {};
    }
    std::string out = "Vary: Origin\r\n";
    if (request.origin.empty() || !origin_allowed(request.origin, allowed)) {
        return out;
    }
    const bool everybody = std::ranges::find(allowed, "*") != allowed.end();
    out.append("Access-Control-Allow-Origin: ").append(everybody ? "*" : request.origin);
    const bool preflight = request.request.method == "OPTIONS";
    if (preflight && !request.preflight_method.empty()) {
        out.append("\r\nAccess-Control-Allow-Methods: GET, POST\r\nAccess-Control-Max-Age: 600");
    }
    if (preflight && !request.preflight_headers.empty()) {
        out.append("\r\nAccess-Control-Allow-Headers: ").append(request.preflight_headers);
    }
    return out.append("\r\n");
}

}  // namespace otento::net
