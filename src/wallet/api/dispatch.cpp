#include <wallet/api/dispatch.hpp>

#include <common/net/page.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/features.hpp>
#include <wallet/api/login.hpp>
#include <wallet/api/openapi.hpp>
#include <wallet/coin/artifact.hpp>

#include <algorithm>

namespace otento::api {

/// Returns the files of web/wallet, which the build bundles into the program.
[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;

namespace {

/// The size limit for request bodies, except those of administrators, which can contain files.
constexpr size_t USER_BODY_BYTES_MAX = size_t{64} << 10;

std::string_view path_in(std::string_view target) {
    return target.substr(0, target.find('?'));
}

/// Authenticates and authorizes a request, parses its fields and calls the route's handler.
Outcome<void> run_route(const Route& route, const net::HttpRequest& http, Context& context,
                        const Responder& responder) {
    if (route.access != Access::admin && http.body.size() > USER_BODY_BYTES_MAX) {
        return fail(REQUEST_TOO_LARGE, msg::body_too_large({.max = USER_BODY_BYTES_MAX}));
    }
    TRY(const auto lease, context.database_pool.acquire());
    TRY(const auto session, authenticate(context, *lease, http));
    Request request{http, context, *lease, session, responder};
    TRY_VOID(authorize(route, request));
    InputState input{.decimals = context.coin.decimals};
    TRY(input.values, read_fields(http, route.fields, route.accepts_form));
    if (session) {
        request.send.viewer.id = session->user.id;
    }
    if (session && !route.is_background) {
        context.last_request_ms = store::now_ms();
    }
    lease->allow_writes(route.method != "GET");
    const auto out = route.run(request, input);
    lease->allow_writes(true);
    return out;
}

void serve_route(const Route& route, const net::HttpRequest& http, Context& context,
                 const Responder& responder) {
    if (const auto result = run_route(route, http, context, responder); !result) {
        responder.reject(result.error());
    }
}

/// Serves a route. A request that may wait for the ledger or the identity provider moves to another
/// thread, because the few HTTP threads must stay free for all other requests.
void start_route(const Route& route, const net::HttpRequest& http, Context& context,
                 const net::HttpRespond& respond) {
    const Responder responder{respond,
                              {.language = requested_language(http),
                               .decimals = context.coin.decimals,
                               .sees_details = route.access != Access::user,
                               .sees_addresses = context.settings.access.shows_addresses(),
                               .may_wait = route.method != "GET",
                               .outbox = &context.outbox}};
    TaskPool* const pool = route.reads_ledger                  ? &context.access.ledger_reads
                           : has_provider_token(context, http) ? &context.access.provider_requests
                                                               : nullptr;
    // An overload must not cost a database query for the authentication.
    if (const auto capacity = route.uses_intake ? context.intake.check_capacity() : Outcome<void>{};
        !capacity) {
        responder.reject(capacity.error());
    } else if (pool == nullptr) {
        serve_route(route, http, context, responder);
    } else if (!pool->try_post([&route, http, &context, responder] {
                   serve_route(route, http, context, responder);
               })) {
        responder.reject({RATE_LIMITED, msg::too_many_waiting()});
    }
}

}  // namespace

void dispatch(Context& context, const net::HttpRequest& http, const net::HttpRespond& respond) {
    const std::string_view path = path_in(http.target);
    if (path == "/openapi.json" || path == "/coin.json") {
        respond(json(path == "/coin.json" ? std::string(coin::abi_json()) : openapi_document()));
        return;
    }
    if (handle_login_route(context, http, respond)) {
        return;
    }
    for (const Feature& feature : features()) {
        if (feature.serve != nullptr && feature.serve(context, http, respond)) {
            return;
        }
    }
    const auto has_path = [&](const Route& route) { return route.path == path; };
    const auto all = routes();
    const auto found = std::ranges::find_if(
        all, [&](const Route& route) { return has_path(route) && route.method == http.method; });
    if (found != all.end()) {
        start_route(*found, http, context, respond);
        return;
    }
    if (auto file = net::serve_page(page_files(), http); file && http.method == "GET") {
        respond(*std::move(file));
        return;
    }
    respond(error_response(std::ranges::any_of(all, has_path)
                               ? Error(METHOD_NOT_ALLOWED, msg::method_not_allowed({.path = path}))
                               : Error(ROUTE_NOT_FOUND, msg::route_not_found({.path = path})),
                           requested_language(http)));
}

}  // namespace otento::api
