// Reads the bodies of SCIM requests, and applies PATCH operations (RFC 7644, 3.5.2).
#pragma once

#include <wallet/directory/scim_resource.hpp>

namespace otento::directory {

/// The most values of a multi-valued attribute other than a group's members.
inline constexpr size_t SCIM_ITEMS_MAX = 20;

/// One operation on one attribute.
struct PatchOperation {
    enum class Op { add, replace, remove };
    Op op = Op::add;
    Target target{};
    std::optional<Filter> filter{};
    /// The values. A removal that has none removes all; Entra ID lists the members to remove here.
    std::optional<std::vector<Item>> items{};
};

/// Reads the body of a POST or PUT. Skips read-only and unknown attributes.
[[nodiscard]] ScimResult<Resource> read_resource(const ResourceType& type, jsonrpc::Value body);
/// Reads the body of a PATCH. An operation without a path becomes one operation per attribute.
[[nodiscard]] ScimResult<std::vector<PatchOperation>> read_patch(const ResourceType& type,
                                                                 jsonrpc::Value body);
/// Returns a resource after the operations. Fails if it would lack its required attribute.
[[nodiscard]] ScimResult<Resource> apply_patch(Resource resource,
                                               std::span<const PatchOperation> operations);

}  // namespace otento::directory
