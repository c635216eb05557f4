// Logging in and out, and finding each other.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

using payments::Refusal;

constexpr int64_t FOUND_MAX = 20;

Given get_start(Call& call) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("coin").begin_object();
    out.key("name").string(call.desk.coin.name);
    out.key("symbol").string(call.desk.coin.symbol);
    out.key("places").number(uint64_t{call.desk.coin.places});
    out.key("contract").data(call.desk.coin.contract);
    out.key("chainId").number(call.desk.coin.chain_id);
    out.end_object();
    out.key("logIn").string(call.desk.settings.demo       ? "demo"
                            : call.desk.settings.provider ? "openid"
                                                          : "none");
    out.key("people").begin_array();
    if (call.desk.settings.demo) {
        TRY(const auto people, payments::search_people(call.database, "", false, 100));
        for (const payments::Person& person : people) {
            write_person(out, person);
        }
    }
    return json(out.end_array().end_object().take());
}

Given log_in(Call& call) {
    if (!call.desk.settings.demo) {
        return Err(Refusal(Refusal::Kind::forbidden, "this wallet has no demo log-in"));
    }
    TRY(const auto person, payments::find_person(call.database, call.value("person")));
    if (!person || !person->active || person->id == payments::OFFICE) {
        return Err(Refusal(Refusal::Kind::absent, "that person has no account"));
    }
    TRY(const std::string token, payments::begin_session(call.database, *person));
    net::HttpResponse out = json("{}");
    set_session(out, token, false);
    return out;
}

Given log_out(Call& call) {
    TRY_VOID(
        payments::end_session(call.database, cookie_value(call.request.cookie, "otento_session")));
    net::HttpResponse out = json("{}");
    set_session(out, {}, false);
    return out;
}

Given get_me(Call& call) {
    const uint64_t changes = call.desk.changes;  // Before looking: nothing may come in between.
    const Address& address = call.who().address;
    const auto words = call.desk.ask_ledger([&](coin::Ledger& ledger) {
        return ledger.ask(
            call.desk.coin.contract,
            {coin::balance_of(address), coin::bonus_allowance(address), coin::paused()});
    });
    if (!words) {
        return Err(Refusal(Refusal::Kind::trouble, words.error()));
    }
    const auto amount = [&](size_t i) {
        return money::format_amount((*words)[i], call.desk.coin.places);
    };
    jsonrpc::Writer out;
    out.begin_object();
    out.key("person");
    write_person(out, call.who());
    out.key("balance").string(amount(0));
    out.key("toGiveAway").string(amount(1));
    out.key("paused").boolean(!(*words)[2].is_zero());
    out.key("changes").number(changes);
    out.key("csrf").string(call.session->csrf);
    return json(out.end_object().take());
}

Given find_people(Call& call) {
    TRY(const auto people,
        payments::search_people(call.database, call.value("find"), false, FOUND_MAX));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::Person& person : people) {
        if (person.id != call.who().id) {
            write_person(out, person);
        }
    }
    return json(out.end_array().take());
}

}  // namespace

void write_person(jsonrpc::Writer& out, const payments::Person& person) {
    out.begin_object();
    out.key("id").string(person.id);
    out.key("name").string(person.name);
    out.key("email").string(person.email);
    out.key("role").string(to_string(person.role));
    out.key("active").boolean(person.active);
    out.key("address").data(person.address);
    out.end_object();
}

void add_people_calls(std::vector<Route>& out) {
    out.push_back({"GET",
                   "/api/start",
                   Access::anybody,
                   "The coin, and how one logs in",
                   {},
                   "coin, logIn, and with a demo log-in the people to choose from",
                   get_start});
    out.push_back({"POST",
                   "/api/login",
                   Access::anybody,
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
