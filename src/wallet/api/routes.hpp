// The route table of the wallet API, and the helpers that its handlers share.
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <wallet/api/context.hpp>
#include <wallet/api/errors.hpp>
#include <wallet/payments/admin_context.hpp>
#include <wallet/messages/language.hpp>
#include <wallet/payments/sessions.hpp>

#include <map>
#include <span>
#include <string>
#include <string_view>

namespace otento::api {

/// The minimum role that may use a route. `anonymous` routes need no login.
enum class Access { anonymous, user, auditor, admin };

/// One input of a route: a query parameter of a GET, or a member of the JSON body of a POST.
struct Field {
    std::string_view name;
    std::string_view description;
    bool required = true;
    /// True if this request field is an array of strings. A route has at most one such field.
    bool is_list = false;
};

/// A request as a handler receives it: authenticated, authorized and with its fields parsed.
struct Request {
    const net::HttpRequest& http;
    Context& context;
    sql::Database& database;
    /// The caller's session. Empty if the caller is not logged in.
    const std::optional<payments::Session>& session;
    std::map<std::string, std::string, std::less<>>
        values{};  ///< The query parameters or body fields that the client sent, by name.
    /// The strings that the client sent in the request's array field. A route has at most one such
    /// field.
    std::vector<std::string> list{};
    /// The callback that sends the HTTP response, for a handler that responds after it has
    /// returned.
    net::HttpRespond respond{};

    /// Returns the logged-in user. Must not be called for an anonymous route.
    [[nodiscard]] const payments::User& caller() const { return session->user; }
    /// Returns the value of a query parameter or body field of the request, or an empty string if
    /// the client did not send it.
    [[nodiscard]] std::string value(std::string_view name) const;
    /// Returns the value of a boolean field, or nothing if the client did not send it. Fails for
    /// any value but true and false.
    [[nodiscard]] Outcome<std::optional<bool>> boolean(std::string_view name) const;
    /// Returns the value of a field that must be a whole number from 1 to `max`, or nothing if the
    /// client did not send it.
    [[nodiscard]] Outcome<std::optional<uint64_t>> count(std::string_view name,
                                                                   uint64_t max) const;
    /// Returns the value of a request header, or an empty string if it was not sent. `name` must be
    /// in lowercase and without the prefix "otento-".
    [[nodiscard]] std::string header(std::string_view name) const;
    [[nodiscard]] Language language() const;
    /// Returns one of the wallet's English messages in the language of the request.
    [[nodiscard]] std::string translate(const std::string& message) const;
    /// Returns the context for an administrator operation by the caller.
    [[nodiscard]] payments::AdminContext admin_context() const;
};

/// The result of an API handler: an error, an HTTP response, or no value if the handler will send
/// the response later through `Request::respond`.
using HandlerResult = Outcome<std::optional<net::HttpResponse>>;

/// One operation of the HTTP API. The table of these routes is used both to dispatch requests and
/// to generate the OpenAPI document.
struct Route {
    std::string_view method;
    std::string_view path;
    Access access;
    std::string_view description;  ///< The route's one-line summary in the OpenAPI document.
    std::vector<Field> fields{};
    std::string_view response_description;  ///< Describes a successful response.
    HandlerResult (*handler)(Request& request);
    /// The HTTP Content-Type of a successful response.
    std::string_view content_type = "application/json";
    /// True if the route takes a URL-encoded form as its request body, as chat services send. Such
    /// a route ignores unknown fields.
    bool accepts_form = false;
    /// If this route is a deprecated alias, the path of the route that replaces it. Otherwise
    /// empty.
    std::string_view alias_of{};
    /// False if the route grants access, so that an API token could use it to exceed its scopes.
    bool accepts_api_tokens = true;
    /// The scope that lets an API token use a route outside /api/admin/. Empty means none. The
    /// scope `read` also allows every such GET route.
    std::string_view scope{};
    /// True if the handler waits for a node, so that it must not run on an HTTP thread.
    bool reads_ledger = false;
};
/// Returns all routes of the API: the standard ones, followed by their deprecated aliases.
[[nodiscard]] std::span<const Route> routes();

// Each of these functions appends the routes of one *_handlers.cpp file to the route table.
void add_user_routes(std::vector<Route>& out);
void add_user_admin_routes(std::vector<Route>& out);
void add_payment_routes(std::vector<Route>& out);
void add_history_routes(std::vector<Route>& out);
void add_proof_routes(std::vector<Route>& out);
void add_audit_routes(std::vector<Route>& out);
void add_balance_audit_routes(std::vector<Route>& out);
void add_admin_routes(std::vector<Route>& out);
void add_approval_routes(std::vector<Route>& out);
void add_csv_routes(std::vector<Route>& out);
void add_token_routes(std::vector<Route>& out);
void add_status_routes(std::vector<Route>& out);
void add_chat_routes(std::vector<Route>& out);
void add_company_routes(std::vector<Route>& out);

/// The query parameter that every GET route accepts, and the header after its prefix "Otento-".
inline constexpr std::string_view LANGUAGE_PARAMETER = "language";
/// Returns the language in which a client wants errors and exports. The default is English.
[[nodiscard]] Language requested_language(const net::HttpRequest& http);

/// The description of a field that holds an amount of coins.
inline constexpr std::string_view AMOUNT_FIELD =
    "The amount as a decimal string, such as \"12.50\" or \"1,234.50\"";
/// The OpenAPI description of a response that contains a payment.
inline constexpr std::string_view PAYMENT_RESPONSE =
    "The payment, whose state is sending, done or failed. The request needs an Idempotency-Key "
    "header; repeating it with the same key returns the same payment.";

/// The descriptions of the cursor field and of the response of a route that lists users.
inline constexpr std::string_view USER_CURSOR_FIELD = "The value of 'next' from the previous page";
inline constexpr std::string_view USER_PAGE_RESPONSE =
    "One page of matching users. If more follow, the last user has the field 'next', and the "
    "Otento-Next and Link headers lead to the next page.";

/// Returns a 200 response with this JSON body, marked as not cacheable.
[[nodiscard]] net::HttpResponse json(std::string body);
/// Writes a user as a JSON object.
void write_user(jsonrpc::Writer& out, const payments::User& user);
/// Writes a user as colleagues see them, which is without an unverified email address and, unless
/// the operator allows it, without the ledger address.
void write_colleague(jsonrpc::Writer& out, const Context& context, const payments::User& user);
/// Responds with the page of users that the fields `find`, `limit` and `after` select. Only the
/// list for administrators has disabled users and unverified addresses.
[[nodiscard]] HandlerResult respond_with_users(Request& request, bool for_admin);
/// Responds to an administrator operation. Reports a proposal with status 202, or waits up to five
/// seconds for the operation's payments to finish.
[[nodiscard]] HandlerResult respond_to_submission(Request& request,
                                                  const payments::Submission& submission);

}  // namespace otento::api
