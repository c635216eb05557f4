// Handlers that create, list and revoke API tokens, with which programs act for a user.
#include <wallet/api/routes.hpp>

namespace otento::api {
namespace {

HandlerResult post_token(Request& request) {
    TRY(const std::string token, payments::create_token(request.database, request.caller(),
                                                        request.value("name"), request.list));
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
                   .response_description = "The name, scopes and creation time of each token.",
                   .handler = get_tokens});
    out.push_back({.method = "POST",
                   .path = "/api/tokens",
                   .access = Access::user,
                   .description = "Create an API token, which a program sends in the header "
                                  "'Authorization: Bearer TOKEN'",
                   .fields = {{"name", "A unique name for the token"},
                              {"scopes",
                               "One or more of read, pay, bonus and admin. The scope office is a "
                               "deprecated alias of admin",
                               true, true}},
                   .response_description =
                       "The new API token. Save it, because it cannot be retrieved again.",
                   .handler = post_token});
    out.push_back({.method = "POST",
                   .path = "/api/tokens/revoke",
                   .access = Access::user,
                   .description = "Revoke one of your API tokens",
                   .fields = {{"name", "The token's name"}},
                   .response_description = "An empty object.",
                   .handler = post_token_revocation});
}

}  // namespace otento::api
