#include <common/client/transport.hpp>

#include <common/base/ascii.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::client {

std::string_view to_string(TransportError error) noexcept {
    switch (error) {
        case TransportError::bad_endpoint:
            return "not an endpoint";
        case TransportError::unreachable:
            return "unreachable";
        case TransportError::refused:
            return "refused";
        case TransportError::timed_out:
            return "timed out";
        case TransportError::broken:
            return "connection broken";
        case TransportError::too_large:
            return "response too large";
        case TransportError::interrupted:
            return "interrupted";
    }
    return "unknown";
}

namespace {

Err<TransportFailure> bad_endpoint(std::string detail) {
    return Err(TransportFailure{TransportError::bad_endpoint, std::move(detail)});
}

/// Returns true if `text` has the form HOST:PORT, [IPV6]:PORT or :PORT.
bool is_address(std::string_view text) {
    const size_t colon = text.rfind(':');
    if (colon == std::string_view::npos || text.find('/') != std::string_view::npos) {
        return false;
    }
    const std::string_view port = text.substr(colon + 1);
    constexpr size_t PORT_DIGITS_MAX = 5;
    return !port.empty() && port.size() <= PORT_DIGITS_MAX &&
           port.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Returns the path of geth.ipc in a node's data directory, or an error if it does not exist.
Result<std::string, TransportFailure> socket_of(const std::string& folder) {
    std::string socket = folder + (folder.ends_with('/') ? "" : "/") + "geth.ipc";
    std::error_code error;
    if (!std::filesystem::exists(socket, error)) {
        return bad_endpoint(
            fmt::format("{} contains no geth.ipc: either no node is running on this data "
                        "directory, or the node's --ipcpath points elsewhere",
                        folder));
    }
    return socket;
}

}  // namespace

Result<std::unique_ptr<Transport>, TransportFailure> open_transport(
    const std::string& endpoint, const TransportOptions& options) {
    std::string_view location = endpoint;
    for (const std::string_view prefix : {"rpc:", "ipc:"}) {
        if (location.starts_with(prefix)) {
            location.remove_prefix(prefix.size());
        }
    }
    const size_t scheme = location.find("://");
    if (scheme != std::string_view::npos) {
        const std::string_view name = location.substr(0, scheme);
        if (equal_ignoring_case(name, "http") || equal_ignoring_case(name, "https")) {
            return make_http_transport(std::string(location), options);
        }
        if (equal_ignoring_case(name, "ws") || equal_ignoring_case(name, "wss")) {
            return bad_endpoint(
                fmt::format("{}: this client does not support WebSocket; use the node's HTTP "
                            "endpoint, http://HOST:PORT",
                            endpoint));
        }
    }
    if (location.empty() || scheme != std::string_view::npos) {
        return bad_endpoint(
            fmt::format("'{}' is not an endpoint: use HOST:PORT, http://…, https://…, an IPC "
                        "socket or a data directory",
                        endpoint));
    }
    const std::string path(location);
    std::error_code error;
    const auto status = std::filesystem::status(path, error);
    if (std::filesystem::is_directory(status)) {
        TRY(std::string socket, socket_of(path));
        return make_ipc_transport(std::move(socket), options);
    }
    if (!std::filesystem::exists(status) && is_address(location)) {
        return make_http_transport(
            fmt::format("http://{}{}", location.starts_with(':') ? "localhost" : "", location),
            options);
    }
    return make_ipc_transport(path, options);
}

}  // namespace otento::client
