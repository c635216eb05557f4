#include <wallet/directory/handlers.hpp>

#include <wallet/accounts/provisioning.hpp>
#include <wallet/api/balances.hpp>
#include <wallet/api/responses.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/directory/scim_token.hpp>

namespace otento::directory {
namespace {

using api::Output;
using api::Request;
using users::User;

struct Profile : User {
    bool managed = false;
};

constexpr std::string_view MANAGED_FIELD = "True if SCIM manages the department";

void describe(Output& out, const Profile& profile) {
    api::user_fields(out, profile).type("Profile").field("managed", profile.managed, MANAGED_FIELD);
    out.field("language", profile.language ? profile.language->code : "",
              "Empty for the company's");
}

Outcome<Profile> profile_of(sql::Database& database, User user) {
    TRY(const auto directory, accounts::read_provisioning(database, user.id));
    return Profile{std::move(user), directory.manages_profile()};
}

struct OwnOrOther : api::Input {
    std::string id = optional("person", "The user's ID; by default your own");
};

Outcome<Profile> get_profile(Request& request, const OwnOrOther& in) {
    TRY(User user,
        users::find_owner(request.database, in.id.empty() ? request.caller().id : in.id));
    return profile_of(request.database, std::move(user));
}

struct ProfileFields : api::Input {
    ProfileChange profile{
        .reading = change("reading", "The pronunciation of your name, such as its kana"),
        .department =
            change("department", "Your department, unless SCIM or an allowance depends on it"),
        .picture = change("picture", api::PICTURE_FIELD),
        .language = change("language", "A language's code, or empty for the company's default")};
};

Outcome<Profile> post_profile(Request& request, const ProfileFields& in) {
    TRY(User user, change_profile(request.database, request.caller().id, in.profile));
    return profile_of(request.database, std::move(user));
}

struct UserId : api::Input {
    std::string id = required("person", "The user's ID");
};
struct UserDetails : Profile {
    api::Balances balances{};
};

void describe(Output& out, const UserDetails& details) {
    api::user_fields(out, details)
        .type("UserDetails")
        .field("managed", details.managed, MANAGED_FIELD);
    out.field("balance", details.balances.balance).field("toGiveAway", details.balances.allowance);
}

Outcome<UserDetails> get_user_details(Request& request, const UserId& in) {
    TRY(const auto user, users::find_user(request.database, in.id));
    if (!user || user->id == users::TREASURY_ID) {
        return fail(USER_NOT_FOUND, msg::user_not_found());
    }
    TRY(Profile profile, profile_of(request.database, *user));
    TRY(const api::Balances balances,
        api::read_balances(request.context, request.database, user->address));
    return UserDetails{std::move(profile), balances};
}

struct DepartmentSearch : api::Paging {
    std::string text = optional("find", "Text that the name must contain");
};

Outcome<store::Page<Department>> get_departments(Request& request, const DepartmentSearch& in) {
    TRY(auto departments, list_departments(request.database, {in.text, in.after, in.limit + 1}));
    return store::page_of(std::move(departments), in.limit,
                          [](const Department& last) { return last.name; });
}

Outcome<ScimStatus> get_scim_status(Request& request) {
    return read_scim_status(request.database);
}

Outcome<api::NewToken> post_scim_token(Request& request) {
    TRY(std::string token, create_scim_token(request.database, request.caller()));
    return api::NewToken{std::move(token)};
}

Outcome<api::Nothing> post_scim_disabling(Request& request) {
    TRY_VOID(delete_scim_token(request.database, request.caller()));
    return api::Nothing{};
}

}  // namespace

static void describe(Output& out, const Department& department) {
    out.type("Department")
        .field("name", department.name)
        .field("users", department.users, "The enabled ones");
}

static void describe(Output& out, const ScimStatus& status) {
    out.type("Scim").field("enabled", status.creator.has_value()).field("path", SCIM_PATH);
    out.field("createdMs", status.created_ms).field("createdBy", status.creator);
    out.field("lastRequestMs", status.last_request_ms)
        .field("users", status.users)
        .field("groups", status.groups);
}

void add_directory_routes(api::Routes& routes) {
    using api::Access;
    routes.get("/api/profile", Access::user, "profile", get_profile, "Get a user's profile");
    routes.post("/api/profile", Access::user, "changeProfile", post_profile,
                "Change your profile; absent fields keep their values");
    routes.get("/api/departments", Access::user, "departments", get_departments,
               "List the departments");
    routes.get("/api/admin/user", Access::admin, "userDetails", get_user_details,
               "Get a user, who may be disabled or merged, with their balance",
               {.reads_ledger = true});
    routes.get("/api/admin/scim", Access::admin, "scim", get_scim_status,
               "Get the state of SCIM provisioning");
    routes.post("/api/admin/scim/token", Access::admin, "createScimToken", post_scim_token,
                "Create the bearer token for /scim/v2, which replaces the old one",
                {.rejects_api_tokens = true});
    routes.post("/api/admin/scim/disable", Access::admin, "disableScim", post_scim_disabling,
                "Revoke the SCIM token; provisioned users keep their accounts");
}

}  // namespace otento::directory
