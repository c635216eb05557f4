#include <server/rpc/dispatch/operator_guard.hpp>

#include <server/rpc/errors.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

bool is_loopback_address(std::string_view address) {
    return address.starts_with("127.") || address.starts_with("::ffff:127.") || address == "::1";
}

}  // namespace

std::optional<jsonrpc::Error> OperatorGuard::check(std::string_view method,
                                                   const net::Credentials& client) const {
    const bool browser = !client.origin.empty();
    const bool untrusted =
        client.token_required || (remote_clients && !is_loopback_address(client.remote));
    if (!verify || (!browser && !untrusted)) {
        return std::nullopt;
    }
    const std::string cause = verify(client.authorization);
    if (cause.empty()) {
        return std::nullopt;
    }
    return coded_error(
        error_codes::OPERATOR_TOKEN_REQUIRED,
        fmt::format("{} changes the cluster, so {} need the operator's token: {}", method,
                    browser ? "web pages" : "clients that connect from an untrusted address",
                    cause),
        UNAUTHORIZED);
}

}  // namespace otento::rpc
