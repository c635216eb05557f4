// The calls of the wallet's API.
#pragma once

#include <common/jsonrpc/writer.hpp>
#include <wallet/api/context.hpp>
#include <wallet/payments/sessions.hpp>

#include <map>
#include <span>
#include <string>
#include <string_view>

namespace otento::api {

enum class Access { anonymous, user, auditor, admin };

/// What a call takes: in the JSON object of its body, or in the query of a GET.
struct Field {
    std::string_view name;
    std::string_view description;
    bool required = true;
    bool is_list = false;
};

/// One request, after everything that is the same for all of them.
struct Request {
    const net::HttpRequest& http;
    Context& context;
    sql::Database& database;
    const std::optional<payments::Session>& session;
    std::map<std::string, std::string, std::less<>> values{};  ///< Of the fields that came.
    std::vector<std::string> list{};                           ///< Of the field that is one.
    net::HttpRespond respond{};

    [[nodiscard]] const payments::User& caller() const { return session->user; }
    [[nodiscard]] std::string value(std::string_view name) const;
    [[nodiscard]] std::string header(std::string_view name) const;
};

/// An answer, or nothing: then the call answers by `respond` later.
using HandlerResult = payments::Outcome<std::optional<net::HttpResponse>>;

struct Route {
    std::string_view method;
    std::string_view path;
    Access access;
    std::string_view description;
    std::vector<Field> fields;
    /// A sentence about the answer.
    std::string_view response_description;
    HandlerResult (*handler)(Request& request);
    std::string_view content_type = "application/json";
    bool accepts_form = false;  ///< As chat services send it; what has no field is passed over.
};
[[nodiscard]] std::span<const Route> routes();

[[nodiscard]] net::HttpResponse json(std::string body);
[[nodiscard]] net::HttpResponse error_response(const payments::Error& refusal);

/// Of a browser, of a program that brings a token, or of somebody whom their provider sends.
[[nodiscard]] payments::Outcome<std::optional<payments::Session>> authenticate(
    Context& context, sql::Database& database, const net::HttpRequest& http);
[[nodiscard]] payments::Outcome<void> authorize(const Route& route, const Request& request);
/// Tells auditors what was refused.
void report_rejection(Context& context, sql::Database& database, std::string_view what,
                      const std::string& user = {});
/// The account of somebody whom the provider knows; made when they first come.
[[nodiscard]] payments::Outcome<payments::User> user_for_identity(Context& context,
                                                                  sql::Database& database,
                                                                  const identity::Identity& caller);

/// Gives a browser its session.
void set_session_cookie(net::HttpResponse& response, std::string_view token, bool encrypted);
/// /login and /callback, where people come and go between here and their provider. Empty: neither.
[[nodiscard]] std::optional<net::HttpResponse> handle_login_route(Context& context,
                                                                  const net::HttpRequest& http);
/// "%E5%B1%B1+x" as it was meant (WHATWG URL, 5.1).
[[nodiscard]] std::string url_decode(std::string_view text);
/// Of the query behind a path; empty if it is not there.
[[nodiscard]] std::string query_value(std::string_view target, std::string_view name);
[[nodiscard]] std::string cookie_value(std::string_view cookies, std::string_view name);

// By file.
void add_user_routes(std::vector<Route>& out);
void add_payment_routes(std::vector<Route>& out);
void add_history_routes(std::vector<Route>& out);
void add_admin_routes(std::vector<Route>& out);
void add_csv_routes(std::vector<Route>& out);
void add_token_routes(std::vector<Route>& out);
void add_chat_routes(std::vector<Route>& out);
void add_status_routes(std::vector<Route>& out);

void write_user(jsonrpc::Writer& out, const payments::User& user);
/// Writes a wish down, and answers when its end is known or seconds have passed.
[[nodiscard]] HandlerResult order_wish(Request& request, const payments::PaymentRequest& wish);
/// The same of several: the answer is the last one, or one that has failed.
[[nodiscard]] HandlerResult order_all(Request& request,
                                      const std::vector<payments::PaymentRequest>& wishes);
/// Who did what, for auditors.
[[nodiscard]] payments::Outcome<void> note_deed(const Request& request, const std::string& deed);
/// @param kind  Of whatever moves coins or rights.
[[nodiscard]] HandlerResult order(Request& request, payments::Kind kind,
                                  std::vector<std::string> users);

}  // namespace otento::api
