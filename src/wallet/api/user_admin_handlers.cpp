// Handlers with which administrators list, change and merge users.
#include <wallet/api/routes.hpp>

#include <wallet/payments/user_changes.hpp>
#include <wallet/payments/user_emails.hpp>

namespace otento::api {
namespace {

constexpr int64_t DUPLICATE_GROUPS_MAX = 200;

net::HttpResponse user_change_proposed(const std::string& id) {
    jsonrpc::Writer out;
    out.begin_object().key("state").string("proposed").key("id").string(id);
    net::HttpResponse response = json(out.end_object().take());
    response.status = 202;
    return response;
}

HandlerResult get_user_list(Request& request) {
    return respond_with_users(request, true);
}

Outcome<payments::UserChangeResult> apply_user_fields(
    const Request& request, const payments::UserUpdate& change) {
    const std::string id = request.value("person");
    if (request.values.contains("department")) {
        TRY(payments::User user, payments::change_department(request.database, request.caller(), id,
                                                             request.value("department")));
        if (!change.role && !change.active) {
            return payments::UserChangeResult{.user = std::move(user)};
        }
    }
    return payments::request_user_update(request.database, request.caller(), id, change);
}

HandlerResult post_user_update(Request& request) {
    payments::UserUpdate change;
    if (const std::string role = request.value("role"); !role.empty()) {
        change.role = payments::role_from(role);
        if (!change.role) {
            return fail(INVALID_REQUEST, "the role must be user, auditor or admin");
        }
    }
    TRY(change.active, request.boolean("active"));
    TRY(const auto result,
        sql::transact(request.database, [&] { return apply_user_fields(request, change); }));
    request.context.wake_jobs();
    if (!result.proposal_id.empty()) {
        return user_change_proposed(result.proposal_id);
    }
    jsonrpc::Writer out;
    write_user(out, result.user);
    return json(out.take());
}

HandlerResult get_duplicates(Request& request) {
    TRY(const auto groups, payments::list_duplicates(request.database, request.value("after"),
                                                     DUPLICATE_GROUPS_MAX + 1));
    jsonrpc::Writer out;
    out.begin_array();
    for (size_t i = 0; i < groups.size() && i < size_t{DUPLICATE_GROUPS_MAX}; ++i) {
        out.begin_object().key("email").string(groups[i].email).key("users").begin_array();
        for (const payments::User& user : groups[i].users) {
            write_user(out, user);
        }
        out.end_array();
        if (i + 1 == size_t{DUPLICATE_GROUPS_MAX} && i + 1 < groups.size()) {
            out.key("next").string(groups[i].email);
        }
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult post_merge(Request& request) {
    TRY(const auto result, payments::request_merge(request.database, request.caller(),
                                                   {.duplicate_id = request.value("duplicate"),
                                                    .kept_id = request.value("into")}));
    if (!result.proposal_id.empty()) {
        return user_change_proposed(result.proposal_id);
    }
    request.context.wake_jobs();
    return json(R"({"state":"merged"})");
}

HandlerResult get_user_proposals(Request& request) {
    TRY(const auto proposals, payments::list_user_proposals(request.database));
    jsonrpc::Writer out;
    out.begin_array();
    for (const payments::UserProposal& proposal : proposals) {
        out.begin_object();
        out.key("id").string(proposal.id);
        out.key("kind").string(proposal.kept            ? "merge"
                               : proposal.email.empty() ? "admin"
                                                        : "address");
        out.key("email").string(proposal.email);
        write_user(out.key("proposer"), proposal.proposer);
        write_user(out.key("user"), proposal.user);
        if (proposal.kept) {
            write_user(out.key("into"), *proposal.kept);
        } else {
            out.key("into").null();
        }
        out.key("atMs").number(proposal.created_ms);
        out.end_object();
    }
    return json(out.end_array().take());
}

HandlerResult post_user_approval(Request& request) {
    TRY(const std::string proposal_id,
        payments::approve_user_proposal(request.database, request.caller(), request.value("id")));
    request.context.wake_jobs();
    return proposal_id.empty() ? json("{}") : user_change_proposed(proposal_id);
}

HandlerResult post_user_withdrawal(Request& request) {
    TRY_VOID(
        payments::withdraw_user_proposal(request.database, request.caller(), request.value("id")));
    return json("{}");
}

void add_user_proposal_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/user-changes",
         .access = Access::admin,
         .description = "List the merges, administrators and addresses that wait for approval",
         .response_description = "The proposals, oldest first.",
         .handler = get_user_proposals});
    out.push_back({.method = "POST",
                   .path = "/api/admin/user-changes/approve",
                   .access = Access::admin,
                   .description = "Approve another administrator's change to a user",
                   .fields = {{"id", "The proposal's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_user_approval,
                   .accepts_api_tokens = false});
    out.push_back({.method = "POST",
                   .path = "/api/admin/user-changes/withdraw",
                   .access = Access::admin,
                   .description = "Withdraw a proposed change to a user",
                   .fields = {{"id", "The proposal's ID"}},
                   .response_description = "An empty object.",
                   .handler = post_user_withdrawal});
}

}  // namespace

void add_user_admin_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/users",
         .access = Access::admin,
         .description = "List all users, including disabled ones",
         .fields = {{"find", "Text to search for in names, readings and email addresses", false},
                    {"limit", "The size of the page, up to 1000 (default: 1000)", false},
                    {"after", USER_CURSOR_FIELD, false}},
         .response_description = USER_PAGE_RESPONSE,
         .handler = get_user_list});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/user",
         .access = Access::admin,
         .description = "Change a user's role or department, or enable or disable the account",
         .fields = {{"person", "The user's ID"},
                    {"role", "The new role: user, auditor or admin", false},
                    {"active", "true enables the account, false disables it", false},
                    {"department", "The new department; empty removes it", false}},
         .response_description = "The updated user. While an approval limit is set, adding an "
                                 "administrator instead returns a proposal with status 202.",
         .handler = post_user_update});
    out.push_back({.method = "GET",
                   .path = "/api/admin/duplicates",
                   .access = Access::admin,
                   .description = "List the active accounts that share an email address",
                   .fields = {{"after", USER_CURSOR_FIELD, false}},
                   .response_description = "Up to 200 addresses with their users. If more follow, "
                                           "the last one has the field 'next'.",
                   .handler = get_duplicates});
    out.push_back({.method = "POST",
                   .path = "/api/admin/merge",
                   .access = Access::admin,
                   .description = "Merge a duplicate account into the account to keep",
                   .fields = {{"duplicate", "The ID of the account that is closed"},
                              {"into", "The ID of the account that is kept"}},
                   .response_description =
                       "The state 'merged', after which the coins follow shortly, or a proposal "
                       "with status 202 that a second administrator must approve.",
                   .handler = post_merge,
                   .accepts_api_tokens = false});
    add_user_proposal_routes(out);
}

}  // namespace otento::api
