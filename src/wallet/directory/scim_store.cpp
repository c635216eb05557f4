#include <wallet/directory/scim_store.hpp>

#include <common/base/clock.hpp>
#include <common/base/utc_time.hpp>
#include <wallet/directory/scim_patch.hpp>
#include <wallet/store/metadata.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

constexpr std::string_view RESOURCE_COLUMNS = "r.id, r.document, r.created_ms, r.modified_ms";

constexpr std::string_view SELECT_GROUPS = R"(
    SELECT g.id, g.document FROM scim_members m JOIN scim_groups g ON g.id = m.group_id
    WHERE m.member = $1 ORDER BY g.id)";
constexpr std::string_view SELECT_MEMBERS =
    "SELECT member AS id FROM scim_members WHERE group_id = $1 ORDER BY member";

/// An SQL condition with one parameter that all matches of a filter satisfy.
struct RowCondition {
    std::string_view sql = "modified_ms >= $1";
    sql::Value value = int64_t{0};
};

std::string timestamp_text(int64_t unix_ms) {
    std::string out = utc_time_text(static_cast<uint64_t>(unix_ms / 1'000));
    return out.insert(out.size() - 1, fmt::format(".{:03}", unix_ms % 1'000));
}

ScimResult<Resource> parse_document(const ResourceType& type, std::string text) {
    const auto document = jsonrpc::parse(std::move(text));
    if (!document) {
        return Err(ScimError(500, "a stored SCIM resource is damaged; restore the database"));
    }
    return read_resource(type, document->root());
}

ScimResult<Resource> resource_of_row(const ScimContext& context, const ResourceType& type,
                                     const sql::Row& row) {
    TRY(Resource out, parse_document(type, row.text("document")));
    out.set("id", row.text("id"));
    out.values["meta"] = {
        {{"resourceType", std::string(type.name)},
         {"created", timestamp_text(row.number("created_ms"))},
         {"lastModified", timestamp_text(row.number("modified_ms"))},
         {"location", fmt::format("{}{}/{}", context.base_url, type.endpoint, row.text("id"))}}};
    return out;
}

Item link_to(const ScimContext& context, const ResourceType& type, const std::string& id) {
    Item out;
    out.emplace("value", id);
    out.emplace("$ref", fmt::format("{}{}/{}", context.base_url, type.endpoint, id));
    return out;
}

/// Adds a user's groups or a group's members to a resource.
ScimResult<void> load_links(const ScimContext& context, Resource& resource) {
    const bool is_user = resource.type == &USER_TYPE;
    TRY(const auto rows,
        context.database.run(is_user ? SELECT_GROUPS : SELECT_MEMBERS, {resource.text("id")}));
    std::vector<Item> items;
    items.reserve(rows.size());
    for (const sql::Row& row : rows) {
        items.push_back(link_to(context, is_user ? GROUP_TYPE : USER_TYPE, row.text("id")));
        if (is_user) {
            TRY(const Resource group, parse_document(GROUP_TYPE, row.text("document")));
            items.back()["display"] = group.text(GROUP_TYPE.key);
        }
    }
    resource.values[resource.type->links] = std::move(items);
    return {};
}

/// Writes the attribute `members` straight from the rows, because a group may hold all users.
ScimResult<void> write_group_members(jsonrpc::Writer& out, const ScimContext& context,
                                     const std::string& id, const Selection& selection) {
    TRY(const auto rows, context.database.run(SELECT_MEMBERS, {id}));
    const Attribute& members = *find_target(GROUP_TYPE, GROUP_TYPE.links).attribute;
    const bool has_value = selection.has(members, find_part(members, "value"));
    const bool has_reference = selection.has(members, find_part(members, "$ref"));
    std::string url = fmt::format("{}{}/", context.base_url, USER_TYPE.endpoint);
    const size_t prefix_size = url.size();
    out.key(members.name).begin_array();
    for (const sql::Row& row : rows) {
        url.resize(prefix_size);
        url += row.text();
        out.begin_object();
        if (has_value) {
            out.key("value").string(std::string_view(url).substr(prefix_size));
        }
        if (has_reference) {
            out.key("$ref").string(url);
        }
        out.end_object();
    }
    out.end_array();
    return {};
}

/// Returns the target of a comparison. `parent` is the attribute whose brackets enclose it, if any.
Target compared_target(const ResourceType& type, const Filter& filter, const Attribute* parent) {
    if (parent == nullptr) {
        return find_target(type, filter.path);
    }
    const SubAttribute* const part = find_part(*parent, filter.path);
    return part == nullptr ? Target{} : Target{.attribute = parent, .part = part};
}

bool is_main_value(const Target& target) {
    return target.attribute != nullptr && (target.part == nullptr || target.part->name == "value");
}

/// Returns the condition for an equality that the filter requires and that an index answers.
std::optional<RowCondition> indexed_condition(const ResourceType& type, const Filter& filter,
                                              const Attribute* parent = nullptr) {
    const Target target = compared_target(type, filter, parent);
    if (filter.op == Filter::Op::all_of || filter.op == Filter::Op::item) {
        for (const Filter& operand : filter.operands) {
            const Attribute* const scope =
                filter.op == Filter::Op::item ? target.attribute : parent;
            if (auto found = indexed_condition(type, operand, scope)) {
                return found;
            }
        }
    }
    if (filter.op != Filter::Op::eq || !is_main_value(target)) {
        return std::nullopt;
    }
    const std::pair<std::string_view, std::string_view> conditions[] = {
        {"id", "id = $1"},
        {type.key, "name_key = $1"},
        {"externalId", "external_id = $1"},
        {"emails", "id IN (SELECT id FROM scim_emails WHERE email = $1)"},
        {"groups", "id IN (SELECT member FROM scim_members WHERE group_id = $1)"},
        {"members", "id IN (SELECT group_id FROM scim_members WHERE member = $1)"}};
    for (const auto& [name, condition] : conditions) {
        if (target.attribute->name == name) {
            const bool is_folded = name == type.key || name == "emails";
            return RowCondition{condition, is_folded ? lowercase(filter.value) : filter.value};
        }
    }
    return std::nullopt;
}

/// Returns the condition that selects exactly the matches, if the filter is absent or only asks for
/// changes since a time.
std::optional<RowCondition> exact_condition(const ResourceType& type,
                                            const std::optional<Filter>& filter) {
    if (!filter) {
        return RowCondition{};
    }
    const SubAttribute* const part = find_target(type, filter->path).part;
    const auto time_ns = parse_utc_time(filter->value);
    if (part == nullptr || part->name != "lastModified" || !time_ns ||
        (filter->op != Filter::Op::gt && filter->op != Filter::Op::ge)) {
        return std::nullopt;
    }
    const uint64_t first_ns = *time_ns + (filter->op == Filter::Op::gt ? 1 : 0);
    return RowCondition{.value = static_cast<int64_t>((first_ns + NS_PER_MS - 1) / NS_PER_MS)};
}

/// The groups or members that a filter needs.
struct LinkUse {
    bool needs_all = false;
    std::vector<std::string> ids{};  ///< The IDs that the filter compares for equality.
};

void collect_link_use(const ResourceType& type, const Filter& filter, LinkUse& use) {
    if (filter.path.empty()) {
        for (const Filter& operand : filter.operands) {
            collect_link_use(type, operand, use);
        }
        return;
    }
    const Attribute* const attribute = find_target(type, filter.path).attribute;
    if (attribute == nullptr || attribute->name != type.links) {
        return;
    }
    const bool has_brackets = filter.op == Filter::Op::item;
    const Filter& leaf = has_brackets ? filter.operands[0] : filter;
    if (&type == &GROUP_TYPE && leaf.op == Filter::Op::eq &&
        is_main_value(compared_target(type, leaf, has_brackets ? attribute : nullptr))) {
        use.ids.push_back(leaf.value);
    } else {
        use.needs_all = true;
    }
}

ScimResult<bool> row_matches(const ScimContext& context, Resource& resource, const Filter& filter,
                             const LinkUse& use) {
    const std::string_view links = resource.type->links;
    for (const std::string& id : use.ids) {
        TRY(const auto rows,
            context.database.run("SELECT 1 FROM scim_members WHERE group_id = $1 AND member = $2",
                                 {resource.text("id"), id}));
        if (!rows.empty()) {
            resource.values[links].push_back(link_to(context, USER_TYPE, id));
        }
    }
    if (use.needs_all) {
        TRY_VOID(load_links(context, resource));
    }
    const bool out = matches(resource, filter);
    resource.values.erase(links);
    return out;
}

/// Reads a page whose rows a condition selects. The skipped rows are read only from the index.
ScimResult<ResourcePage> read_exact_page(const ScimContext& context, const ResourceType& type,
                                         const ResourceQuery& query,
                                         const RowCondition& condition) {
    TRY(const auto counts, context.database.run(fmt::format("SELECT count(*) FROM {} WHERE {}",
                                                            type.table, condition.sql),
                                                {condition.value}));
    const std::string statement = fmt::format(
        "SELECT {0} FROM (SELECT id FROM {1} WHERE {2} ORDER BY created_ms, id LIMIT $2 OFFSET $3) "
        "page CROSS JOIN {1} r WHERE r.id = page.id ORDER BY r.created_ms, r.id",
        RESOURCE_COLUMNS, type.table, condition.sql);
    TRY(const auto rows,
        context.database.run(statement, {condition.value, static_cast<int64_t>(query.count),
                                         static_cast<int64_t>(query.offset)}));
    ResourcePage out{.total = counts[0].natural()};
    for (const sql::Row& row : rows) {
        TRY(Resource resource, resource_of_row(context, type, row));
        out.resources.push_back(std::move(resource));
    }
    return out;
}

}  // namespace

ScimResult<Resource> load_resource(const ScimContext& context, const ResourceType& type,
                                   const std::string& id) {
    TRY(const auto rows, context.database.run(fmt::format("SELECT {} FROM {} r WHERE r.id = $1",
                                                          RESOURCE_COLUMNS, type.table),
                                              {id}));
    if (rows.empty()) {
        return Err(ScimError(404, fmt::format("no {} has this ID", type.name)));
    }
    return resource_of_row(context, type, rows[0]);
}

ScimResult<void> write_with_links(jsonrpc::Writer& out, const ScimContext& context,
                                  Resource resource, const Selection& selection) {
    const Attribute& links = *find_target(*resource.type, resource.type->links).attribute;
    const bool is_user = resource.type == &USER_TYPE;
    if (is_user && selection.has(links)) {
        TRY_VOID(load_links(context, resource));
    }
    write_resource_members(out.begin_object(), resource, selection);
    if (!is_user && selection.has(links)) {
        TRY_VOID(write_group_members(out, context, resource.text("id"), selection));
    }
    out.end_object();
    return {};
}

ScimResult<ResourcePage> find_resources(const ScimContext& context, const ResourceType& type,
                                        const ResourceQuery& query) {
    if (const auto exact = exact_condition(type, query.filter)) {
        return read_exact_page(context, type, query, *exact);
    }
    const Filter& filter = *query.filter;
    const RowCondition condition = indexed_condition(type, filter).value_or(RowCondition{});
    TRY(const auto rows,
        context.database.run(fmt::format("SELECT {} FROM {} r WHERE {} ORDER BY created_ms, id",
                                         RESOURCE_COLUMNS, type.table, condition.sql),
                             {condition.value}));
    LinkUse use;
    collect_link_use(type, filter, use);
    ResourcePage out;
    for (const sql::Row& row : rows) {
        TRY(Resource resource, resource_of_row(context, type, row));
        TRY(const bool is_match, row_matches(context, resource, filter, use));
        if (is_match && out.total++ >= query.offset && out.resources.size() < query.count) {
            out.resources.push_back(std::move(resource));
        }
    }
    return out;
}

ScimResult<std::vector<sql::Value>> row_values(const ScimContext& context,
                                               const Resource& resource) {
    const ResourceType& type = *resource.type;
    const std::string& id = resource.text("id");
    const std::string name_key = lowercase(resource.text(type.key));
    TRY(const auto others,
        context.database.run(
            fmt::format("SELECT 1 FROM {} WHERE name_key = $1 AND id <> $2", type.table),
            {name_key, id}));
    if (!others.empty()) {
        return Err(ScimError(UNIQUENESS, fmt::format("another {} has the {} '{}'", type.name,
                                                     type.key, resource.text(type.key))));
    }
    Resource stored = resource;
    for (const std::string_view name : {std::string_view("id"), {"meta"}, type.links}) {
        stored.values.erase(name);
    }
    jsonrpc::Writer document;
    write_resource(document, stored, {});
    return std::vector<sql::Value>{id, name_key, resource.text("externalId"), document.take(),
                                   static_cast<int64_t>(store::now_ms())};
}

ScimResult<void> update_resource(const ScimContext& context, const Resource& resource) {
    TRY(auto values, row_values(context, resource));
    TRY_VOID(context.database.run(
        fmt::format(
            "UPDATE {} SET name_key = $2, external_id = $3, document = $4, modified_ms = $5 "
            "WHERE id = $1",
            resource.type->table),
        std::move(values)));
    return {};
}

}  // namespace otento::directory
