// Handlers that create, list and revoke API tokens, with which programs act for a user.
#include <wallet/endpoints/handlers.hpp>

namespace otento::endpoints {
namespace {

struct TokenName : Input {
    std::string name = required("name", "The token's name, which is unique among yours");
};
struct TokenTerms : TokenName {
    std::vector<std::string> scopes =
        list("scopes",
             "One or more of read, pay, bonus, metrics and admin. The scope office is a "
             "deprecated alias of admin");
    uint64_t days = number("days", "Its lifetime; 90 by default", 1, users::TOKEN_DAYS_MAX)
                        .value_or(users::TOKEN_DAYS_DEFAULT);
};

Outcome<api::NewToken> post_token(Request& request, const TokenTerms& in) {
    TRY(std::string token,
        users::create_token(request.database, request.caller(), in.name, in.scopes, in.days));
    return api::NewToken{std::move(token)};
}

struct ListedToken : users::Token {};
void describe(Output& out, const ListedToken& token) {
    out.type("Token")
        .field("name", token.name)
        .field("scopes", token.scopes, "Separated by spaces");
    out.field("atMs", token.created_ms).field("expiresMs", token.expires_ms, "0 means never");
}

Outcome<std::vector<ListedToken>> get_tokens(Request& request) {
    TRY(auto tokens, users::list_tokens(request.database, request.caller()));
    return api::views_of<ListedToken>(std::move(tokens));
}

Outcome<api::Nothing> post_token_revocation(Request& request, const TokenName& in) {
    TRY_VOID(users::revoke_token(request.database, request.caller(), in.name));
    return api::Nothing{};
}

}  // namespace

void add_token_routes(api::Routes& routes) {
    constexpr api::RouteOptions BROWSER_ONLY{.rejects_api_tokens = true};
    routes.get("/api/tokens", Access::user, "tokens", get_tokens, "List your API tokens",
               BROWSER_ONLY);
    routes.post("/api/tokens", Access::user, "createToken", post_token,
                "Create an API token for the header 'Authorization: Bearer TOKEN'", BROWSER_ONLY);
    routes.post("/api/tokens/revoke", Access::user, "revokeToken", post_token_revocation,
                "Revoke one of your API tokens", BROWSER_ONLY);
}

}  // namespace otento::endpoints
