#include <wallet/directory/scim_resource.hpp>

#include <common/base/ascii.hpp>
#include <common/base/utc_time.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

const std::string& no_text() {
    static const std::string EMPTY;
    return EMPTY;
}

/// Describes the text that a target holds. A complex attribute is compared by its `value`.
SubAttribute compared_part(const Target& target) {
    if (target.part != nullptr) {
        return *target.part;
    }
    const Attribute& attribute = *target.attribute;
    const SubAttribute* const value = find_part(attribute, "value");
    return value != nullptr ? *value : SubAttribute{"", attribute.type, attribute.case_exact};
}

ScimResult<std::string> read_text(std::string_view name, ValueType type, jsonrpc::Value value) {
    if (value.is_null()) {
        return std::string();
    }
    if (type == ValueType::boolean) {
        // Entra ID sends the strings "True" and "False".
        std::string text = lowercase(value.text());
        if (text != "true" && text != "false") {
            return Err(ScimError(INVALID_VALUE, fmt::format("{} must be true or false", name)));
        }
        return text;
    }
    const bool is_text = value.is_string() || value.kind() == jsonrpc::Kind::number;
    if (!is_text || value.text().size() > SCIM_VALUE_BYTES_MAX || value.text().contains('\0')) {
        return Err(ScimError(
            INVALID_VALUE, fmt::format("{} must be a string of at most {} bytes, without NUL", name,
                                       SCIM_VALUE_BYTES_MAX)));
    }
    return std::string(value.text());
}

ScimResult<Item> read_complex_item(const Attribute& attribute, jsonrpc::Value value) {
    if (!value.is_object()) {
        return Err(ScimError(INVALID_VALUE,
                             fmt::format("a value of {} must be an object", attribute.name)));
    }
    Item out;
    for (auto member = value.begin(); member != value.end(); ++member) {
        if (const SubAttribute* const part = find_part(attribute, member.key())) {
            TRY(out[part->name], read_text(part->name, part->type, *member));
        }
    }
    return out;
}

void write_text(jsonrpc::Writer& out, ValueType type, const std::string& text) {
    if (type == ValueType::boolean) {
        out.boolean(text == "true");
    } else {
        out.string(text);
    }
}

void write_attribute(jsonrpc::Writer& out, const Attribute& attribute, std::span<const Item> items,
                     const Selection& selection) {
    out.key(attribute.name);
    if (attribute.type != ValueType::complex) {
        write_text(out, attribute.type, part_of(items[0], ""));
        return;
    }
    if (attribute.multi_valued) {
        out.begin_array();
    }
    for (const Item& item : items) {
        out.begin_object();
        for (const SubAttribute& part : attribute.parts) {
            const std::string& text = part_of(item, part.name);
            if (!text.empty() && selection.has(attribute, &part)) {
                write_text(out.key(part.name), part.type, text);
            }
        }
        out.end_object();
    }
    if (attribute.multi_valued) {
        out.end_array();
    }
}

template <typename T>
bool is_in_order(Filter::Op op, const T& stored, const T& wanted) {
    switch (op) {
        case Filter::Op::eq:
            return stored == wanted;
        case Filter::Op::gt:
            return stored > wanted;
        case Filter::Op::ge:
            return stored >= wanted;
        case Filter::Op::lt:
            return stored < wanted;
        case Filter::Op::le:
            return stored <= wanted;
        default:
            return op == Filter::Op::ne && stored != wanted;
    }
}

bool compare_part(const SubAttribute& part, const Item& item, const Filter& filter) {
    if (filter.op == Filter::Op::pr) {
        return part.name.empty() ? !item.empty() : item.contains(part.name);
    }
    const std::string& text = part_of(item, part.name);
    if (text.empty()) {
        return filter.op == Filter::Op::ne;
    }
    if (part.type == ValueType::date_time) {
        const auto time = parse_utc_time(filter.value);
        return time && is_in_order(filter.op, parse_utc_time(text).value_or(0), *time);
    }
    const std::string stored = part.case_exact ? text : lowercase(text);
    const std::string wanted = part.case_exact ? filter.value : lowercase(filter.value);
    return filter.op == Filter::Op::co   ? stored.contains(wanted)
           : filter.op == Filter::Op::sw ? stored.starts_with(wanted)
           : filter.op == Filter::Op::ew ? stored.ends_with(wanted)
                                         : is_in_order(filter.op, stored, wanted);
}

/// Evaluates "and", "or" and "not", and calls `leaf` for the other operations.
template <typename Leaf>
bool evaluate_logic(const Filter& filter, const Leaf& leaf) {
    const auto operand_matches = [&](const Filter& one) { return evaluate_logic(one, leaf); };
    switch (filter.op) {
        case Filter::Op::all_of:
            return std::ranges::all_of(filter.operands, operand_matches);
        case Filter::Op::any_of:
            return std::ranges::any_of(filter.operands, operand_matches);
        case Filter::Op::negation:
            return !evaluate_logic(filter.operands[0], leaf);
        default:
            return leaf(filter);
    }
}

}  // namespace

const std::string& part_of(const Item& item, std::string_view name) {
    const auto found = item.find(name);
    return found == item.end() ? no_text() : found->second;
}

std::string lowercase(std::string_view text) {
    std::string out(text);
    std::ranges::transform(out, out.begin(), lower);
    return out;
}

std::span<const Item> Resource::items(std::string_view name) const {
    const auto found = values.find(name);
    return found == values.end() ? std::span<const Item>() : std::span(found->second);
}

const std::string& Resource::text(std::string_view name, std::string_view part) const {
    const std::span<const Item> all = items(name);
    return all.empty() ? no_text() : part_of(all[0], part);
}

std::optional<jsonrpc::Value> member_of(jsonrpc::Value object, std::string_view name) {
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (equal_ignoring_case(member.key(), name) && !(*member).is_null()) {
            return *member;
        }
    }
    return std::nullopt;
}

ScimResult<std::vector<Item>> read_items(const Target& target, jsonrpc::Value value) {
    const Attribute& attribute = *target.attribute;
    std::vector<Item> out;
    if (target.part != nullptr || attribute.type != ValueType::complex) {
        // Older versions of Entra ID wrap a simple value as [{"value": ...}].
        if (value.is_array() && value.size() == 1) {
            value = member_of(*value.begin(), "value").value_or(value);
        }
        const SubAttribute part = compared_part(target);
        TRY(std::string text, read_text(attribute.name, part.type, value));
        if (!text.empty()) {
            out.push_back({{part.name, std::move(text)}});
        }
    } else if (value.is_array() && attribute.multi_valued) {
        for (const jsonrpc::Value element : value) {
            TRY(Item item, read_complex_item(attribute, element));
            out.push_back(std::move(item));
        }
    } else if (!value.is_null()) {
        TRY(Item item, read_complex_item(attribute, value));
        out.push_back(std::move(item));
    }
    return out;
}

bool Selection::has(const Attribute& attribute, const SubAttribute* part) const {
    const auto includes = [&](const Target& target) {
        return target.attribute == &attribute &&
               (target.part == nullptr || part == nullptr || target.part == part);
    };
    const auto excludes = [&](const Target& target) {
        return target.attribute == &attribute && (target.part == nullptr || target.part == part);
    };
    return attribute.name == "id" || ((!included || std::ranges::any_of(*included, includes)) &&
                                      std::ranges::none_of(excluded, excludes));
}

void write_resource(jsonrpc::Writer& out, const Resource& resource, const Selection& selection) {
    write_resource_members(out.begin_object(), resource, selection);
    out.end_object();
}

void write_resource_members(jsonrpc::Writer& out, const Resource& resource,
                            const Selection& selection) {
    const auto is_written = [&](const Attribute& attribute) {
        return !resource.items(attribute.name).empty() && selection.has(attribute);
    };
    const auto write_all = [&](bool of_extension) {
        for (const Attribute& attribute : resource.type->attributes) {
            if ((attribute.origin == Origin::enterprise) == of_extension && is_written(attribute)) {
                write_attribute(out, attribute, resource.items(attribute.name), selection);
            }
        }
    };
    const bool has_extension =
        std::ranges::any_of(resource.type->attributes, [&](const Attribute& attribute) {
            return attribute.origin == Origin::enterprise && is_written(attribute);
        });
    out.key("schemas").begin_array().string(resource.type->schema);
    if (has_extension) {
        out.string(ENTERPRISE_SCHEMA);
    }
    out.end_array();
    write_all(false);
    if (has_extension) {
        out.key(ENTERPRISE_SCHEMA).begin_object();
        write_all(true);
        out.end_object();
    }
}

ScimResult<void> check_filter(const ResourceType& type, const Filter& filter) {
    if (filter.path.empty()) {
        for (const Filter& operand : filter.operands) {
            TRY_VOID(check_filter(type, operand));
        }
    } else if (find_target(type, filter.path).attribute == nullptr &&
               !is_ignored_path(filter.path)) {
        return Err(
            ScimError(INVALID_FILTER, fmt::format("a {} has no attribute '{}'; /Schemas lists them",
                                                  type.name, filter.path)));
    }
    return {};
}

bool matches(const Resource& resource, const Filter& filter) {
    return evaluate_logic(filter, [&](const Filter& leaf) {
        const Target target = find_target(*resource.type, leaf.path);
        if (target.attribute == nullptr) {
            return false;
        }
        const std::span<const Item> items = resource.items(target.attribute->name);
        if (items.empty()) {
            return leaf.op == Filter::Op::ne;
        }
        return std::ranges::any_of(items, [&](const Item& item) {
            return leaf.op == Filter::Op::item
                       ? item_matches(*target.attribute, item, leaf.operands[0])
                       : compare_part(compared_part(target), item, leaf);
        });
    });
}

bool item_matches(const Attribute& attribute, const Item& item, const Filter& filter) {
    return evaluate_logic(filter, [&](const Filter& leaf) {
        const SubAttribute* const part = find_part(attribute, leaf.path);
        return part != nullptr && compare_part(*part, item, leaf);
    });
}

}  // namespace otento::directory
