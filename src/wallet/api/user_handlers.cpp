// Logging in and out, and finding each other.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Error;

constexpr int64_t FOUND_MAX = 20;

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

HandlerResult log_in(Request& request) {
    if (!request.context.settings.demo) {
        return Err(Error(Error::Kind::forbidden, "this wallet has no demo log-in"));
    }
    TRY(const auto user, payments::find_user(request.database, request.value("person")));
    if (!user || !user->active || user->id == payments::TREASURY_ID) {
        return Err(Error(Error::Kind::absent, "that person has no account"));
    }
    TRY(const std::string token, payments::begin_session(request.database, *user));
    net::HttpResponse out = json("{}");
    set_session_cookie(out, token, false);
    return out;
}

HandlerResult log_out(Request& request) {
    TRY_VOID(payments::end_session(request.database,
                                   cookie_value(request.http.cookie, "otento_session")));
    net::HttpResponse out = json("{}");
    set_session_cookie(out, {}, false);
    return out;
}

HandlerResult get_me(Request& request) {
    const uint64_t change_count =
        request.context.change_count;  // Before looking: nothing may come in between.
    const Address& address = request.caller().address;
    const auto words = request.context.with_node([&](coin::NodeClient& node) {
        return node.call(
            request.context.coin.contract,
            {coin::balance_of(address), coin::bonus_allowance(address), coin::paused()});
    });
    if (!words) {
        return Err(Error(Error::Kind::error, words.error()));
    }
    const auto amount = [&](size_t i) {
        return money::format_amount((*words)[i], request.context.coin.decimals);
    };
    jsonrpc::Writer out;
    out.begin_object();
    out.key("person");
    write_user(out, request.caller());
    out.key("balance").string(amount(0));
    out.key("toGiveAway").string(amount(1));
    out.key("paused").boolean(!(*words)[2].is_zero());
    out.key("changes").number(change_count);
    out.key("csrf").string(request.session->csrf);
    return json(out.end_object().take());
}

HandlerResult find_people(Request& request) {
    TRY(const auto users,
        payments::search_users(request.database, request.value("find"), false, FOUND_MAX));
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
    out.push_back({"GET",
                   "/api/start",
                   Access::anonymous,
                   "The coin, and how one logs in",
                   {},
                   "coin, logIn, and with a demo log-in the people to choose from",
                   get_start});
    out.push_back({"POST",
                   "/api/login",
                   Access::anonymous,
                   "Log in, where a demo allows everybody to",
                   {{"person", "Who you are: an id of /api/start"}},
                   "nothing, and a cookie",
                   log_in});
    out.push_back({"POST", "/api/logout", Access::user, "Log out", {}, "nothing", log_out});
    out.push_back({"GET",
                   "/api/me",
                   Access::user,
                   "Your account",
                   {},
                   "person, balance, toGiveAway, whether the coin is paused, and the CSRF token",
                   get_me});
    out.push_back({"GET",
                   "/api/people",
                   Access::user,
                   "Find somebody",
                   {{"find", "A part of a name or an email address", false}},
                   "up to 20 people, without yourself",
                   find_people});
}

}  // namespace otento::api
