// Handlers for the demo login, logout, the caller's account and user search.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/api/login.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Error;

constexpr int64_t SEARCH_RESULTS_MAX = 20;

HandlerResult get_start(Request& request) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("coin").begin_object();
    out.key("name").string(request.context.coin.name);
    out.key("symbol").string(request.context.coin.symbol);
    out.key("places").number(uint64_t{request.context.coin.decimals});
    out.key("contract").data(request.context.coin.contract);
    out.key("chainId").number(request.context.coin.chain_id);
    out.end_object();
    out.key("logIn").string(request.context.settings.demo       ? "demo"
                            : request.context.settings.provider ? "openid"
                                                                : "none");
    out.key("people").begin_array();
    if (request.context.settings.demo) {
        TRY(const auto users, payments::search_users(request.database, "", false, 100));
        for (const payments::User& user : users) {
            write_user(out, user);
        }
    }
    return json(out.end_array().end_object().take());
}

HandlerResult post_demo_login(Request& request) {
    if (!request.context.settings.demo) {
        return Err(
            Error(payments::DEMO_LOGIN_DISABLED,
                  "the demo login is disabled; log in through the identity provider at /login"));
    }
    TRY(const auto user, payments::find_user(request.database, request.value("person")));
    if (!user || !user->active || user->id == payments::TREASURY_ID) {
        return Err(Error(payments::USER_NOT_FOUND, "the user does not exist or is disabled"));
    }
    TRY(const std::string token, payments::begin_session(request.database, *user));
    net::HttpResponse out = json("{}");
    set_session_cookie(out, token, false);
    return out;
}

HandlerResult post_logout(Request& request) {
    TRY_VOID(
        payments::end_session(request.database, cookie_value(request.http.cookie, SESSION_COOKIE)));
    net::HttpResponse out = json("{}");
    set_session_cookie(out, {}, false);
    return out;
}

HandlerResult get_me(Request& request) {
    // Read the counter before the balance, so that /api/live reports any change in between.
    const uint64_t change_count = request.context.change_count;
    TRY(const Balances balances,
        read_balances(request.context, request.database, request.caller().address));
    const unsigned decimals = request.context.coin.decimals;
    jsonrpc::Writer out;
    out.begin_object();
    out.key("person");
    write_user(out, request.caller());
    out.key("balance").string(money::format_amount(balances.balance, decimals));
    out.key("toGiveAway").string(money::format_amount(balances.allowance, decimals));
    out.key("paused").boolean(balances.paused);
    out.key("ledger").boolean(balances.from_ledger);
    out.key("changes").number(change_count);
    out.key("csrf").string(request.session->csrf);
    return json(out.end_object().take());
}

HandlerResult get_users(Request& request) {
    TRY(const auto users,
        payments::search_users(request.database, request.value("find"), false, SEARCH_RESULTS_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::User& user : users) {
        if (user.id != request.caller().id) {
            write_user(out, user);
        }
    }
    return json(out.end_array().take());
}

}  // namespace

void write_user(jsonrpc::Writer& out, const payments::User& user) {
    out.begin_object();
    out.key("id").string(user.id);
    out.key("name").string(user.name);
    out.key("email").string(user.email);
    out.key("role").string(to_string(user.role));
    out.key("active").boolean(user.active);
    out.key("address").data(user.address);
    out.end_object();
}

void add_user_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/start",
                   .access = Access::anonymous,
                   .description = "Get the coin's details and the login method",
                   .response_description =
                       "The coin's details, the login method (field 'logIn') and, in demo mode, "
                       "the users that a visitor can log in as (field 'people').",
                   .handler = get_start});
    out.push_back(
        {.method = "POST",
         .path = "/api/login",
         .access = Access::anonymous,
         .description = "Log in as any user (demo mode only)",
         .fields = {{"person", "The ID of the user to log in as; /api/start lists the users"}},
         .response_description = "An empty JSON object. The response sets the session cookie.",
         .handler = post_demo_login});
    out.push_back({.method = "POST",
                   .path = "/api/logout",
                   .access = Access::user,
                   .description = "Log out",
                   .response_description = "An empty object.",
                   .handler = post_logout});
    out.push_back({.method = "GET",
                   .path = "/api/me",
                   .access = Access::user,
                   .description = "Get your account and balance",
                   .response_description =
                       "Your profile (field 'person'), balance, remaining bonus allowance (field "
                       "'toGiveAway'), whether the coin is paused, and your CSRF token.",
                   .handler = get_me});
    out.push_back(
        {.method = "GET",
         .path = "/api/users",
         .access = Access::user,
         .description = "Search for active users",
         .fields = {{"find", "Text to search for in user names and email addresses", false}},
         .response_description = "Up to 20 matching users, excluding you.",
         .handler = get_users});
}

}  // namespace otento::api
