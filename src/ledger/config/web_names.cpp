#include <ledger/config/web_names.hpp>

#include <algorithm>

namespace otento::config {
namespace {

/// Returns the length of the scheme at the start of `url`, including "://". It is 0 without one.
size_t scheme_length(std::string_view url) {
    const size_t separator = url.find("://");
    return separator == std::string_view::npos ? 0 : separator + 3;
}

std::string_view without_path(std::string_view url) {
    return url.substr(0, url.find_first_of("/?#", scheme_length(url)));
}

}  // namespace

std::string virtual_host_of(std::string_view entry) {
    const std::string_view host = without_path(entry).substr(scheme_length(entry));
    // An IPv6 address has several colons. It needs no entry, because IP addresses always pass.
    return std::string(std::ranges::count(host, ':') == 1 ? host.substr(0, host.find(':')) : host);
}

std::string origin_of(std::string_view entry) {
    std::string_view origin = without_path(entry);
    if ((origin.starts_with("http://") && origin.ends_with(":80")) ||
        (origin.starts_with("https://") && origin.ends_with(":443"))) {
        origin = origin.substr(0, origin.rfind(':'));
    }
    return std::string(origin);
}

}  // namespace otento::config
