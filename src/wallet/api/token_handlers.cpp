// Handlers that create, list and revoke API tokens, with which programs act for a user.
#include <wallet/api/routes.hpp>

namespace otento::api {
namespace {

HandlerResult post_token(Request& request) {
    TRY(const auto days, request.count("days", payments::TOKEN_DAYS_MAX));
    TRY(const std::string token,
        payments::create_token(request.database, request.caller(), request.value("name"),
                               request.list, days.value_or(payments::TOKEN_DAYS_DEFAULT)));
    jsonrpc::Writer out;
    return json(out.begin_object().key("token").string(token).end_object().take());
}

HandlerResult get_tokens(Request& request) {
    TRY(const auto tokens, payments::list_tokens(request.database, request.caller()));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Token& token : tokens) {
        out.begin_object();
        out.key("name").string(token.name);
        out.key("scopes").string(token.scopes);
        out.key("atMs").number(token.created_ms);
        out.key("expiresMs").number(token.expires_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult post_token_revocation(Request& request) {
    TRY_VOID(payments::revoke_token(request.database, request.caller(), request.value("name")));
    return json("{}");
}

}  // namespace

void add_token_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/tokens",
                   .access = Access::user,
                   .description = "List your API tokens",
                   .response_description = "The name, scopes, creation time and expiry time of "
                                           "each token. An expiry time of 0 means never.",
                   .handler = get_tokens,
                   .accepts_api_tokens = false});
    out.push_back(
        {.method = "POST",
         .path = "/api/tokens",
         .access = Access::user,
         .description = "Create an API token, which a program sends in the header "
                        "'Authorization: Bearer TOKEN'",
         .fields = {{"name", "A unique name for the token"},
                    {"scopes",
                     "One or more of read, pay, bonus, metrics and admin. The scope office is a "
                     "deprecated alias of admin",
                     true, true},
                    {"days",
                     "The number of days after which the token expires, up to 366 (default: 90)",
                     false}},
         .response_description =
             "The new API token. Save it, because it cannot be retrieved again.",
         .handler = post_token,
         .accepts_api_tokens = false});
    out.push_back({.method = "POST",
                   .path = "/api/tokens/revoke",
                   .access = Access::user,
                   .description = "Revoke one of your API tokens",
                   .fields = {{"name", "The token's name"}},
                   .response_description = "An empty object.",
                   .handler = post_token_revocation,
                   .accepts_api_tokens = false});
}

}  // namespace otento::api
