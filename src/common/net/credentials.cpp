#include <common/net/credentials.hpp>

#include <common/net/http.hpp>

#include <algorithm>

namespace otento::net {

Credentials credentials_of(const HttpRequest& request) {
    const auto requires_token = [](const auto& header) { return header.first == "require-token"; };
    return {.remote = request.remote,
            .origin = request.origin,
            .authorization = request.authorization,
            .token_required = std::ranges::any_of(request.own_headers, requires_token),
            .target = request.target};
}

}  // namespace otento::net
