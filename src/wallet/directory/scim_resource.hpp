// The values of a SCIM user or group, their JSON form, and their comparison with a filter.
#pragma once

#include <common/jsonrpc/json.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/directory/scim_filter.hpp>
#include <wallet/directory/scim_schema.hpp>

#include <map>

namespace otento::directory {

inline constexpr size_t SCIM_VALUE_BYTES_MAX = 1'024;

/// One value of an attribute, as texts by the name of the sub-attribute. A simple attribute's text
/// has the empty name. Booleans are "true" or "false". The names point into the schema.
using Item = std::map<std::string_view, std::string>;

/// Returns the text of a sub-attribute, or an empty string.
[[nodiscard]] const std::string& part_of(const Item& item, std::string_view name);
[[nodiscard]] std::string lowercase(std::string_view text);

struct Resource {
    const ResourceType* type = nullptr;
    std::map<std::string_view, std::vector<Item>> values{};  ///< By the name of the attribute.

    /// Returns the items of an attribute, which are none if it has no value.
    [[nodiscard]] std::span<const Item> items(std::string_view name) const;
    /// Returns the text of a single-valued attribute or its sub-attribute, or an empty string.
    [[nodiscard]] const std::string& text(std::string_view name, std::string_view part = {}) const;
    /// Sets a simple attribute. `name` must outlive the resource.
    void set(std::string_view name, std::string value) {
        values[name] = {{{"", std::move(value)}}};
    }
};

/// Returns the member of a JSON object whose name equals `name` in any case, unless it is null.
[[nodiscard]] std::optional<jsonrpc::Value> member_of(jsonrpc::Value object, std::string_view name);
/// Converts the JSON value for a target. Null and empty text yield no item, and a sub-attribute
/// that is null yields empty text. Fails if the value has the wrong type or is too long.
[[nodiscard]] ScimResult<std::vector<Item>> read_items(const Target& target, jsonrpc::Value value);

/// The attributes that a client asks for (RFC 7644, 3.9).
struct Selection {
    std::optional<std::vector<Target>> included{};  ///< Has no value if the client wants all.
    std::vector<Target> excluded{};

    /// Returns true if the response has this sub-attribute or, if `part` is null, this attribute.
    [[nodiscard]] bool has(const Attribute& attribute, const SubAttribute* part = nullptr) const;
};
void write_resource(jsonrpc::Writer& out, const Resource& resource, const Selection& selection);
/// Writes a resource without the braces that enclose it.
void write_resource_members(jsonrpc::Writer& out, const Resource& resource,
                            const Selection& selection);

/// Fails if a filter names an attribute that is neither stored nor ignored.
[[nodiscard]] ScimResult<void> check_filter(const ResourceType& type, const Filter& filter);
/// Returns true if a resource matches a filter. An unknown attribute has no value.
[[nodiscard]] bool matches(const Resource& resource, const Filter& filter);
/// Returns true if an item matches a filter on the sub-attributes of `attribute`.
[[nodiscard]] bool item_matches(const Attribute& attribute, const Item& item, const Filter& filter);

}  // namespace otento::directory
