#include <wallet/directory/scim_schema.hpp>

#include <common/base/ascii.hpp>

#include <algorithm>

namespace otento::directory {
namespace {

constexpr SubAttribute META_PARTS[] = {{"resourceType"},
                                       {"created", ValueType::date_time},
                                       {"lastModified", ValueType::date_time},
                                       {"location", ValueType::reference, true}};
constexpr SubAttribute NAME_PARTS[] = {{"formatted"},  {"familyName"},      {"givenName"},
                                       {"middleName"}, {"honorificPrefix"}, {"honorificSuffix"}};
constexpr SubAttribute EMAIL_PARTS[] = {
    {"value"}, {"display"}, {"type"}, {"primary", ValueType::boolean}};
constexpr SubAttribute GROUP_PARTS[] = {
    {"value", ValueType::string, true}, {"$ref", ValueType::reference, true}, {"display"}};
constexpr SubAttribute MEMBER_PARTS[] = {{"value", ValueType::string, true},
                                         {"$ref", ValueType::reference, true}};

constexpr Attribute ID_ATTRIBUTE{
    .name = "id", .case_exact = true, .read_only = true, .origin = Origin::common};
constexpr Attribute EXTERNAL_ID_ATTRIBUTE{
    .name = "externalId", .case_exact = true, .origin = Origin::common};
constexpr Attribute META_ATTRIBUTE{.name = "meta",
                                   .type = ValueType::complex,
                                   .parts = META_PARTS,
                                   .read_only = true,
                                   .origin = Origin::common};

constexpr Attribute USER_ATTRIBUTES[] = {
    ID_ATTRIBUTE,
    EXTERNAL_ID_ATTRIBUTE,
    {"userName", "The unique name of the user. It is the address if emails has none."},
    {"name", "The parts of the user's name.", ValueType::complex, NAME_PARTS},
    {"displayName", "The name that colleagues see."},
    {"title", "The user's job title."},
    {"preferredLanguage", "Sets the wallet's language unless the user has chosen one."},
    {"active", "False disables the account.", ValueType::boolean},
    {.name = "emails",
     .description = "The primary address links the user to a login.",
     .type = ValueType::complex,
     .parts = EMAIL_PARTS,
     .multi_valued = true},
    {.name = "groups",
     .description = "The groups of which the user is a member.",
     .type = ValueType::complex,
     .parts = GROUP_PARTS,
     .multi_valued = true,
     .read_only = true},
    META_ATTRIBUTE,
    {.name = "employeeNumber",
     .description = "Tells a returning employee from a new one with the same address.",
     .origin = Origin::enterprise},
    {.name = "department", .description = "The user's department.", .origin = Origin::enterprise},
};

constexpr Attribute GROUP_ATTRIBUTES[] = {
    ID_ATTRIBUTE,
    EXTERNAL_ID_ATTRIBUTE,
    {"displayName", "The unique name of the group."},
    {.name = "members",
     .description = "The users in the group.",
     .type = ValueType::complex,
     .parts = MEMBER_PARTS,
     .multi_valued = true},
    META_ATTRIBUTE,
};

constexpr std::string_view IGNORED_ATTRIBUTES[] = {
    "addresses", "costCenter", "division", "entitlements", "ims",          "locale",
    "manager",   "nickName",   "password", "organization", "phoneNumbers", "photos",
    "roles",     "profileUrl", "schemas",  "timezone",     "userType",     "x509Certificates"};

bool has_prefix_ignoring_case(std::string_view text, std::string_view prefix) {
    return equal_ignoring_case(text.substr(0, prefix.size()), prefix);
}

/// Returns a path without the URN of a schema, if it starts with that URN.
std::string_view without_schema(std::string_view path, std::string_view schema) {
    const bool has_schema = path.size() > schema.size() && has_prefix_ignoring_case(path, schema) &&
                            (path[schema.size()] == ':' || path[schema.size()] == '.');
    return has_schema ? path.substr(schema.size() + 1) : path;
}

}  // namespace

constexpr ResourceType USER_TYPE{.name = "User",
                                 .endpoint = "/Users",
                                 .schema = "urn:ietf:params:scim:schemas:core:2.0:User",
                                 .table = "scim_users",
                                 .key = "userName",
                                 .links = "groups",
                                 .attributes = USER_ATTRIBUTES};
constexpr ResourceType GROUP_TYPE{.name = "Group",
                                  .endpoint = "/Groups",
                                  .schema = "urn:ietf:params:scim:schemas:core:2.0:Group",
                                  .table = "scim_groups",
                                  .key = "displayName",
                                  .links = "members",
                                  .attributes = GROUP_ATTRIBUTES};

Target find_target(const ResourceType& type, std::string_view path) {
    path = without_schema(without_schema(path, type.schema), ENTERPRISE_SCHEMA);
    const std::string_view name = path.substr(0, path.find('.'));
    const auto found = std::ranges::find_if(type.attributes, [&](const Attribute& attribute) {
        return equal_ignoring_case(attribute.name, name);
    });
    if (found == type.attributes.end()) {
        return {};
    }
    if (name.size() == path.size()) {
        return {.attribute = &*found};
    }
    const SubAttribute* const part = find_part(*found, path.substr(name.size() + 1));
    return part == nullptr ? Target{} : Target{.attribute = &*found, .part = part};
}

const SubAttribute* find_part(const Attribute& attribute, std::string_view name) {
    const auto found = std::ranges::find_if(attribute.parts, [&](const SubAttribute& part) {
        return equal_ignoring_case(part.name, name);
    });
    return found == attribute.parts.end() ? nullptr : &*found;
}

bool is_ignored_path(std::string_view path) {
    const std::string_view name = path.substr(0, path.find('.'));
    return has_prefix_ignoring_case(path, "urn:") ||
           std::ranges::any_of(IGNORED_ATTRIBUTES, [&](std::string_view ignored) {
               return equal_ignoring_case(ignored, name);
           });
}

std::vector<Target> expand_path(const ResourceType& type, std::string_view path) {
    std::vector<Target> out;
    if (equal_ignoring_case(path, ENTERPRISE_SCHEMA)) {
        for (const Attribute& attribute : type.attributes) {
            if (attribute.origin == Origin::enterprise) {
                out.push_back({.attribute = &attribute});
            }
        }
    } else if (const Target target = find_target(type, path); target.attribute != nullptr) {
        out.push_back(target);
    }
    return out;
}

}  // namespace otento::directory
