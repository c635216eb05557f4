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

std::span<const Route> routes() {
    static const std::vector<Route> ALL = [] {
        std::vector<Route> out;
        add_user_routes(out);
        add_payment_routes(out);
        add_history_routes(out);
        add_admin_routes(out);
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

net::HttpResponse error_response(const payments::Error& refusal) {
    using Kind = payments::Error::Kind;
    jsonrpc::Writer out;
    out.begin_object().key("error").string(refusal.text).end_object();
    net::HttpResponse answer = json(out.take());
    answer.status = refusal.kind == Kind::wrong       ? 400
                    : refusal.kind == Kind::forbidden ? 403
                    : refusal.kind == Kind::absent    ? 404
                    : refusal.kind == Kind::conflict  ? 409
                                                      : 503;
    return answer;
}

}  // namespace otento::api
