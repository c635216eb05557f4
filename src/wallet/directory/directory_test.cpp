// Tests SCIM requests and profiles against a database. docs/how-to/provision-users.md and RFC 7644
// state the rules.
#include <wallet/directory/feature.hpp>

#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/provisioning.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/approvals/testing/admin_fixture.hpp>
#include <wallet/directory/error_codes.hpp>
#include <wallet/directory/profiles.hpp>
#include <wallet/directory/scim_access.hpp>
#include <wallet/directory/scim_protocol.hpp>
#include <wallet/directory/scim_token.hpp>

#include <fmt/format.h>

namespace otento::directory {
namespace {

class DirectoryTest : public approvals::AdminFixture {
  protected:
    using Role = users::Role;
    using User = users::User;

    DirectoryTest() { std::ignore = feature(); }

    /// Returns the context of a token that Aoi has created.
    ScimContext context() {
        aoi = account(aoi.id);
        return {*database, signer, aoi, "admins", "auditors"};
    }
    /// Returns the status and, after an error, the `scimType`. Keeps the body for member().
    std::string send(const std::string& method, const std::string& target,
                     const std::string& body = "") {
        const auto result = respond_to_scim(context(), {method, target, "", body, ""},
                                            target.substr(0, target.find('?')));
        const net::HttpResponse response = result ? *result : scim_error_response(result.error());
        last_body = response.body.empty() ? "{}" : response.body;
        const std::string type = member("scimType");
        return std::to_string(response.status) + (type.empty() ? "" : " " + type);
    }
    /// Returns the text of a member of the last response, or an empty string if it has none.
    std::string member(std::string_view name) const {
        const auto body = jsonrpc::parse(last_body);
        const auto value = body->root().find(name);
        return value ? std::string(value->text()) : "";
    }
    /// Returns the user names of the last list, each followed by a space.
    std::string listed_names() const {
        const auto list = jsonrpc::parse(last_body);
        const jsonrpc::Value resources = list->root().find("Resources").value();
        std::string out;
        for (const jsonrpc::Value user : resources) {
            out.append(user.find("userName")->text()).push_back(' ');
        }
        return out;
    }
    /// Creates a SCIM user and returns its ID. `more` holds further JSON members.
    std::string provision(std::string_view name, std::string_view more = R"("active":true)") {
        EXPECT_EQ(send("POST", "/Users", fmt::format(R"({{"userName":"{}",{}}})", name, more)),
                  "201");
        return member("id");
    }
    static std::string enterprise(std::string_view name, std::string_view value) {
        return fmt::format(R"("{}":{{"{}":"{}"}})", ENTERPRISE_SCHEMA, name, value);
    }
    std::string patch(const std::string& target, std::string_view op, std::string_view path,
                      std::string_view value) {
        return send("PATCH", target,
                    fmt::format(R"({{"Operations":[{{"op":"{}","path":"{}","value":{}}}]}})", op,
                                path, value));
    }
    std::string set_active(const std::string& id, bool active) {
        return patch("/Users/" + id, "replace", "active", active ? "true" : "false");
    }
    /// Creates an empty group and returns its path.
    std::string group(std::string_view name) {
        EXPECT_EQ(send("POST", "/Groups", fmt::format(R"({{"displayName":"{}"}})", name)), "201");
        return "/Groups/" + member("id");
    }
    std::string members(const std::string& path, std::string_view op, std::string_view id) {
        return patch(path, op, "members", fmt::format(R"([{{"value":"{}"}}])", id));
    }
    User account(const std::string& id) { return users::find_user(*database, id)->value(); }
    User account_of(const std::string& scim_id) {
        return account(
            database->run("SELECT person FROM scim_users WHERE id = $1", {scim_id})->at(0).text());
    }
    std::vector<accounts::UserProposal> proposals() {
        return *accounts::list_user_proposals(*database);
    }
    void demote(const User& admin) {
        ASSERT_TRUE(users::update_user(*database, admin.id, {.role = Role::user}));
    }
    /// Returns the name of the error code, or an empty string if the change succeeds.
    std::string_view change(const User& user, const ProfileChange& fields) {
        const auto result = change_profile(*database, user.id, fields);
        return result ? "" : result.error().code.name;
    }

    std::string last_body;
};

TEST_F(DirectoryTest, rejects_invalid_requests_with_the_status_and_type_of_the_rfc) {
    ASSERT_TRUE(create_scim_token(*database, aoi));
    const std::string ann = "/Users/" + provision("ann@x");
    provision("bob@x");
    group("Staff");
    const std::string too_long(SCIM_VALUE_BYTES_MAX + 1, 'a');
    const std::array<std::string, 4> cases[] = {
        {"POST", "/Users", "{", "400 invalidSyntax"},
        {"POST", "/Users", R"({"displayName":"Cy"})", "400 invalidValue"},
        {"POST", "/Users", R"({"userName":")" + too_long + R"("})", "400 invalidValue"},
        {"POST", "/Users", R"({"userName":"cy","emails":["cy@x"]})", "400 invalidValue"},
        {"POST", "/Users", R"({"userName":"ANN@x"})", "409 uniqueness"},
        {"POST", "/Users", R"({"userName":"cy","emails":[{"value":"ann@x"}]})", "409 uniqueness"},
        {"PUT", ann, R"({"userName":"Bob@x"})", "409 uniqueness"},
        {"PUT", ann, R"({"userName":"cy","emails":[{"value":"bob@x"}]})", "409 uniqueness"},
        {"POST", "/Groups", R"({"displayName":"staff"})", "409 uniqueness"},
        {"GET", "/Users?count=many", "", "400 invalidValue"},
        {"GET", "/Users?filter=shoeSize%20pr", "", "400 invalidFilter"},
        {"DELETE", "/Users/unknown", "", "404"},
        {"DELETE", "/Users", "", "405"},
        {"POST", "/Bulk", "{}", "501"}};
    for (const auto& [method, target, body, expected] : cases) {
        EXPECT_EQ(send(method, target, body), expected) << method << target << body;
    }
    ASSERT_EQ(send("GET", "/Users"), "200");
    EXPECT_EQ(member("totalResults"), "2");
    send("GET", ann);
    EXPECT_EQ(member("userName"), "ann@x");
}

TEST_F(DirectoryTest, filters_and_pages_the_stored_users) {
    const std::string a = provision("a", R"("externalId":"E1","emails":[{"value":"Ann@x"}])");
    const std::string b = provision("b", R"("active":false)");
    provision("c", enterprise("department", "Sales"));
    members(group("Staff"), "add", b);
    // Users that are created in the same millisecond are sorted by their IDs.
    ASSERT_TRUE(database->run("UPDATE scim_users SET created_ms = unicode(name_key)"));
    const std::array<std::string, 3> cases[] = {
        {R"("filter":"userName eq \"A\"")", "a ", "1"},
        {R"("filter":"id eq \")" + a + R"(\" and active eq false")", "", "0"},
        {R"("filter":"externalId eq \"E1\"")", "a ", "1"},
        {R"("filter":"externalId eq \"e1\"")", "", "0"},
        {R"("filter":"emails.value eq \"ANN@x\"")", "a ", "1"},
        {R"("filter":"groups.display eq \"Staff\"")", "b ", "1"},
        {R"("filter":"userName eq \"a\" or department sw \"sa\"")", "a c ", "2"},
        {R"("filter":"active eq true","startIndex":2)", "c ", "2"},
        {R"("startIndex":2,"count":1)", "b ", "3"},
        {R"("startIndex":-1,"count":2)", "a b ", "3"},
        {R"("startIndex":4)", "", "3"},
        {R"("count":-1)", "", "3"}};
    for (const auto& [query, names, total] : cases) {
        ASSERT_EQ(send("POST", "/Users/.search", "{" + query + "}"), "200") << query;
        EXPECT_EQ(listed_names(), names) << query;
        EXPECT_EQ(member("totalResults"), total) << query;
    }
}

TEST_F(DirectoryTest, returns_the_selected_attributes_and_never_a_password) {
    const std::string id = provision("ann", R"("title":"CEO","password":"secret","id":"mine")");
    EXPECT_NE(id, "mine");
    EXPECT_FALSE(last_body.contains("secret"));
    send("GET", "/Users/" + id + "?attributes=title");
    EXPECT_EQ(member("id") + member("title") + member("userName"), id + "CEO");
    send("GET", "/Users/" + id + "?excludedAttributes=title,id");
    EXPECT_EQ(member("id") + member("title") + member("userName"), id + "ann");
}

TEST_F(DirectoryTest, links_the_account_that_has_the_imported_or_verified_address) {
    const User visitor = users::add_user(
        *database, signer,
        {.issuer = "idp", .subject = "1", .name = "V", .email = "ann@x", .email_verified = false});
    EXPECT_NE(account_of(provision("ann@x")).id, visitor.id);
    EXPECT_EQ(account_of(provision("JO@x")).id, jo.id);
    const std::string id = provision(
        "lee@x", R"("emails":[{"value":"k@x","type":"work"},{"value":"kim@x","primary":true}])");
    EXPECT_EQ(account_of(id).id, kim.id);
}

TEST_F(DirectoryTest, copies_the_name_and_department_but_keeps_a_chosen_language) {
    ASSERT_EQ(change(jo, {.language = "en"}), "");
    const std::string id = provision("jo@x", R"("displayName":"Jo B","preferredLanguage":"ja")");
    ASSERT_EQ(patch("/Users/" + id, "add", "department", R"("Sales")"), "200");
    EXPECT_EQ(account(jo.id).name, "Jo B");
    EXPECT_EQ(account(jo.id).department, "Sales");
    EXPECT_EQ(account(jo.id).language, language_from("en"));
    EXPECT_EQ(account_of(provision("ann@x", R"("preferredLanguage":"ja-JP")")).language,
              language_from("ja"));
}

TEST_F(DirectoryTest, disables_a_leaver_and_enables_the_account_again_without_its_role) {
    const std::string id = provision("jo@x");
    members(group("admins"), "add", id);
    ASSERT_EQ(account(jo.id).role, Role::admin);
    ASSERT_EQ(set_active(id, false), "200");
    EXPECT_FALSE(account(jo.id).active);
    ASSERT_EQ(set_active(id, true), "200");
    EXPECT_TRUE(account(jo.id).active);
    EXPECT_EQ(account(jo.id).role, Role::user);
    EXPECT_EQ(proposals().at(0).user.id, jo.id);
}

TEST_F(DirectoryTest, keeps_an_account_disabled_that_an_administrator_has_disabled) {
    const std::string id = provision("jo@x");
    ASSERT_TRUE(users::update_user(*database, jo.id, {.active = false}));
    ASSERT_EQ(set_active(id, true), "200");
    EXPECT_FALSE(account(jo.id).active);
    set_active(id, false);
    set_active(id, true);
    EXPECT_TRUE(account(jo.id).active);
}

TEST_F(DirectoryTest, tells_a_returning_employee_from_a_successor_by_the_employee_number) {
    const struct {
        std::string leaver, leaver_number, joiner, joiner_number;
        bool is_rehire;
        size_t conflicts;
    } cases[] = {{"a@x", "1", "a@x", "1", true, 0},
                 {"b@x", "2", "married@x", "2", true, 0},
                 {"c@x", "3", "c@x", "4", false, 0},
                 {"d@x", "", "d@x", "", false, 1}};
    for (const auto& one : cases) {
        SCOPED_TRACE(one.leaver);
        const std::string id =
            provision(one.leaver, enterprise("employeeNumber", one.leaver_number));
        const User leaver = account_of(id);
        ASSERT_TRUE(approvals::change_supply(as(aoi, id), payments::Kind::mint, leaver.id, "5"));
        ASSERT_EQ(send("DELETE", "/Users/" + id), "204");
        EXPECT_EQ(send("GET", "/Users/" + id), "404");
        EXPECT_FALSE(account(leaver.id).active);
        const std::string next =
            provision(one.joiner, enterprise("employeeNumber", one.joiner_number));
        EXPECT_NE(next, id);
        EXPECT_EQ(account_of(next).id == leaver.id, one.is_rehire);
        EXPECT_EQ(account(leaver.id).active, one.is_rehire);
        EXPECT_EQ(std::ranges::count_if(proposals(), [](auto& p) { return p.kept.has_value(); }),
                  one.conflicts);
    }
}

TEST_F(DirectoryTest, gives_a_successor_in_a_reused_scim_user_a_new_account_without_groups) {
    const std::string id = provision("jo@x", enterprise("employeeNumber", "1"));
    members(group("auditors"), "add", id);
    set_active(id, false);
    ASSERT_EQ(
        send("PUT", "/Users/" + id,
             R"({"userName":"jo@x","active":true,)" + enterprise("employeeNumber", "2") + "}"),
        "200");
    EXPECT_FALSE(last_body.contains("auditors"));
    EXPECT_NE(account_of(id).id, jo.id);
    EXPECT_FALSE(account(jo.id).active);
}

TEST_F(DirectoryTest, gives_the_highest_role_of_a_users_groups) {
    const std::string id = provision("jo@x");
    const std::string admins = group("Admins");
    const std::string auditors = group("auditors");
    const std::tuple<std::string, const char*, Role> steps[] = {{group("staff"), "add", Role::user},
                                                                {admins, "add", Role::admin},
                                                                {auditors, "add", Role::admin},
                                                                {admins, "remove", Role::auditor}};
    for (const auto& [path, op, role] : steps) {
        ASSERT_EQ(members(path, op, id), "204");
        EXPECT_EQ(account(jo.id).role, role);
    }
    ASSERT_EQ(send("DELETE", auditors), "204");
    EXPECT_EQ(account(jo.id).role, Role::user);
}

TEST_F(DirectoryTest, only_proposes_an_administrator_or_address_while_a_limit_is_set) {
    const std::string id = provision("jo@x");
    const std::string admins = group("admins");
    ASSERT_TRUE(approvals::set_approval_limit(as(aoi), uint256(1)));
    ASSERT_EQ(members(admins, "add", id), "204");
    EXPECT_EQ(account(jo.id).role, Role::user);
    EXPECT_EQ(proposals().size(), 1U);
    members(admins, "remove", id);
    EXPECT_TRUE(proposals().empty());
    ASSERT_EQ(patch("/Users/" + id, "replace", "userName", R"("new@x")"), "200");
    EXPECT_EQ(account(jo.id).email, "jo@x");
    EXPECT_EQ(proposals().at(0).email, "new@x");
}

TEST_F(DirectoryTest, keeps_the_last_administrator_until_another_one_has_logged_in) {
    const User ann = users::add_user(
        *database, signer,
        {.issuer = "idp", .subject = "1", .name = "Ann", .email = "ann@x", .email_verified = true});
    const std::string id = provision("ann@x");
    const std::string admins = group("admins");
    members(admins, "add", id);
    members(admins, "add", provision("jo@x"));  // Jo has never logged in.
    demote(aoi);
    demote(genki);
    EXPECT_EQ(set_active(id, false), "409");
    EXPECT_EQ(send("DELETE", "/Users/" + id), "409");
    EXPECT_EQ(members(admins, "remove", id), "204");
    ASSERT_TRUE(end_kept_admin_role(context()));
    EXPECT_EQ(account(ann.id).role, Role::admin);
    administrator("Mio");
    ASSERT_TRUE(end_kept_admin_role(context()));
    EXPECT_EQ(account(ann.id).role, Role::user);
}

TEST_F(DirectoryTest, provisions_but_gives_no_role_with_the_token_of_a_former_administrator) {
    demote(aoi);
    EXPECT_EQ(members(group("auditors"), "add", provision("jo@x")), "403");
    EXPECT_EQ(account(jo.id).role, Role::user);
}

TEST_F(DirectoryTest, accepts_only_the_latest_token) {
    const std::string first = *create_scim_token(*database, aoi);
    EXPECT_EQ(use_scim_token(*database, first)->value().id, aoi.id);
    const std::string second = *create_scim_token(*database, genki);
    EXPECT_EQ(read_scim_status(*database)->last_request_ms, 0U);
    EXPECT_FALSE(*use_scim_token(*database, first));
    EXPECT_EQ(use_scim_token(*database, second)->value().id, genki.id);
    EXPECT_NE(read_scim_status(*database)->last_request_ms, 0U);
    provision("jo@x");
    ASSERT_TRUE(delete_scim_token(*database, aoi));
    EXPECT_FALSE(*use_scim_token(*database, second));
    EXPECT_EQ(read_scim_status(*database)->users, 1U);
}

TEST_F(DirectoryTest, moves_the_scim_user_of_a_merged_account_and_remembers_its_deletion) {
    const std::string id = provision("jo@x");
    members(group("admins"), "add", id);
    EXPECT_TRUE(accounts::read_provisioning(*database, jo.id)->is_admin);
    EXPECT_FALSE(accounts::read_provisioning(*database, kim.id)->had_record);
    demote(jo);
    ASSERT_TRUE(accounts::apply_merge(*database, {.duplicate = account(jo.id), .kept = kim}));
    EXPECT_TRUE(accounts::read_provisioning(*database, kim.id)->is_active);
    ASSERT_EQ(send("DELETE", "/Users/" + id), "204");
    EXPECT_FALSE(account(kim.id).active);
    EXPECT_FALSE(accounts::read_provisioning(*database, kim.id)->has_record);
    EXPECT_TRUE(accounts::read_provisioning(*database, kim.id)->had_record);
}

TEST_F(DirectoryTest, lets_a_user_change_the_department_unless_scim_manages_it) {
    provision("jo@x");
    ASSERT_TRUE(create_scim_token(*database, aoi));
    EXPECT_EQ(change(jo, {.department = "Sales"}), PROFILE_MANAGED.name);
    EXPECT_EQ(change(jo, {.reading = "ジョー"}), "");
    EXPECT_EQ(change(kim, {.department = "Sales"}), "");
    ASSERT_TRUE(delete_scim_token(*database, aoi));
    EXPECT_EQ(change(jo, {.department = "Sales"}), "");
}

TEST_F(DirectoryTest, does_not_let_a_user_join_or_leave_a_department_with_an_allowance) {
    ASSERT_EQ(change(jo, {.department = "Sales"}), "");
    ASSERT_TRUE(database->run(
        "INSERT INTO allowance_overrides(person, department, amount) VALUES ('', 'Sales', '9')"));
    EXPECT_EQ(change(jo, {.department = ""}), PROFILE_MANAGED.name);
    EXPECT_EQ(change(kim, {.department = " Sales "}), PROFILE_MANAGED.name);
    EXPECT_EQ(change(jo, {.reading = "ジョー", .department = "Sales"}), "");
}

TEST_F(DirectoryTest, applies_no_part_of_an_invalid_profile_change) {
    EXPECT_EQ(change(jo, {.department = "Sales", .language = "xx"}), INVALID_REQUEST.name);
    EXPECT_NE(change(jo, {.department = "Sales", .picture = "AAAA"}), "");
    EXPECT_EQ(account(jo.id).department, "");
}

TEST_F(DirectoryTest, lists_the_departments_of_enabled_users) {
    for (const auto& [user, name] :
         {std::pair(aoi, "Sales"), {genki, "Sales"}, {jo, "Legal"}, {kim, "Gone"}}) {
        ASSERT_EQ(change(user, {.department = name}), "");
    }
    ASSERT_TRUE(users::update_user(*database, kim.id, {.active = false}));
    const std::pair<DepartmentQuery, const char*> cases[] = {
        {{.limit = 9}, "Legal1 Sales2 "},
        {{.limit = 1}, "Legal1 "},
        {{.after = "Legal", .limit = 1}, "Sales2 "},
        {{.text = "ALE", .limit = 1}, "Sales2 "}};
    for (const auto& [query, expected] : cases) {
        const auto departments = list_departments(*database, query);
        std::string found;
        for (const Department& one : *departments) {
            found += fmt::format("{}{} ", one.name, one.users);
        }
        EXPECT_EQ(found, expected);
    }
}

}  // namespace
}  // namespace otento::directory
