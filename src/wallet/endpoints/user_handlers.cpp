// Handlers for the demo login, logout, the caller's account and user search.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/api/balances.hpp>
#include <wallet/api/login.hpp>
#include <wallet/users/user_search.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::endpoints {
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

struct Start {
    store::Coin coin{};
    std::string_view login{};
    std::vector<User> demo_users{};
};
void describe(Output& out, const Start& start) {
    out.type("Start").object("coin", [&] {
        out.type("Coin").field("name", start.coin.name).field("symbol", start.coin.symbol);
        out.field("places", start.coin.decimals, "The number of decimals");
        out.field("contract", start.coin.contract).field("chainId", start.coin.chain_id);
    });
    out.field("logIn", api::OneOf{start.login, "demo|openid|none"});
    out.field("people", start.demo_users, "In demo mode, the users as whom a visitor can log in");
}

Outcome<Start> get_start(Request& request) {
    const api::Settings& settings = request.context.settings;
    Start out{request.context.coin, settings.demo ? "demo" : settings.provider ? "openid" : "none"};
    if (check_demo_request(request)) {
        TRY(out.demo_users, users::list_demo_users(request.database));
    }
    return out;
}

/// An empty object, with the cookie of a session. An empty token ends the session.
struct SessionChange {
    std::string token{};
};
void describe(Output& out, const SessionChange& change) {
    describe(out, api::Nothing{});
    out.header("Set-Cookie", api::session_cookie(change.token, false));
}

struct DemoLogin : Input {
    std::string person = required("person", "The ID of a user whom /api/start lists");
};

Outcome<SessionChange> post_demo_login(Request& request, const DemoLogin& in) {
    TRY_VOID(check_demo_request(request));
    TRY(const auto user, users::find_user(request.database, in.person));
    if (!user || !user->active || user->id == users::TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_unavailable());
    }
    TRY(const bool is_demo_user, users::allows_demo_login(request.database, *user));
    if (!is_demo_user) {
        return fail(DEMO_LOGIN_DISABLED, msg::demo_real_account());
    }
    TRY(std::string token, users::begin_session(request.database, *user));
    return SessionChange{std::move(token)};
}

Outcome<SessionChange> post_logout(Request& request) {
    TRY_VOID(users::end_session(request.database,
                                api::cookie_value(request.http.cookie, api::SESSION_COOKIE)));
    return SessionChange{};
}

struct Me {
    users::Session session{};
    uint64_t changes = 0;
    api::Balances balances{};
};
void describe(Output& out, const Me& me) {
    const User& user = me.session.user;
    out.type("Me").field("person", user).field("balance", me.balances.balance);
    out.field("toGiveAway", me.balances.allowance, "What is left of your bonus allowance");
    out.field("paused", me.balances.paused).field("ledger", me.balances.from_ledger);
    out.field("changes", me.changes, "The value of 'since' for /api/live");
    out.field("language", user.language ? user.language->code : "", "Empty for the company's");
    out.field("csrf", me.session.csrf, "A browser sends it in the header Otento-Csrf");
}

Outcome<Me> get_me(Request& request) {
    // Read the counter before the balance, so that /api/live reports any change in between.
    Me out{*request.session, request.context.change_count};
    TRY(out.balances,
        api::read_balances(request.context, request.database, request.caller().address));
    return out;
}

template <bool FOR_ADMIN>
struct UserSearch : Input {
    std::string text =
        optional("find", "Text to search for in names, readings and email addresses");
    uint64_t limit = page_size(FOR_ADMIN ? USER_PAGE_MAX : SEARCH_PAGE_DEFAULT, USER_PAGE_MAX);
    std::string after = page_cursor();
};

struct ListedUser : User {
    std::optional<std::string> next{};
    std::string link{};
};
void describe(Output& out, const ListedUser& user) {
    api::describe(out, user, user.next);
    if (user.next) {
        out.header("Otento-Next", *user.next);
        out.header("Link", user.link);
    }
}

template <bool FOR_ADMIN>
Outcome<std::vector<ListedUser>> get_users(Request& request, const UserSearch<FOR_ADMIN>& in) {
    TRY(auto page,
        users::list_users(request.database, {.text = in.text,
                                             .include_disabled = FOR_ADMIN,
                                             .limit = static_cast<int64_t>(in.limit),
                                             .after = in.after,
                                             .excluded_id = FOR_ADMIN ? "" : request.caller().id,
                                             .cache = &request.context.user_texts}));
    auto out = api::views_of<ListedUser>(std::move(page.users));
    if (!page.next.empty() && !out.empty()) {
        out.back().next = page.next;
        out.back().link =
            fmt::format("<?find={}&limit={}&after={}>; rel=\"next\"", identity::url_encode(in.text),
                        in.limit, identity::url_encode(page.next));
    }
    return out;
}

}  // namespace

void add_user_routes(api::Routes& routes) {
    constexpr std::string_view PAGING =
        "If more users follow, the headers Otento-Next and Link also lead to the next page.";
    routes.get("/api/start", Access::anonymous, "start", get_start,
               "Get the coin's details and the login method");
    routes.post("/api/login", Access::anonymous, "logIn", post_demo_login,
                "Log in as any user, in demo mode only, and get the session cookie");
    routes.post("/api/logout", Access::user, "logOut", post_logout, "Log out");
    routes.get("/api/me", Access::user, "me", get_me, "Get your account and balance",
               {.reads_ledger = true});
    routes.get("/api/users", Access::user, "users", get_users<false>,
               "Search for active users other than you",
               {.details = PAGING, .alias = {"/api/people", "people"}});
    routes.get("/api/admin/users", Access::admin, "allUsers", get_users<true>,
               "List all users, including disabled ones",
               {.details = PAGING, .alias = {"/api/admin/people", "everybody"}});
}

}  // namespace otento::endpoints
