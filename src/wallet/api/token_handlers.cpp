// Tokens, by which programs act for somebody.
#include <wallet/api/routes.hpp>

namespace otento::api {
namespace {

Given make_program_token(Call& call) {
    TRY(const std::string token,
        payments::make_token(call.database, call.who(), call.value("name"), call.list));
    jsonrpc::Writer out;
    return json(out.begin_object().key("token").string(token).end_object().take());
}

Given list_program_tokens(Call& call) {
    TRY(const auto tokens, payments::list_tokens(call.database, call.who()));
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

Given revoke_program_token(Call& call) {
    TRY_VOID(payments::revoke_token(call.database, call.who(), call.value("name")));
    return json("{}");
}

}  // namespace

void add_token_calls(std::vector<Route>& out) {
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
