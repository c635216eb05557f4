// Handlers with which administrators import, change and merge users.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/accounts/csv_import.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/api/uploads.hpp>
#include <wallet/users/user_emails.hpp>

namespace otento::endpoints {
namespace {

using api::Progress;

constexpr int64_t DUPLICATE_GROUPS_MAX = 200;

struct Imported : accounts::ImportSummary {};
void describe(Output& out, const Imported& summary) {
    out.type("Imported").field("people", summary.rows, "The number of rows in the file");
    out.field("created", summary.created).field("updated", summary.updated);
}

Outcome<Imported> post_user_import(Request& request, const api::Upload& in) {
    Bytes buffer;
    TRY(const table::File file, in.file(buffer));
    TRY(const auto summary, accounts::import_users(request.admin_context(), file));
    return Imported{summary};
}

struct UserFields : Input {
    std::string person = required("person", "The user's ID");
    users::UserUpdate update{
        .role = users::role_from(choice("role", "The new role", "user|auditor|admin")),
        .active = flag("active", "true enables the account, false disables it")};
    std::optional<std::string> department = change("department", "Empty removes the department");
};

Outcome<accounts::UserChangeResult> apply_user_fields(const Request& request,
                                                      const UserFields& in) {
    if (in.department) {
        TRY(User user, accounts::change_department(request.database, request.caller(), in.person,
                                                   *in.department));
        if (!in.update.role && !in.update.active) {
            return accounts::UserChangeResult{.user = std::move(user)};
        }
    }
    return accounts::request_user_update(request.database, request.caller(), in.person, in.update);
}

using UserOrProposal = api::Sent<User, Progress>;
Outcome<UserOrProposal> post_user_update(Request& request, const UserFields& in) {
    TRY(const auto result,
        sql::transact(request.database, [&] { return apply_user_fields(request, in); }));
    request.context.wake_jobs();
    return result.proposal_id.empty()
               ? UserOrProposal(request.send(result.user))
               : UserOrProposal(request.send(Progress{"proposed", result.proposal_id}));
}

struct Duplicates : users::DuplicateGroup {
    std::optional<std::string> next{};
};
void describe(Output& out, const Duplicates& group) {
    out.type("Duplicates").field("email", group.email).field("users", group.users);
    out.optional("next", group.next, "On the last item of a page, the cursor of the next page");
}

struct DuplicatesPage : Input {
    std::string after = page_cursor();
};

Outcome<std::vector<Duplicates>> get_duplicates(Request& request, const DuplicatesPage& in) {
    TRY(auto groups, users::list_duplicates(request.database, in.after, DUPLICATE_GROUPS_MAX + 1));
    auto out = api::views_of<Duplicates>(std::move(groups));
    if (std::ssize(out) > DUPLICATE_GROUPS_MAX) {
        out.pop_back();
        out.back().next = out.back().email;
    }
    return out;
}

struct MergeFields : Input {
    accounts::MergeRequest merge{
        .duplicate_id = required("duplicate", "The ID of the account that is closed"),
        .kept_id = required("into", "The ID of the account that is kept")};
};

Outcome<Progress> post_merge(Request& request, const MergeFields& in) {
    TRY(const auto result, accounts::request_merge(request.database, request.caller(), in.merge));
    request.context.wake_jobs();
    return result.proposal_id.empty() ? Progress{"merged"}
                                      : Progress{"proposed", result.proposal_id};
}

struct UserChange : accounts::UserProposal {};
void describe(Output& out, const UserChange& change) {
    const char* const kind = change.kept ? "merge" : change.email.empty() ? "admin" : "address";
    out.type("UserChange")
        .field("id", change.id)
        .field("kind", api::OneOf{kind, "merge|admin|address"});
    out.field("email", change.email).field("proposer", change.proposer).field("user", change.user);
    out.field("into", change.kept).field("atMs", change.created_ms);
}

Outcome<std::vector<UserChange>> get_user_proposals(Request& request) {
    TRY(auto proposals, accounts::list_user_proposals(request.database));
    return api::views_of<UserChange>(std::move(proposals));
}

using UserApproval = api::Sent<api::Nothing, Progress>;
Outcome<UserApproval> post_user_approval(Request& request, const ProposalId& in) {
    TRY(const std::string id,
        accounts::approve_user_proposal(request.database, request.caller(), in.id));
    request.context.wake_jobs();
    return id.empty() ? UserApproval(request.send(api::Nothing{}))
                      : UserApproval(request.send(Progress{"proposed", id}));
}

Outcome<api::Nothing> post_user_withdrawal(Request& request, const ProposalId& in) {
    TRY_VOID(accounts::withdraw_user_proposal(request.database, request.caller(), in.id));
    return api::Nothing{};
}

}  // namespace

void add_user_admin_routes(api::Routes& routes) {
    routes.post("/api/admin/import", Access::admin, "importPeople", post_user_import,
                "Import users from a file with the columns name and email, and optionally "
                "department and reading");
    routes.post(
        "/api/admin/user", Access::admin, "changeUser", post_user_update,
        "Change a user's role or department, or enable or disable the account",
        {.details = "While an approval limit is set, adding an administrator is a proposal.",
         .alias = {"/api/admin/person", "changePerson"}});
    routes.get("/api/admin/duplicates", Access::admin, "duplicates", get_duplicates,
               "List up to 200 email addresses that several active accounts share");
    routes.post(
        "/api/admin/merge", Access::admin, "mergeUsers", post_merge,
        "Merge a duplicate account into the account to keep, or propose that",
        {.details = "The coins follow shortly after the merge.", .rejects_api_tokens = true});
    routes.get(
        "/api/admin/user-changes", Access::admin, "userChanges", get_user_proposals,
        "List the merges, administrators and addresses that wait for approval, oldest first");
    routes.post("/api/admin/user-changes/approve", Access::admin, "approveUserChange",
                post_user_approval, "Approve a change to a user",
                {.details = "Under an approval limit, the wallet's own proposal becomes yours.",
                 .rejects_api_tokens = true});
    routes.post("/api/admin/user-changes/withdraw", Access::admin, "withdrawUserChange",
                post_user_withdrawal, "Withdraw a proposed change to a user");
}

}  // namespace otento::endpoints
