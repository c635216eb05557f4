#include <wallet/directory/scim_groups.hpp>

#include <wallet/directory/scim_access.hpp>
#include <wallet/store/metadata.hpp>

#include <set>

namespace otento::directory {
namespace {

constexpr std::string_view INSERT_SCIM_GROUP = R"(
    INSERT INTO scim_groups(id, name_key, external_id, document, created_ms, modified_ms,
                            first_name_key)
    VALUES ($1, $2, $3, $4, $5, $5, $2))";

constexpr std::string_view INSERT_MEMBER = R"(
    INSERT INTO scim_members(group_id, member)
    SELECT CAST($1 AS TEXT), id FROM scim_users WHERE id = $2 ON CONFLICT DO NOTHING)";

/// The net effect of a request on a group's members. No ID is in both sets.
struct MemberChange {
    bool removes_others = false;  ///< If true, `added` holds all members.
    std::set<std::string> added{};
    std::set<std::string> removed{};

    void add(std::span<const Item> items) {
        for (const Item& item : items) {
            removed.erase(part_of(item, "value"));
            added.insert(part_of(item, "value"));
        }
    }
    void remove(const std::string& id) {
        added.erase(id);
        removed.insert(id);
    }
};

/// Removes the members that a filter of the form `value eq "a" or value eq "b"` names.
ScimResult<void> remove_filtered(MemberChange& change, const Filter& filter) {
    if (filter.op == Filter::Op::eq && lowercase(filter.path) == "value") {
        change.remove(filter.value);
        return {};
    }
    if (filter.op != Filter::Op::any_of) {
        return Err(ScimError(INVALID_FILTER, "select members with: value eq \"ID\""));
    }
    for (const Filter& operand : filter.operands) {
        TRY_VOID(remove_filtered(change, operand));
    }
    return {};
}

ScimResult<void> fold_operation(MemberChange& change, const PatchOperation& operation) {
    const bool is_removal = operation.op == PatchOperation::Op::remove;
    if (operation.target.part != nullptr) {
        return Err(ScimError(MUTABILITY, "a member cannot be changed; remove it and add another"));
    }
    if (operation.filter) {
        TRY_VOID(remove_filtered(change, *operation.filter));
    } else if (operation.op == PatchOperation::Op::replace || !operation.items) {
        change = {.removes_others = true};
    } else if (is_removal) {
        for (const Item& item : *operation.items) {
            change.remove(part_of(item, "value"));
        }
    }
    if (!is_removal) {
        change.add(*operation.items);
    }
    return {};
}

ScimResult<std::vector<std::string>> member_ids(const ScimContext& context, const std::string& id) {
    TRY(const auto rows,
        context.database.run("SELECT member FROM scim_members WHERE group_id = $1", {id}));
    std::vector<std::string> out;
    for (const sql::Row& row : rows) {
        out.push_back(row.text());
    }
    return out;
}

template <typename Ids>
ScimResult<void> apply_group_roles(const ScimContext& context, const Ids& ids) {
    for (const std::string& id : ids) {
        TRY_VOID(apply_group_role(context, id));
    }
    return {};
}

ScimResult<void> write_members(const ScimContext& context, std::string_view statement,
                               const std::string& group_id, const std::set<std::string>& members) {
    sql::Executions rows;
    for (const std::string& member : members) {
        rows.push_back({group_id, member});
    }
    if (!rows.empty()) {
        TRY_VOID(context.database.write_each(statement, std::move(rows)));
    }
    return {};
}

/// Changes the members of a group whose attributes are already stored, and updates their roles.
/// @param earlier_role  The role that the group gave before the request.
ScimResult<void> change_members(const ScimContext& context, const Resource& group,
                                MemberChange change, users::Role earlier_role) {
    const std::string& id = group.text("id");
    if (change.removes_others) {
        TRY(const auto current, member_ids(context, id));
        for (const std::string& member : current) {
            if (change.added.erase(member) == 0) {
                change.removed.insert(member);
            }
        }
    }
    TRY_VOID(write_members(context, INSERT_MEMBER, id, change.added));
    TRY_VOID(write_members(context, "DELETE FROM scim_members WHERE group_id = $1 AND member = $2",
                           id, change.removed));
    TRY(const users::Role role, role_of_group(context, id));
    // Promotions come first, so that a successor can replace the last administrator.
    if (role != earlier_role) {
        TRY(const auto all, member_ids(context, id));
        TRY_VOID(apply_group_roles(context, all));
    } else if (role != users::Role::user && (may_give_roles(context) || change.removed.empty())) {
        // A promotion that the token may not make must not hold up the removals.
        TRY_VOID(apply_group_roles(context, change.added));
    }
    if (earlier_role != users::Role::user) {
        TRY_VOID(apply_group_roles(context, change.removed));
    }
    return {};
}

/// Takes the members out of a group, as a change that replaces all stored ones.
MemberChange take_members(Resource& group) {
    MemberChange out{.removes_others = true};
    out.add(group.items("members"));
    group.values.erase("members");
    return out;
}

}  // namespace

ScimResult<std::string> create_scim_group(const ScimContext& context, Resource group) {
    MemberChange change = take_members(group);
    group.set("id", store::new_id());
    TRY(auto values, row_values(context, group));
    TRY_VOID(context.database.run(INSERT_SCIM_GROUP, std::move(values)));
    TRY_VOID(change_members(context, group, std::move(change), users::Role::user));
    return group.text("id");
}

ScimResult<void> replace_scim_group(const ScimContext& context, const Resource& before,
                                    Resource after) {
    MemberChange change = take_members(after);
    TRY(const users::Role earlier, role_of_group(context, before.text("id")));
    TRY_VOID(update_resource(context, after));
    return change_members(context, after, std::move(change), earlier);
}

ScimResult<void> patch_scim_group(const ScimContext& context, const Resource& group,
                                  std::span<const PatchOperation> operations) {
    MemberChange change;
    std::vector<PatchOperation> others;
    for (const PatchOperation& operation : operations) {
        if (operation.target.attribute->name == GROUP_TYPE.links) {
            TRY_VOID(fold_operation(change, operation));
        } else {
            others.push_back(operation);
        }
    }
    TRY(const Resource after, apply_patch(group, others));
    TRY(const users::Role earlier, role_of_group(context, group.text("id")));
    TRY_VOID(update_resource(context, after));
    return change_members(context, after, std::move(change), earlier);
}

ScimResult<void> delete_scim_group(const ScimContext& context, const Resource& group) {
    TRY(const users::Role role, role_of_group(context, group.text("id")));
    TRY_VOID(change_members(context, group, {.removes_others = true}, role));
    TRY_VOID(context.database.run("DELETE FROM scim_groups WHERE id = $1", {group.text("id")}));
    return {};
}

}  // namespace otento::directory
