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

enum class Access { anybody, user, auditor, admin };

/// What a call takes: in the JSON object of its body, or in the query of a GET.
struct Field {
    std::string_view name;
    std::string_view about;
    bool needed = true;
    bool is_list = false;
};

/// One request, after everything that is the same for all of them.
struct Call {
    const net::HttpRequest& request;
    Desk& desk;
    sql::Database& database;
    const std::optional<payments::Session>& session;
    std::map<std::string, std::string, std::less<>> values{};  ///< Of the fields that came.
    std::vector<std::string> list{};                           ///< Of the field that is one.
    net::HttpRespond respond{};

    [[nodiscard]] const payments::Person& who() const { return session->person; }
    [[nodiscard]] std::string value(std::string_view name) const;
    [[nodiscard]] std::string header(std::string_view name) const;
};

/// An answer, or nothing: then the call answers by `respond` later.
using Given = payments::Outcome<std::optional<net::HttpResponse>>;

struct Route {
    std::string_view method;
    std::string_view path;
    Access access;
    std::string_view about;
    std::vector<Field> fields;
    /// A sentence about the answer.
    std::string_view gives;
    Given (*run)(Call& call);
    std::string_view content_type = "application/json";
    bool takes_form = false;  ///< As chat services send it; what has no field is passed over.
};
[[nodiscard]] std::span<const Route> routes();

[[nodiscard]] net::HttpResponse json(std::string body);
[[nodiscard]] net::HttpResponse refused(const payments::Refusal& refusal);

/// Of a browser, of a program that brings a token, or of somebody whom their provider sends.
[[nodiscard]] payments::Outcome<std::optional<payments::Session>> session_of(
    Desk& desk, sql::Database& database, const net::HttpRequest& request);
[[nodiscard]] payments::Outcome<void> check_access(const Route& route, const Call& call);
/// Tells auditors what was refused.
void note(Desk& desk, sql::Database& database, std::string_view what,
          const std::string& person = {});
/// The account of somebody whom the provider knows; made when they first come.
[[nodiscard]] payments::Outcome<payments::Person> person_of(Desk& desk, sql::Database& database,
                                                            const identity::Identity& who);

/// Gives a browser its session.
void set_session(net::HttpResponse& response, std::string_view token, bool encrypted);
/// /login and /callback, where people come and go between here and their provider. Empty: neither.
[[nodiscard]] std::optional<net::HttpResponse> answer_log_in(Desk& desk,
                                                             const net::HttpRequest& request);
/// "%E5%B1%B1+x" as it was meant (WHATWG URL, 5.1).
[[nodiscard]] std::string unescaped(std::string_view text);
/// Of the query behind a path; empty if it is not there.
[[nodiscard]] std::string query_value(std::string_view target, std::string_view name);
[[nodiscard]] std::string cookie_value(std::string_view cookies, std::string_view name);

// By file.
void add_people_calls(std::vector<Route>& out);
void add_payment_calls(std::vector<Route>& out);
void add_book_calls(std::vector<Route>& out);
void add_admin_calls(std::vector<Route>& out);
void add_table_calls(std::vector<Route>& out);
void add_token_calls(std::vector<Route>& out);
void add_chat_calls(std::vector<Route>& out);
void add_status_calls(std::vector<Route>& out);

void write_person(jsonrpc::Writer& out, const payments::Person& person);
/// Writes a wish down, and answers when its end is known or seconds have passed.
[[nodiscard]] Given order_wish(Call& call, const payments::Wish& wish);
/// The same of several: the answer is the last one, or one that has failed.
[[nodiscard]] Given order_all(Call& call, const std::vector<payments::Wish>& wishes);
/// Who did what, for auditors.
[[nodiscard]] payments::Outcome<void> note_deed(const Call& call, const std::string& deed);
/// @param kind  Of whatever moves coins or rights.
[[nodiscard]] Given order(Call& call, payments::Kind kind, std::vector<std::string> people);

}  // namespace otento::api
