#include <wallet/api/dispatch.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/page.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/features.hpp>
#include <wallet/api/login.hpp>
#include <wallet/api/openapi.hpp>
#include <wallet/coin/artifact.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {

/// Returns the files of web/wallet, which the build bundles into the program.
[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;

namespace {


/// The size limit for request bodies, except those of administrators, which can contain files.
constexpr size_t USER_BODY_BYTES_MAX = size_t{64} << 10;

/// The routes whose handlers wait for a node.
constexpr std::string_view LEDGER_READ_PATHS[] = {"/api/me",
                                                  "/api/status",
                                                  "/api/audit",
                                                  "/api/proofs",
                                                  "/api/proofs/transaction",
                                                  "/api/proofs/balance"};

std::string_view path_in(std::string_view target) {
    return target.substr(0, target.find('?'));
}

const Field* field_of(const Route& route, std::string_view name) {
    const auto found = std::ranges::find(route.fields, name, &Field::name);
    return found == route.fields.end() ? nullptr : &*found;
}

Error unknown_field(std::string_view name) {
    return {INVALID_REQUEST,
            msg::unknown_field({.name = name})};
}

Outcome<void> read_query(const Route& route, Request& request) {
    std::string_view rest = request.http.target;
    rest.remove_prefix(std::min(rest.size(), path_in(rest).size() + 1));
    while (!rest.empty()) {
        const std::string_view pair = rest.substr(0, rest.find('&'));
        rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
        const size_t equals = std::min(pair.find('='), pair.size());
        const std::string name = url_decode(pair.substr(0, equals));
        if (field_of(route, name) == nullptr && name != LANGUAGE_PARAMETER) {
            return Err(unknown_field(name));
        }
        request.values[name] = url_decode(pair.substr(std::min(pair.size(), equals + 1)));
    }
    return {};
}

void read_form(const Route& route, Request& request) {
    const std::string pairs = "?" + request.http.body;
    for (const Field& field : route.fields) {
        if (std::string value = query_value(pairs, field.name); !value.empty()) {
            request.values[std::string(field.name)] = std::move(value);
        }
    }
}

Outcome<void> read_body(const Route& route, Request& request) {
    if (route.accepts_form) {
        read_form(route, request);
        return {};
    }
    const auto document =
        jsonrpc::parse(request.http.body.empty() ? "{}" : std::string(request.http.body));
    if (!request.http.content_type.starts_with("application/json") || !document ||
        !document->root().is_object()) {
        return fail(INVALID_REQUEST, msg::body_not_object());
    }
    const jsonrpc::Value root = document->root();
    for (auto member = root.begin(); member != root.end(); ++member) {
        const Field* field = field_of(route, member.key());
        if (field == nullptr) {
            return Err(unknown_field(member.key()));
        }
        // A null list is an error, because an absent list can mean all users.
        if ((*member).is_null() && !field->is_list) {
            continue;
        }
        if (field->is_list != (*member).is_array() || (*member).is_object()) {
            return fail(INVALID_REQUEST, fmt::format("the field '{}' must be {}", field->name,
                                         field->is_list ? "an array" : "a string"));
        }
        for (const jsonrpc::Value element : *member) {
            if (!element.is_string()) {
                return fail(INVALID_REQUEST, msg::field_not_strings({.name = field->name}));
            }
            request.list.emplace_back(element.text());
        }
        request.values[std::string(member.key())] = (*member).text();
    }
    return {};
}

/// Checks that the required fields are present, and that all text can be stored.
Outcome<void> check_fields(const Route& route, const Request& request) {
    const auto is_text = [](const std::string& text) {
        return payments::valid_prefix(text, text.size()).size() == text.size();
    };
    for (const Field& field : route.fields) {
        const auto value = request.values.find(field.name);
        if (value == request.values.end()) {
            if (field.required) {
                return fail(INVALID_REQUEST, msg::field_missing({.name = field.name}));
            }
        } else if (field.is_list ? !std::ranges::all_of(request.list, is_text)
                                 : !is_text(value->second)) {
            return fail(INVALID_REQUEST, msg::field_not_utf8({.name = field.name}));
        }
    }
    return {};
}

/// Authenticates and authorizes a request, parses its fields and calls the route's handler.
HandlerResult run_route(const Route& route, const net::HttpRequest& http, Context& context,
                        const net::HttpRespond& respond) {
    if (route.access != Access::admin && http.body.size() > USER_BODY_BYTES_MAX) {
        return fail(REQUEST_TOO_LARGE, msg::body_too_large({.max = USER_BODY_BYTES_MAX}));
    }
    TRY(const auto lease, context.database_pool.acquire());
    TRY(const auto session, authenticate(context, *lease, http));
    Request request{.http = http,
                    .context = context,
                    .database = *lease,
                    .session = session,
                    .respond = respond};
    TRY_VOID(authorize(route, request));
    TRY_VOID(route.method == "GET" ? read_query(route, request) : read_body(route, request));
    TRY_VOID(check_fields(route, request));
    if (session && route.path != "/api/live") {  // Pages that nobody looks at keep their streams.
        context.last_request_ms = payments::now_ms();
    }
    return route.handler(request);
}

void serve_route(const Route& route, const net::HttpRequest& http, Context& context,
                 const net::HttpRespond& respond) {
    auto result = run_route(route, http, context, respond);
    if (!result) {
        respond(error_response(result.error()));
    } else if (*result) {
        respond(**std::move(result));
    }
}

/// Serves a route. A request that may wait for the ledger or the identity provider moves to another
/// thread, because the few HTTP threads must stay free for all other requests.
void start_route(const Route& route, const net::HttpRequest& http, Context& context,
                 const net::HttpRespond& respond) {
    TaskPool* const pool =
        route.reads_ledger || std::ranges::count(LEDGER_READ_PATHS, route.path) != 0
            ? &context.access.ledger_reads
        : has_provider_token(context, http) ? &context.access.provider_requests
                                            : nullptr;
    if (pool == nullptr) {
        serve_route(route, http, context, respond);
    } else if (!pool->try_post([&route, http, &context, respond] {
                   serve_route(route, http, context, respond);
               })) {
        respond(error_response(
            {RATE_LIMITED, msg::too_many_waiting()}));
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
    respond(error_response(
        std::ranges::any_of(all, has_path)
            ? Error(METHOD_NOT_ALLOWED,
                    msg::method_not_allowed({.path = path}))
            : Error(ROUTE_NOT_FOUND,
                    msg::route_not_found({.path = path}))));
}

}  // namespace otento::api
