// The route table. A handler's signature gives its route's fields (input.hpp) and response
// (output.hpp), from which the parsing, the OpenAPI document and the clients' types follow.
#pragma once

#include <wallet/api/context.hpp>
#include <wallet/api/errors.hpp>
#include <wallet/api/input.hpp>
#include <wallet/api/output.hpp>
#include <wallet/approvals/admin_context.hpp>
#include <wallet/users/sessions.hpp>

namespace otento::api {

/// The result of a handler that sends a response of one of these types itself, now or later.
template <typename... Types>
struct Sent {
    template <typename T>
    static constexpr bool ALLOWS = (std::is_same_v<T, Types> || ...);

    Sent() = default;
    template <typename... Fewer>
        requires(ALLOWS<Fewer> && ...)
    Sent(Sent<Fewer...>) {}
};

/// Sends the response to one request. It may outlive the request's handler.
struct Responder {
    net::HttpRespond respond{};
    Viewer viewer{};

    template <typename T>
    Sent<T> operator()(const T& value) const {
        respond(Output(viewer).respond(value));
        return {};
    }
    void reject(const Error& error) const { respond(error_response(error, viewer.language)); }
};

/// A request as a handler receives it: authenticated and authorized.
struct Request {
    const net::HttpRequest& http;
    Context& context;
    /// In the handler of a GET, it rejects every write.
    sql::Database& database;
    /// The caller's session. Empty if the caller is not logged in.
    const std::optional<users::Session>& session;
    Responder send{};

    /// Returns the logged-in user. Must not be called for an anonymous route.
    [[nodiscard]] const users::User& caller() const { return session->user; }
    /// Returns the value of a request header, or an empty string if it was not sent. `name` must be
    /// in lowercase and without the prefix "otento-".
    [[nodiscard]] std::string header(std::string_view name) const;
    [[nodiscard]] std::string idempotency_key() const { return header("idempotency-key"); }
    [[nodiscard]] Language language() const { return send.viewer.language; }
    /// Returns the context for an administrator operation by the caller.
    [[nodiscard]] approvals::AdminContext admin_context() const;

    /// Sends the result of `read(database)` once it is no longer pending, or after `timeout_ms`.
    /// `read` runs on another thread, so it must not refer to the request.
    template <typename T, typename Read>
    [[nodiscard]] Sent<T> await(Read read, uint64_t timeout_ms = PAYMENT_WAIT_MS) const {
        await_response(timeout_ms,
                       [read = std::move(read), viewer = send.viewer](
                           sql::Database& current) mutable -> Outcome<net::HttpResponse> {
                           TRY(const T value, read(current));
                           return Output(viewer).respond(value);
                       });
        return {};
    }

  private:
    void await_response(uint64_t timeout_ms,
                        std::function<Outcome<net::HttpResponse>(sql::Database&)> read) const;
};

/// The minimum role that may use a route. `anonymous` routes need no login.
enum class Access { anonymous, user, auditor, admin };
/// Whether a route uses the header Idempotency-Key.
enum class Key { unused, optional, required };

struct RouteOptions {
    std::string_view details{};  ///< What a client needs to know beyond the summary and the types.
    Key key = Key::unused;
    /// The scope that lets an API token use a route. Administrators' routes need the scope `admin`
    /// instead, and the scope `read` allows every other GET.
    std::string_view scope{};
    /// True if the route grants access, so that an API token could use it to exceed its scopes.
    bool rejects_api_tokens = false;
    /// True if the handler waits for a node or a job, so that it must not run on an HTTP thread.
    bool reads_ledger = false;
    /// True if the handler uses the payment intake, whose overload rejects the request at once.
    bool uses_intake = false;
    /// True if pages send the request without a user's action.
    bool is_background = false;
    bool accepts_form = false;  ///< True if the body is a URL-encoded form, as chat services send.
    bool may_be_empty = false;  ///< True if a successful response can also be empty text.
    /// The content type, if the handler returns a net::HttpResponse.
    std::string_view content_type = "application/json";
    /// A deprecated path that behaves exactly like this one, and the name of its operation.
    std::pair<std::string_view, std::string_view> alias{};
};

/// One operation of the HTTP API.
struct Route : RouteOptions {
    std::string_view method{};
    std::string_view path{};
    Access access = Access::admin;
    std::string_view name{};  ///< The operationId, which also names the field in GraphQL.
    std::string_view summary{};
    std::string_view alias_of{};  ///< For a deprecated alias, the path that replaces it.
    std::vector<Field> fields{};
    /// Parses the values and calls the handler, which has responded or will unless it fails.
    std::function<Outcome<void>(Request& request, InputState& input)> run{};
    /// Returns the schema of each type that a successful response can have.
    std::vector<std::string> (*schemas)(Output& out) = nullptr;

    /// Returns the scope that an API token needs. Empty if API tokens may not use the route.
    [[nodiscard]] std::string_view required_scope() const;
};

/// How the result of a handler is sent and documented.
template <typename T>
struct ResponseType {
    static void send(const Responder& to, const T& value) { to(value); }
    static std::vector<std::string> schemas(Output& out) { return {out.schema<T>()}; }
};
template <typename... Types>
struct ResponseType<Sent<Types...>> {
    static void send(const Responder&, Sent<Types...>) {}
    static std::vector<std::string> schemas([[maybe_unused]] Output& out) {
        return {out.schema<Types>()...};
    }
};
template <>
struct ResponseType<net::HttpResponse> : ResponseType<Sent<>> {
    static void send(const Responder& to, net::HttpResponse file) { to.respond(std::move(file)); }
};

// A request's type may derive from Input through other types, so the number of braces is unknown.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-braces"
template <typename In>
In read_input(InputState& state) {
    return In{Input{&state}};
}
#pragma GCC diagnostic pop

/// Collects the routes of a module.
struct Routes {
    std::vector<Route> all{};

    template <typename Handler>
    void get(std::string_view path, Access access, std::string_view name, Handler handler,
             std::string_view summary, const RouteOptions& options = {}) {
        add({options, "GET", path, access, name, summary}, handler);
    }
    template <typename Handler>
    void post(std::string_view path, Access access, std::string_view name, Handler handler,
              std::string_view summary, const RouteOptions& options = {}) {
        add({options, "POST", path, access, name, summary}, handler);
    }

  private:
    /// `In` is one type or, for a route without fields, none.
    template <typename Out, typename... In>
    void add(Route route, Outcome<Out> (*handler)(Request&, const In&...)) {
        [[maybe_unused]] InputState description{.fields = &route.fields};
        (static_cast<void>(read_input<In>(description)), ...);
        route.schemas = ResponseType<Out>::schemas;
        route.run = [handler](Request& request, InputState& state) {
            return run(handler, request, state, read_input<In>(state)...);
        };
        all.push_back(std::move(route));
    }
    template <typename Out, typename... In>
    static Outcome<void> run(Outcome<Out> (*handler)(Request&, const In&...), Request& request,
                             const InputState& state, const In&... input) {
        TRY(Out out, state.error ? Outcome<Out>(Err(*state.error)) : handler(request, input...));
        ResponseType<Out>::send(request.send, std::move(out));
        return {};
    }
};

/// Returns the routes of all features: the standard ones, followed by their deprecated aliases.
[[nodiscard]] std::span<const Route> routes();

/// Returns the language in which a client wants errors and exports. The default is English.
[[nodiscard]] Language requested_language(const net::HttpRequest& http);

}  // namespace otento::api
