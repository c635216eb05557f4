// Tokens, by which programs act for somebody.
#include <wallet/api/routes.hpp>

namespace otento::api {
namespace {

HandlerResult make_program_token(Request& request) {
    TRY(const std::string token, payments::create_token(request.database, request.caller(),
                                                        request.value("name"), request.list));
    jsonrpc::Writer out;
    return json(out.begin_object().key("token").string(token).end_object().take());
}

HandlerResult list_program_tokens(Request& request) {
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

HandlerResult revoke_program_token(Request& request) {
    TRY_VOID(payments::revoke_token(request.database, request.caller(), request.value("name")));
    return json("{}");
}

}  // namespace

void add_token_routes(std::vector<Route>& out) {
    out.push_back({"GET",
                   "/api/tokens",
                   Access::user,
                   "Tokens of your programs",
                   {},
                   "name, scopes and time of each",
                   list_program_tokens});
    out.push_back(
        {"POST",
         "/api/tokens",
         Access::user,
         "Make a token, by which a program acts for you: Authorization: Bearer TOKEN",
         {{"name", "Of the program"}, {"scopes", "Out of read, pay, bonus and office", true, true}},
         "the token, which is shown once",
         make_program_token});
    out.push_back({"POST",
                   "/api/tokens/revoke",
                   Access::user,
                   "End a token",
                   {{"name", "Its name"}},
                   "nothing",
                   revoke_program_token});
}

}  // namespace otento::api
