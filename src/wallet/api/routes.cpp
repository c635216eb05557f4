#include <wallet/api/routes.hpp>

#include <wallet/api/features.hpp>
#include <wallet/api/login.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::api {
namespace {

/// A deprecated path that behaves exactly like a standard one.
struct RouteAlias {
    std::string_view deprecated;
    std::string_view standard;
};
constexpr RouteAlias ROUTE_ALIASES[] = {
    {"/api/people", "/api/users"},
    {"/api/admin/people", "/api/admin/users"},
    {"/api/admin/person", "/api/admin/user"},
    {"/api/admin/agree", "/api/admin/approve"},
    {"/api/audit/deeds", "/api/audit/events"},
    {"/api/audit/refusals", "/api/audit/rejections"},
};

void add_aliases(std::vector<Route>& out) {
    for (const RouteAlias& alias : ROUTE_ALIASES) {
        const auto standard = std::ranges::find(out, alias.standard, &Route::path);
        ASSERT(standard != out.end());
        Route route = *standard;
        route.path = alias.deprecated;
        route.alias_of = alias.standard;
        out.push_back(std::move(route));
    }
}

}  // namespace

std::string Request::value(std::string_view name) const {
    const auto found = values.find(name);
    return found == values.end() ? std::string() : found->second;
}

Outcome<std::optional<bool>> Request::boolean(std::string_view name) const {
    const std::string text = value(name);
    if (!text.empty() && text != "true" && text != "false") {
        return fail(INVALID_REQUEST, msg::field_not_boolean({.name = name}));
    }
    return text.empty() ? std::nullopt : std::optional(text == "true");
}

Outcome<std::optional<uint64_t>> Request::count(std::string_view name,
                                                          uint64_t max) const {
    const std::string text = value(name);
    if (text.empty()) {
        return std::optional<uint64_t>{};
    }
    uint64_t out = 0;
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, out).ptr != end || out == 0 || out > max) {
        return fail(INVALID_REQUEST, fmt::format("the field '{}' must be a whole number from 1 to {}", name, max));
    }
    return std::optional(out);
}

std::string Request::header(std::string_view name) const {
    const auto found =
        std::ranges::find(http.own_headers, name, [](const auto& pair) { return pair.first; });
    return found == http.own_headers.end() ? std::string() : found->second;
}

Language Request::language() const {
    return requested_language(http);
}

std::string Request::translate(const std::string& message) const {
    return language() == Language::ja ? translation::to_japanese(message) : message;
}

Language requested_language(const net::HttpRequest& http) {
    std::string code = query_value(http.target, LANGUAGE_PARAMETER);
    for (const auto& [name, value] : http.own_headers) {
        code = code.empty() && name == LANGUAGE_PARAMETER ? value : code;
    }
    return language_from(code).value_or(Language{});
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
        add_user_admin_routes(out);
        add_payment_routes(out);
        add_history_routes(out);
        add_proof_routes(out);
        add_audit_routes(out);
        add_balance_audit_routes(out);
        add_admin_routes(out);
        add_approval_routes(out);
        add_csv_routes(out);
        add_token_routes(out);
        add_status_routes(out);
        add_chat_routes(out);
        add_company_routes(out);
        for (const Feature& feature : features()) {
            out.insert(out.end(), feature.routes.begin(), feature.routes.end());
        }
        add_aliases(out);
        return out;
    }();
    return ALL;
}

net::HttpResponse json(std::string body) {
    return {.body = std::move(body), .headers = {{"Cache-Control", "no-store"}}};
}

}  // namespace otento::api
