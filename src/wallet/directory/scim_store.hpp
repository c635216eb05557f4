// Reads and searches the stored SCIM users and groups, and writes the columns that both share.
#pragma once

#include <wallet/directory/scim_resource.hpp>
#include <wallet/users/users.hpp>

namespace otento::directory {

/// What a SCIM request works with.
struct ScimContext {
    sql::Database& database;
    custody::Signer& signer;
    /// The administrator who created the token. Audit events and proposals carry their name.
    const users::User& admin;
    std::string_view admin_group{};
    std::string_view auditor_group{};
    std::string base_url{};  ///< The URL of the SCIM endpoint, without a slash at its end.
};

/// Returns a resource with its `id` and `meta`, but without its groups or members. Fails with
/// status 404 if it does not exist.
[[nodiscard]] ScimResult<Resource> load_resource(const ScimContext& context,
                                                 const ResourceType& type, const std::string& id);
/// Writes a stored resource, with its groups or members if they are selected.
[[nodiscard]] ScimResult<void> write_with_links(jsonrpc::Writer& out, const ScimContext& context,
                                                Resource resource, const Selection& selection);

struct ResourceQuery {
    std::optional<Filter> filter{};
    uint64_t offset = 0;
    uint64_t count = 0;
};
struct ResourcePage {
    uint64_t total = 0;  ///< The number of matches on all pages.
    std::vector<Resource> resources{};
};
/// Returns the matching resources as load_resource() does, oldest first. A filter that requires an
/// ID, a name, an address, a membership or a time of change uses an index. Others read all rows.
[[nodiscard]] ScimResult<ResourcePage> find_resources(const ScimContext& context,
                                                      const ResourceType& type,
                                                      const ResourceQuery& query);

/// Returns the values of the columns id, name_key, external_id, document and modified_ms. Fails if
/// another resource has the same name.
[[nodiscard]] ScimResult<std::vector<sql::Value>> row_values(const ScimContext& context,
                                                             const Resource& resource);
/// Stores the attributes of an existing resource, and the current time as that of its last change.
[[nodiscard]] ScimResult<void> update_resource(const ScimContext& context,
                                               const Resource& resource);

/// Runs `work` in a transaction that holds the lock of users::lock_users().
template <typename Work>
auto transact_on_users(const ScimContext& context, const Work& work) -> decltype(work()) {
    return sql::transact(context.database, [&]() -> decltype(work()) {
        TRY_VOID(users::lock_users(context.database));
        return work();
    });
}

}  // namespace otento::directory
