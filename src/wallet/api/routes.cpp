#include <wallet/api/routes.hpp>

#include <wallet/api/features.hpp>
#include <wallet/api/login.hpp>

#include <algorithm>

namespace otento::api {

std::string Request::header(std::string_view name) const {
    const auto found =
        std::ranges::find(http.own_headers, name, [](const auto& pair) { return pair.first; });
    return found == http.own_headers.end() ? std::string() : found->second;
}

approvals::AdminContext Request::admin_context() const {
    return {.database = database,
            .signer = context.signer(),
            .coin = context.coin,
            .admin = caller(),
            .idempotency_key = idempotency_key()};
}

void Request::await_response(uint64_t timeout_ms,
                             std::function<Outcome<net::HttpResponse>(sql::Database&)> read) const {
    context.defer(timeout_ms,
                  [read = std::move(read), to = send](sql::Database& current, bool timed_out) {
                      auto response = read(current);
                      if (response && response->status == 202 && !timed_out) {
                          return false;
                      }
                      response ? to.respond(*std::move(response)) : to.reject(response.error());
                      return true;
                  });
}

std::string_view Route::required_scope() const {
    return rejects_api_tokens        ? ""
           : access == Access::admin ? users::ADMIN_SCOPE
           : method == "GET"         ? "read"
                                     : scope;
}

Language requested_language(const net::HttpRequest& http) {
    std::string code = query_value(http.target, LANGUAGE_PARAMETER);
    for (const auto& [name, value] : http.own_headers) {
        code = code.empty() && name == LANGUAGE_PARAMETER ? value : code;
    }
    return language_from(code).value_or(Language{});
}

std::span<const Route> routes() {
    static const std::vector<Route> ALL = [] {
        std::vector<Route> out;
        for (const Feature& feature : features()) {
            out.insert(out.end(), feature.routes.all.begin(), feature.routes.all.end());
        }
        for (size_t i = 0, count = out.size(); i < count; ++i) {
            if (Route alias = out[i]; !alias.alias.first.empty()) {
                alias.alias_of = std::exchange(alias.path, alias.alias.first);
                alias.name = alias.alias.second;
                out.push_back(std::move(alias));
            }
        }
        return out;
    }();
    return ALL;
}

}  // namespace otento::api
