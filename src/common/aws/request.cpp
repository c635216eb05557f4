#include <common/aws/request.hpp>

#include <algorithm>

namespace otento::aws {
namespace {

constexpr bool is_unreserved(char c) noexcept {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_' || c == '~';
}

}  // namespace

std::string uri_encode(std::string_view text, bool keep_slash) {
    constexpr std::string_view DIGITS = "0123456789ABCDEF";
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        if (is_unreserved(c) || (keep_slash && c == '/')) {
            out += c;
        } else {
            const auto byte = static_cast<uint8_t>(c);
            out += '%';
            out += DIGITS[byte >> 4];
            out += DIGITS[byte & 15];
        }
    }
    return out;
}

std::string query_text(const Pairs& query) {
    Pairs encoded;
    for (const auto& [name, value] : query) {
        encoded.emplace_back(uri_encode(name), uri_encode(value));
    }
    std::ranges::sort(encoded);
    std::string out;
    for (const auto& [name, value] : encoded) {
        out += out.empty() ? "" : "&";
        out.append(name).append("=").append(value);
    }
    return out;
}

std::string url_of(const Request& request) {
    const std::string query = query_text(request.query);
    return request.endpoint + uri_encode(request.path, true) + (query.empty() ? "" : "?") + query;
}

std::string host_of(std::string_view endpoint) {
    const size_t scheme = endpoint.find("://");
    const bool plain = endpoint.starts_with("http:");
    std::string_view host =
        scheme == std::string_view::npos ? endpoint : endpoint.substr(scheme + 3);
    host = host.substr(0, host.find('/'));
    const std::string_view default_port = plain ? ":80" : ":443";
    return std::string(
        host.ends_with(default_port) ? host.substr(0, host.size() - default_port.size()) : host);
}

}  // namespace otento::aws
