#include <wallet/api/routes.hpp>

#include <algorithm>

namespace otento::api {

std::string Request::value(std::string_view name) const {
    const auto found = values.find(name);
    return found == values.end() ? std::string() : found->second;
}

std::string Request::header(std::string_view name) const {
    const auto found =
        std::ranges::find(http.own_headers, name, [](const auto& pair) { return pair.first; });
    return found == http.own_headers.end() ? std::string() : found->second;
}

payments::AdminContext Request::admin_context() const {
    return {.database = database,
            .signer = context.signer(),
            .coin = context.coin,
            .admin = caller(),
            .idempotency_key = header("idempotency-key")};
}

std::span<const Route> routes() {
    static const std::vector<Route> ALL = [] {
        std::vector<Route> out;
        add_user_routes(out);
        add_payment_routes(out);
        add_history_routes(out);
        add_audit_routes(out);
        add_admin_routes(out);
        add_approval_routes(out);
        add_csv_routes(out);
        add_token_routes(out);
        add_status_routes(out);
        add_chat_routes(out);
        return out;
    }();
    return ALL;
}

net::HttpResponse json(std::string body) {
    return {.body = std::move(body), .headers = {{"Cache-Control", "no-store"}}};
}

}  // namespace otento::api
