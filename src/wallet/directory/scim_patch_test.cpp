// Tests SCIM filters and PATCH operations on one user, without a database.
#include <wallet/directory/scim_patch.hpp>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace otento::directory {
namespace {

Resource sample_user() {
    const auto body = jsonrpc::parse(R"({
        "USERNAME": "Ann@x", "externalId": "E1", "active": true, "password": "secret", "id": "9",
        "name": {"givenName": "Ann", "familyName": "Aster", "middleName": null},
        "emails": [{"type": "work", "value": "ann@x", "primary": true},
                   {"type": "home", "value": "a@home"}],
        "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "Sales"}})");
    return read_resource(USER_TYPE, body->root()).value();
}

/// Returns the JSON of the attribute `shown` after the operations, or the type of the error.
std::string patched(std::string_view operations, std::string_view shown) {
    const auto body = jsonrpc::parse(fmt::format(R"({{"Operations":[{}]}})", operations));
    const auto patch = read_patch(USER_TYPE, body.value().root());
    if (!patch) {
        return std::string(patch.error().type);
    }
    const auto user = apply_patch(sample_user(), *patch);
    if (!user) {
        return std::string(user.error().type);
    }
    jsonrpc::Writer out;
    write_resource(out, *user, {.included = expand_path(USER_TYPE, shown)});
    const std::string json = out.take();
    const size_t begin = json.find(']') + 2;
    return begin == json.size() ? "" : json.substr(begin, json.size() - begin - 1);
}

TEST(ScimFilter, matches_by_the_rules_of_each_attribute) {
    const std::pair<const char*, bool> cases[] = {
        {R"(userName Eq "ann@X")", true},
        {R"(externalId eq "e1")", false},
        {R"(externalId eq E1)", true},
        {R"(urn:ietf:params:scim:schemas:core:2.0:User:name.familyName sw "as")", true},
        {R"(urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:department ew "es")", true},
        {R"(emails co "home")", true},
        {R"(emails[type eq "work"].value eq "ann@x")", true},
        {R"(emails[type eq "work"].value eq "a@home")", false},
        {R"(emails[type eq "work" and value co "home"])", false},
        {R"(emails.type eq "work" and emails.value co "home")", true},
        {R"(active eq true or title pr and userName eq "b")", true},
        {R"((active eq true or title pr) and userName eq "b")", false},
        {R"(not(title pr) and name pr and title eq null and title ne "x")", true},
        {R"(userName gt "a" and userName le "b" and name.givenName eq "\u0041nn")", true},
        {R"(manager eq "1")", false}};
    for (const auto& [text, expected] : cases) {
        const auto filter = parse_filter(text);
        ASSERT_TRUE(filter) << text;
        EXPECT_TRUE(check_filter(USER_TYPE, *filter)) << text;
        EXPECT_EQ(matches(sample_user(), *filter), expected) << text;
    }
    EXPECT_FALSE(check_filter(USER_TYPE, parse_filter("title pr or shoeSize pr").value()));
}

TEST(ScimFilter, rejects_malformed_and_oversized_text) {
    const std::string cases[] = {"",
                                 "a",
                                 "a eq",
                                 "a is 1",
                                 "a eq \"x",
                                 "a eq \"x\\",
                                 R"(a eq "\u0000")",
                                 "a pr and",
                                 "(a pr",
                                 "a pr)",
                                 "not a pr",
                                 "a[b[c pr]]",
                                 "a eq \"\xff\"",
                                 std::string(17, '(') + "a pr" + std::string(17, ')'),
                                 "a eq " + std::string(FILTER_BYTES_MAX, '1')};
    for (const std::string& text : cases) {
        const auto filter = parse_filter(text);
        ASSERT_FALSE(filter) << text;
        EXPECT_EQ(filter.error().type, INVALID_FILTER);
    }
}

TEST(ScimPatch, accepts_the_forms_of_entra_and_okta) {
    EXPECT_EQ(patched(R"({"op":"Replace","path":"active","value":"False"})", "active"),
              R"("active":false)");
    EXPECT_EQ(patched(R"({"op":"replace","value":{"id":"1","active":false}})", "active"),
              R"("active":false)");
    EXPECT_EQ(patched(R"({"op":"replace","value":{"name.givenName":"B"}})", "name"),
              R"("name":{"familyName":"Aster","givenName":"B"})");
    EXPECT_EQ(patched(R"({"op":"Add","path":"title","value":[{"value":"CEO"}]})", "title"),
              R"("title":"CEO")");
    EXPECT_EQ(patched(R"({"op":"Replace","path":"emails[type eq \"work\"].value","value":"b@x"},
                         {"op":"Add","path":"emails[type eq \"other\"].Value","value":"c@x"},
                         {"op":"Remove","path":"emails[type eq \"home\"].value"},
                         {"op":"Add","path":"phoneNumbers[type eq \"fax\"].value","value":"1"})",
                      "emails.value"),
              R"("emails":[{"value":"b@x"},{"value":"c@x"}])");
}

TEST(ScimPatch, adds_replaces_and_removes_values) {
    EXPECT_EQ(patched(R"({"op":"add","path":"emails","value":[{"value":"n@x","primary":true}]})",
                      "emails.primary"),
              R"("emails":[{"primary":false},{},{"primary":true}])");
    EXPECT_EQ(patched(R"({"op":"replace","path":"emails","value":[{"value":"n@x"}]})", "emails"),
              R"("emails":[{"value":"n@x"}])");
    EXPECT_EQ(patched(R"({"op":"remove","path":"emails","value":[{"value":"ann@x"}]})", "emails"),
              R"("emails":[{"value":"a@home","type":"home"}])");
    EXPECT_EQ(patched(R"({"op":"replace","path":"name","value":{"givenName":null}})", "name"),
              R"("name":{"familyName":"Aster"})");
    EXPECT_EQ(patched(R"({"op":"replace","path":"name","value":null})", "name"), "");
    EXPECT_EQ(
        patched(fmt::format(R"({{"op":"remove","path":"{}"}})", ENTERPRISE_SCHEMA), "department"),
        "");
}

TEST(ScimPatch, names_the_type_of_each_error) {
    const std::pair<const char*, std::string_view> cases[] = {
        {R"({"op":"move","path":"title"})", INVALID_SYNTAX},
        {R"({"op":"remove"})", NO_TARGET},
        {R"({"op":"remove","path":"userName"})", MUTABILITY},
        {R"({"op":"add","path":"id","value":"1"})", MUTABILITY},
        {R"({"op":"add","path":"shoeSize","value":"1"})", INVALID_PATH},
        {R"({"op":"add","path":"emails[type","value":"1"})", INVALID_PATH},
        {R"({"op":"add","path":"emails[type sw \"z\"].value","value":"z@x"})", NO_TARGET},
        {R"({"op":"add","path":"title"})", INVALID_VALUE},
        {R"({"op":"add","path":"title","value":{}})", INVALID_VALUE},
        {R"({"op":"add","path":"title","value":"\u0000"})", INVALID_VALUE},
        {R"({"op":"replace","path":"active","value":"no"})", INVALID_VALUE},
        {R"({"op":"replace","path":"userName","value":" "})", INVALID_VALUE}};
    for (const auto& [operation, type] : cases) {
        EXPECT_EQ(patched(operation, "id"), type) << operation;
    }
}

}  // namespace
}  // namespace otento::directory
