// The attributes of SCIM users and groups that the wallet stores (RFC 7643, sections 3 and 4).
#pragma once

#include <span>
#include <string_view>
#include <vector>

namespace otento::directory {

inline constexpr std::string_view ENTERPRISE_SCHEMA =
    "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

enum class ValueType { string, boolean, date_time, reference, complex };

struct SubAttribute {
    std::string_view name;
    ValueType type = ValueType::string;
    bool case_exact = false;
};

/// The schema that defines an attribute. All resources have the common attributes.
enum class Origin { common, core, enterprise };

struct Attribute {
    std::string_view name;
    std::string_view description{};
    ValueType type = ValueType::string;
    std::span<const SubAttribute> parts{};  ///< The sub-attributes of a complex attribute.
    bool multi_valued = false;
    bool case_exact = false;
    bool read_only = false;
    Origin origin = Origin::core;
};

struct ResourceType {
    std::string_view name;
    std::string_view endpoint;
    std::string_view schema;
    std::string_view table;
    std::string_view key;    ///< The one attribute that is required and unique.
    std::string_view links;  ///< The attribute that comes from the table `scim_members`.
    std::span<const Attribute> attributes;
};
extern const ResourceType USER_TYPE;
extern const ResourceType GROUP_TYPE;

/// An attribute, or one of its sub-attributes.
struct Target {
    const Attribute* attribute = nullptr;
    const SubAttribute* part = nullptr;
};

/// Returns what a path such as "name.givenName" denotes, in any case and with or without the URN of
/// its schema. The target's attribute is null if the wallet does not store it.
[[nodiscard]] Target find_target(const ResourceType& type, std::string_view path);
/// Returns the sub-attribute with this name in any case, or null.
[[nodiscard]] const SubAttribute* find_part(const Attribute& attribute, std::string_view name);
/// Returns true for a standard attribute or a foreign extension that the wallet has no use for.
/// Identity providers send them by default, so requests that name them must succeed.
[[nodiscard]] bool is_ignored_path(std::string_view path);
/// Returns all attributes of the enterprise extension if `path` is its URN, and otherwise the
/// target of find_target(), if there is one.
[[nodiscard]] std::vector<Target> expand_path(const ResourceType& type, std::string_view path);

}  // namespace otento::directory
