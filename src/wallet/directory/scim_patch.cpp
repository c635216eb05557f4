#include <wallet/directory/scim_patch.hpp>

#include <common/base/ascii.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

using PatchOp = PatchOperation::Op;

/// Turns the operations of one request into operations on single attributes.
class PatchReader {
  public:
    explicit PatchReader(const ResourceType& type) : type_(type) {}

    /// Reads the members of an object as paths with values, and skips those that cannot be written.
    ScimResult<void> read_object(PatchOp op, jsonrpc::Value object,
                                 bool may_have_extension = true) {
        if (!object.is_object()) {
            return Err(ScimError(INVALID_VALUE, "a value without a path must be an object"));
        }
        for (auto member = object.begin(); member != object.end(); ++member) {
            if (may_have_extension && equal_ignoring_case(member.key(), ENTERPRISE_SCHEMA)) {
                TRY_VOID(read_extension(op, *member));
                continue;
            }
            TRY(PatchPath path, parse_patch_path(member.key()));
            const Target target = find_target(type_, path.attribute);
            if (target.attribute != nullptr && !target.attribute->read_only) {
                TRY_VOID(append({op, target, std::move(path.filter)}, *member));
            }
        }
        return {};
    }

    ScimResult<void> read_path(PatchOp op, std::string_view text,
                               std::optional<jsonrpc::Value> value) {
        if (equal_ignoring_case(text, ENTERPRISE_SCHEMA)) {
            return read_extension(op, op == PatchOp::remove ? std::nullopt : value);
        }
        TRY(PatchPath path, parse_patch_path(text));
        const Target target = find_target(type_, path.attribute);
        if (target.attribute == nullptr) {
            if (is_ignored_path(path.attribute)) {
                return {};
            }
            return Err(ScimError(INVALID_PATH,
                                 fmt::format("a {} has no attribute '{}'; /Schemas lists them",
                                             type_.name, path.attribute)));
        }
        if (target.attribute->read_only) {
            return Err(
                ScimError(MUTABILITY, fmt::format("{} is read-only", target.attribute->name)));
        }
        if (op == PatchOp::remove && target.attribute->name == type_.key) {
            return Err(ScimError(MUTABILITY,
                                 fmt::format("{} is required and cannot be removed", type_.key)));
        }
        return append({op, target, std::move(path.filter)}, value);
    }

    std::vector<PatchOperation> operations;

  private:
    ScimResult<void> read_extension(PatchOp op, std::optional<jsonrpc::Value> value) {
        if (value && !value->is_null()) {
            return read_object(op, *value, false);
        }
        for (const Target& target : expand_path(type_, ENTERPRISE_SCHEMA)) {
            TRY_VOID(append({op, target}, std::nullopt));
        }
        return {};
    }

    ScimResult<void> append(PatchOperation operation, std::optional<jsonrpc::Value> value) {
        const Attribute& attribute = *operation.target.attribute;
        if (operation.filter && !attribute.multi_valued) {
            return Err(ScimError(
                INVALID_PATH, fmt::format("{} has one value and takes no filter", attribute.name)));
        }
        if (value && (operation.op != PatchOp::remove || attribute.multi_valued)) {
            TRY(operation.items, read_items(operation.target, *value));
        }
        if (operation.op != PatchOp::remove && (!operation.items || operation.items->empty())) {
            // An empty value means that the attribute has none (RFC 7643, 2.5).
            if (operation.op == PatchOp::add && attribute.multi_valued) {
                return {};
            }
            operation.op = PatchOp::remove;
            operation.items.reset();
        }
        operations.push_back(std::move(operation));
        return {};
    }

    const ResourceType& type_;
};

/// Sets the sub-attributes that a filter of the form `a eq "x" and b eq "y"` demands. Returns false
/// for any other filter.
bool fill_from_filter(const Attribute& attribute, const Filter& filter, Item& item) {
    if (filter.op == Filter::Op::all_of) {
        return std::ranges::all_of(filter.operands, [&](const Filter& operand) {
            return fill_from_filter(attribute, operand, item);
        });
    }
    const SubAttribute* const part = find_part(attribute, filter.path);
    if (filter.op != Filter::Op::eq || part == nullptr ||
        filter.value.size() > SCIM_VALUE_BYTES_MAX) {
        return false;
    }
    if (part->type == ValueType::boolean) {
        item[part->name] = equal_ignoring_case(filter.value, "true") ? "true" : "false";
    } else {
        item[part->name] = filter.value;
    }
    return true;
}

/// Copies the sub-attributes of `source` into one item. Only one item may be primary.
void merge_item(std::vector<Item>& items, size_t index, const Item& source) {
    if (part_of(source, "primary") == "true") {
        for (Item& item : items) {
            if (item.contains("primary")) {
                item["primary"] = "false";
            }
        }
    }
    for (const auto& [name, text] : source) {
        if (text.empty()) {
            items[index].erase(name);
        } else {
            items[index][name] = text;
        }
    }
}

bool is_selected(const PatchOperation& operation, const Item& item) {
    return !operation.filter || item_matches(*operation.target.attribute, item, *operation.filter);
}

void remove_items(std::vector<Item>& items, const PatchOperation& operation) {
    for (Item& item : items) {
        const auto has_same_value = [&](const Item& listed) {
            return equal_ignoring_case(part_of(listed, "value"), part_of(item, "value"));
        };
        if (!is_selected(operation, item)) {
            continue;
        }
        if (operation.target.part != nullptr) {
            item.erase(operation.target.part->name);
        } else if (!operation.items || std::ranges::any_of(*operation.items, has_same_value)) {
            item.clear();
        }
    }
}

/// Changes the selected items. If there are none, it adds one, because Entra ID sets a first
/// address with the path `emails[type eq "work"].value`.
ScimResult<void> change_items(std::vector<Item>& items, const PatchOperation& operation) {
    const Item& source = operation.items->front();
    bool found = false;
    for (size_t i = 0; i < items.size(); ++i) {
        if (is_selected(operation, items[i])) {
            merge_item(items, i, source);
            found = true;
        }
    }
    if (found) {
        return {};
    }
    Item added;
    if (operation.filter &&
        !fill_from_filter(*operation.target.attribute, *operation.filter, added)) {
        return Err(ScimError(NO_TARGET, "no value matches the filter of the path"));
    }
    items.emplace_back();
    merge_item(items, items.size() - 1, added);
    merge_item(items, items.size() - 1, source);
    return {};
}

ScimResult<void> apply_operation(Resource& resource, const PatchOperation& operation) {
    const Attribute& attribute = *operation.target.attribute;
    std::vector<Item>& items = resource.values[attribute.name];
    const bool is_limited = attribute.name != resource.type->links;
    const auto too_many = [&] {
        return Err(ScimError(INVALID_VALUE, fmt::format("{} may have at most {} values",
                                                        attribute.name, SCIM_ITEMS_MAX)));
    };
    if (is_limited && operation.items && operation.items->size() > SCIM_ITEMS_MAX) {
        return too_many();
    }
    if (operation.op == PatchOp::remove) {
        remove_items(items, operation);
    } else if (!attribute.multi_valued || operation.filter || operation.target.part != nullptr) {
        TRY_VOID(change_items(items, operation));
    } else if (!is_limited) {
        items = *operation.items;
    } else {
        items.resize(operation.op == PatchOp::replace ? 0 : items.size());
        for (const Item& source : *operation.items) {
            if (std::ranges::count(items, source) == 0) {
                items.emplace_back();
                merge_item(items, items.size() - 1, source);
            }
        }
    }
    std::erase_if(items, [](const Item& item) { return item.empty(); });
    if (is_limited && items.size() > SCIM_ITEMS_MAX) {
        return too_many();
    }
    return {};
}

/// Removes duplicates, and items that have no `value`.
void drop_useless_items(std::vector<Item>& items) {
    for (Item& item : std::exchange(items, {})) {
        if (item.contains("value") && std::ranges::count(items, item) == 0) {
            items.push_back(std::move(item));
        }
    }
}

ScimResult<void> read_operation(PatchReader& reader, jsonrpc::Value operation) {
    const auto name = member_of(operation, "op");
    // Entra ID capitalizes the names.
    const std::string text = name ? lowercase(name->text()) : "";
    if (text != "add" && text != "replace" && text != "remove") {
        return Err(ScimError(INVALID_SYNTAX, "op must be add, replace or remove"));
    }
    const PatchOp op = text == "add"       ? PatchOp::add
                       : text == "replace" ? PatchOp::replace
                                           : PatchOp::remove;
    const auto path = member_of(operation, "path");
    const auto value = member_of(operation, "value");
    if (path && !path->is_string()) {
        return Err(ScimError(INVALID_PATH, "path must be a string"));
    }
    const bool has_path = path && !path->text().empty();
    if (op != PatchOp::remove && !value && !(has_path && operation.find("value"))) {
        return Err(ScimError(INVALID_VALUE, fmt::format("the operation {} needs a value", text)));
    }
    if (has_path) {
        return reader.read_path(op, path->text(), value);
    }
    if (op == PatchOp::remove) {
        return Err(ScimError(NO_TARGET, "the operation remove needs a path"));
    }
    return reader.read_object(op, *value);
}

}  // namespace

ScimResult<Resource> read_resource(const ResourceType& type, jsonrpc::Value body) {
    PatchReader reader(type);
    TRY_VOID(reader.read_object(PatchOp::replace, body));
    return apply_patch({.type = &type}, reader.operations);
}

ScimResult<std::vector<PatchOperation>> read_patch(const ResourceType& type, jsonrpc::Value body) {
    const auto operations = member_of(body, "Operations");
    if (!operations || !operations->is_array() || operations->size() == 0) {
        return Err(ScimError(INVALID_SYNTAX, "Operations must be an array that is not empty"));
    }
    PatchReader reader(type);
    for (const jsonrpc::Value operation : *operations) {
        TRY_VOID(read_operation(reader, operation));
    }
    return std::move(reader.operations);
}

ScimResult<Resource> apply_patch(Resource resource, std::span<const PatchOperation> operations) {
    for (const PatchOperation& operation : operations) {
        TRY_VOID(apply_operation(resource, operation));
    }
    for (const Attribute& attribute : resource.type->attributes) {
        if (attribute.multi_valued && attribute.name != resource.type->links) {
            drop_useless_items(resource.values[attribute.name]);
        }
    }
    std::erase_if(resource.values, [](const auto& pair) { return pair.second.empty(); });
    if (users::trim_spaces(resource.text(resource.type->key)).empty()) {
        return Err(ScimError(INVALID_VALUE, fmt::format("{} is required", resource.type->key)));
    }
    return resource;
}

}  // namespace otento::directory
