// Handlers for the demo login, logout, the caller's account and user search.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/api/login.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/images.hpp>
#include <wallet/payments/user_search.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {


constexpr uint64_t SEARCH_PAGE_DEFAULT = 20;
constexpr uint64_t USER_PAGE_MAX = 1'000;
/// The headers that a reverse proxy adds to a request.
constexpr std::string_view PROXY_HEADERS[] = {
    "forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"};

/// Returns true if a browser's Origin header names this machine, or is absent.
bool is_local_origin(std::string_view origin) {
    std::string_view host = origin.substr(origin.rfind('/') + 1);
    host = host.substr(0, host.find(':', host.starts_with('[') ? host.find(']') : 0));
    return origin.empty() || host == "localhost" || host == "[::1]" ||
           (host.starts_with("127.") &&
            host.find_first_not_of("0123456789.") == std::string_view::npos);
}

/// Fails unless the wallet is in demo mode and the request comes directly from this machine.
Outcome<void> check_demo_request(const Request& request) {
    if (!request.context.settings.demo) {
        return fail(DEMO_LOGIN_DISABLED, msg::demo_disabled());
    }
    const auto is_sent = [&](std::string_view name) { return !request.header(name).empty(); };
    if (std::ranges::any_of(PROXY_HEADERS, is_sent) || !is_local_origin(request.http.origin)) {
        return fail(DEMO_LOGIN_DISABLED, msg::demo_behind_proxy());
    }
    return {};
}

void write_user_fields(jsonrpc::Writer& out, const payments::User& user, bool with_address) {
    out.key("id").string(user.id);
    out.key("name").string(user.name);
    out.key("email").string(user.email);
    out.key("emailVerified").boolean(user.email_trusted);
    out.key("role").string(to_string(user.role));
    out.key("roleSource")
        .string(user.role == payments::Role::user ? "" : to_string(user.role_source));
    out.key("active").boolean(user.active);
    out.key("address").string(with_address ? to_hex0x(user.address) : "");
    out.key("mergedInto").string(user.merged_into);
    out.key("department").string(user.department);
    out.key("reading").string(user.reading);
    out.key("picture").string(payments::image_url(user.picture));
}

/// Returns a user as colleagues see them. An unverified address could attract their payments.
payments::User without_unverified_email(payments::User user) {
    if (!user.email_trusted) {
        if (user.name == user.email) {
            user.name = user.name.substr(0, user.name.find('@'));
        }
        user.email.clear();
    }
    return user;
}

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
    if (check_demo_request(request)) {
        TRY(const auto users, payments::list_demo_users(request.database));
        for (const payments::User& user : users) {
            write_user(out, user);
        }
    }
    return json(out.end_array().end_object().take());
}

HandlerResult post_demo_login(Request& request) {
    TRY_VOID(check_demo_request(request));
    TRY(const auto user, payments::find_user(request.database, request.value("person")));
    if (!user || !user->active || user->id == payments::TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_unavailable());
    }
    TRY(const bool is_demo_user, payments::allows_demo_login(request.database, *user));
    if (!is_demo_user) {
        return fail(DEMO_LOGIN_DISABLED, msg::demo_real_account());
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
    const auto language = request.caller().language;
    out.key("language").string(language ? to_string(*language) : "");
    out.key("csrf").string(request.session->csrf);
    return json(out.end_object().take());
}

HandlerResult get_users(Request& request) {
    return respond_with_users(request, false);
}

}  // namespace

void write_user(jsonrpc::Writer& out, const payments::User& user) {
    out.begin_object();
    write_user_fields(out, user, true);
    out.end_object();
}

void write_colleague(jsonrpc::Writer& out, const Context& context, const payments::User& user) {
    write_user_fields(out.begin_object(), without_unverified_email(user),
                      context.settings.access.shows_addresses());
    out.end_object();
}

HandlerResult respond_with_users(Request& request, bool for_admin) {
    TRY(const auto requested, request.count("limit", USER_PAGE_MAX));
    const uint64_t limit = requested.value_or(for_admin ? USER_PAGE_MAX : SEARCH_PAGE_DEFAULT);
    TRY(const auto page,
        payments::list_users(request.database, {.text = request.value("find"),
                                                .include_disabled = for_admin,
                                                .limit = static_cast<int64_t>(limit),
                                                .after = request.value("after"),
                                                .excluded_id = for_admin ? "" : request.caller().id,
                                                .cache = &request.context.user_texts}));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::User& user : page.users) {
        out.begin_object();
        write_user_fields(out, for_admin ? user : without_unverified_email(user),
                          for_admin || request.context.settings.access.shows_addresses());
        if (&user == &page.users.back() && !page.next.empty()) {
            out.key("next").string(page.next);
        }
        out.end_object();
    }
    net::HttpResponse response = json(out.end_array().take());
    if (!page.next.empty()) {
        response.headers.emplace_back("Otento-Next", page.next);
        response.headers.emplace_back(
            "Link", fmt::format("<?find={}&limit={}&after={}>; rel=\"next\"",
                                identity::url_encode(request.value("find")), limit,
                                identity::url_encode(page.next)));
    }
    return response;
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
         .description = "Search for active users other than you",
         .fields = {{"find", "Text to search for in names, readings and email addresses", false},
                    {"limit", "The size of the page, up to 1000 (default: 20)", false},
                    {"after", USER_CURSOR_FIELD, false}},
         .response_description = USER_PAGE_RESPONSE,
         .handler = get_users});
}

}  // namespace otento::api
