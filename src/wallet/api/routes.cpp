#include <wallet/api/routes.hpp>

#include <algorithm>

namespace otento::api {

std::string Call::value(std::string_view name) const {
    const auto found = values.find(name);
    return found == values.end() ? std::string() : found->second;
}

std::string Call::header(std::string_view name) const {
    const auto found =
        std::ranges::find(request.own_headers, name, [](const auto& pair) { return pair.first; });
    return found == request.own_headers.end() ? std::string() : found->second;
}

std::span<const Route> routes() {
    static const std::vector<Route> ALL = [] {
        std::vector<Route> out;
        add_people_calls(out);
        add_payment_calls(out);
        add_book_calls(out);
        add_admin_calls(out);
        add_table_calls(out);
        add_token_calls(out);
        add_status_calls(out);
        add_chat_calls(out);
        return out;
    }();
    return ALL;
}

net::HttpResponse json(std::string body) {
    return {.body = std::move(body), .headers = {{"Cache-Control", "no-store"}}};
}

net::HttpResponse refused(const payments::Refusal& refusal) {
    using Kind = payments::Refusal::Kind;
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
