#include <wallet/directory/handlers.hpp>

#include <wallet/api/balances.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/directory/scim_token.hpp>
#include <wallet/money/amount.hpp>

namespace otento::directory {
namespace {

using api::Access;
using api::HandlerResult;
using api::Request;

constexpr uint64_t DEPARTMENT_PAGE_DEFAULT = 20;
constexpr uint64_t DEPARTMENT_PAGE_MAX = 100;
constexpr std::string_view PROFILE_RESPONSE =
    "The user, with their language (empty for the company's default) and whether SCIM manages "
    "their department (field 'managed').";

/// Removes the closing brace of the object that was just written, so that more members can follow.
void reopen_object(jsonrpc::Writer& out) {
    out.rollback({.size = out.size() - 1, .comma = true});
}

HandlerResult respond_with_profile(Request& request, const payments::User& user) {
    TRY(const bool managed, is_managed(request.database, user.id));
    jsonrpc::Writer out;
    if (user.id == request.caller().id) {
        api::write_user(out, user);
    } else {
        api::write_colleague(out, request.context, user);
    }
    reopen_object(out);
    out.key("language").string(user.language ? to_string(*user.language) : "");
    out.key("managed").boolean(managed);
    return api::json(out.end_object().take());
}

HandlerResult get_profile(Request& request) {
    const std::string id = request.value("person");
    TRY(const auto user, find_profile(request.database, id.empty() ? request.caller().id : id));
    return respond_with_profile(request, user);
}

HandlerResult post_profile(Request& request) {
    const auto field = [&](std::string_view name) {
        return request.values.contains(name) ? std::optional(request.value(name)) : std::nullopt;
    };
    TRY(const auto user, change_profile(request.database, request.caller().id,
                                        {.reading = field("reading"),
                                         .department = field("department"),
                                         .picture = field("picture"),
                                         .language = field("language")}));
    return respond_with_profile(request, user);
}

HandlerResult get_user_for_admin(Request& request) {
    TRY(const auto user, payments::find_user(request.database, request.value("person")));
    if (!user || user->id == payments::TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_not_found());
    }
    TRY(const bool managed, is_managed(request.database, user->id));
    TRY(const api::Balances balances,
        api::read_balances(request.context, request.database, user->address));
    const unsigned decimals = request.context.coin.decimals;
    jsonrpc::Writer out;
    api::write_user(out, *user);
    reopen_object(out);
    out.key("balance").string(money::format_amount(balances.balance, decimals));
    out.key("toGiveAway").string(money::format_amount(balances.allowance, decimals));
    out.key("managed").boolean(managed);
    return api::json(out.end_object().take());
}

HandlerResult get_departments(Request& request) {
    TRY(const auto requested, request.count("limit", DEPARTMENT_PAGE_MAX));
    const size_t limit = requested.value_or(DEPARTMENT_PAGE_DEFAULT);
    TRY(const auto departments, list_departments(request.database, {.text = request.value("find"),
                                                                    .after = request.value("after"),
                                                                    .limit = limit + 1}));
    jsonrpc::Writer out;
    out.begin_object().key("items").begin_array();
    for (size_t i = 0; i < departments.size() && i < limit; ++i) {
        out.begin_object().key("name").string(departments[i].name);
        out.key("users").number(departments[i].users).end_object();
    }
    out.end_array().key("next");
    out.string(departments.size() > limit ? departments[limit - 1].name : "");
    return api::json(out.end_object().take());
}

HandlerResult get_scim_status(Request& request) {
    TRY(const ScimStatus status, read_scim_status(request.database));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("enabled").boolean(status.creator.has_value());
    out.key("path").string(SCIM_PATH);
    out.key("createdMs").number(status.created_ms);
    if (status.creator) {
        api::write_user(out.key("createdBy"), *status.creator);
    } else {
        out.key("createdBy").null();
    }
    out.key("lastRequestMs").number(status.last_request_ms);
    out.key("users").number(status.users);
    out.key("groups").number(status.groups);
    return api::json(out.end_object().take());
}

HandlerResult post_scim_token(Request& request) {
    TRY(const std::string token, create_scim_token(request.database, request.caller()));
    jsonrpc::Writer out;
    return api::json(out.begin_object().key("token").string(token).end_object().take());
}

HandlerResult post_scim_disable(Request& request) {
    TRY_VOID(delete_scim_token(request.database, request.caller()));
    return api::json("{}");
}

}  // namespace

std::vector<api::Route> profile_routes() {
    return {
        {.method = "GET",
         .path = "/api/profile",
         .access = Access::user,
         .description = "Get a user's profile",
         .fields = {{"person", "The user's ID (default: yours)", false}},
         .response_description = PROFILE_RESPONSE,
         .handler = get_profile},
        {.method = "POST",
         .path = "/api/profile",
         .access = Access::user,
         .description = "Change your profile; absent fields keep their values",
         .fields = {{"reading", "The pronunciation of your name, such as its kana", false},
                    {"department", "Your department, unless SCIM or an allowance depends on it",
                     false},
                    {"picture",
                     "A PNG, JPEG or WebP file of up to 45,000 bytes in base64, or empty", false},
                    {"language", "en, ja, or empty for the company's default", false}},
         .response_description = PROFILE_RESPONSE,
         .handler = post_profile},
        {.method = "GET",
         .path = "/api/departments",
         .access = Access::user,
         .description = "List the departments",
         .fields = {{"find", "Text that the name must contain", false},
                    {"limit", "The size of the page, up to 100 (default: 20)", false},
                    {"after", api::USER_CURSOR_FIELD, false}},
         .response_description = "One page of names, each with its number of enabled users.",
         .handler = get_departments},
        {.method = "GET",
         .path = "/api/admin/user",
         .access = Access::admin,
         .description = "Get a user, who may be disabled or merged, with their balance",
         .fields = {{"person", "The user's ID"}},
         .response_description = "The user with the fields 'balance', 'toGiveAway' and 'managed'.",
         .handler = get_user_for_admin,
         .reads_ledger = true},
    };
}

std::vector<api::Route> scim_admin_routes() {
    return {
        {.method = "GET",
         .path = "/api/admin/scim",
         .access = Access::admin,
         .description = "Get the state of SCIM provisioning",
         .response_description = "Whether a token exists, who created it, when it was last used, "
                                 "and the numbers of provisioned users and groups.",
         .handler = get_scim_status},
        {.method = "POST",
         .path = "/api/admin/scim/token",
         .access = Access::admin,
         .description = "Create the bearer token for /scim/v2, which replaces the old one",
         .response_description = "The token. It cannot be retrieved later.",
         .handler = post_scim_token,
         .accepts_api_tokens = false},
        {.method = "POST",
         .path = "/api/admin/scim/disable",
         .access = Access::admin,
         .description = "Revoke the SCIM token; provisioned users keep their accounts",
         .response_description = "An empty object.",
         .handler = post_scim_disable},
    };
}

}  // namespace otento::directory
