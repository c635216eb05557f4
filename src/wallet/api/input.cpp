#include <wallet/api/input.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <wallet/api/login.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <ranges>

namespace otento::api {
namespace {

using Type = Field::Type;

Outcome<FieldValues> read_query(std::string_view target, std::span<const Field> fields) {
    FieldValues out;
    std::string_view rest = target.substr(std::min(target.find('?'), target.size() - 1) + 1);
    while (!rest.empty()) {
        const std::string_view pair = rest.substr(0, rest.find('&'));
        rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
        const size_t equals = std::min(pair.find('='), pair.size());
        const std::string name = url_decode(pair.substr(0, equals));
        if (std::ranges::count(fields, name, &Field::name) == 0 && name != LANGUAGE_PARAMETER) {
            return fail(INVALID_REQUEST,
                        msg::unknown_field({.name = users::valid_prefix(name, 100)}));
        }
        out[name] = {url_decode(pair.substr(std::min(pair.size(), equals + 1)))};
    }
    return out;
}

FieldValues read_form(const std::string& body, std::span<const Field> fields) {
    FieldValues out;
    const std::string pairs = "?" + body;
    for (const Field& field : fields) {
        if (std::string value = query_value(pairs, field.name); !value.empty()) {
            out[field.name] = {std::move(value)};
        }
    }
    return out;
}

/// Writes an object, in which every value that is not an object becomes its text, and null is
/// absent.
void write_texts(jsonrpc::Writer& out, jsonrpc::Value value) {
    if (!value.is_object()) {
        out.string(value.text());
        return;
    }
    out.begin_object();
    for (auto member = value.begin(); member != value.end(); ++member) {
        if (!(*member).is_null()) {
            write_texts(out.key(member.key()), *member);
        }
    }
    out.end_object();
}

Outcome<std::vector<std::string>> read_member(const Field& field, jsonrpc::Value member) {
    if (field.is_list() != member.is_array() || member.is_object()) {
        return fail(INVALID_REQUEST, field.is_list() ? msg::field_not_array({.name = field.name})
                                                     : msg::field_not_string({.name = field.name}));
    }
    std::vector<std::string> out;
    if (!field.is_list()) {
        out.emplace_back(member.text());
    }
    for (const jsonrpc::Value element : member) {
        if (element.is_object() ? field.type != Type::objects : !element.is_string()) {
            return fail(INVALID_REQUEST, msg::field_not_strings({.name = field.name}));
        }
        jsonrpc::Writer json;
        write_texts(json, element);
        out.emplace_back(element.is_object() ? json.view() : element.text());
    }
    return out;
}

Outcome<FieldValues> read_body(const net::HttpRequest& http, std::span<const Field> fields) {
    const auto document = jsonrpc::parse(http.body.empty() ? "{}" : std::string(http.body));
    // Generated clients send no content type if the route has no fields.
    const bool is_json = http.content_type.starts_with("application/json") ||
                         (http.body.empty() && http.content_type.empty());
    if (!is_json || !document || !document->root().is_object()) {
        return fail(INVALID_REQUEST, msg::body_not_object());
    }
    FieldValues out;
    const jsonrpc::Value root = document->root();
    for (auto member = root.begin(); member != root.end(); ++member) {
        const auto field = std::ranges::find(fields, member.key(), &Field::name);
        if (field == fields.end()) {
            return fail(INVALID_REQUEST, msg::unknown_field({.name = member.key()}));
        }
        // A null list is an error, because an absent list can mean all users.
        if (!(*member).is_null() || field->is_list()) {
            TRY(out[field->name], read_member(*field, *member));
        }
    }
    return out;
}

}  // namespace

Outcome<FieldValues> read_fields(const net::HttpRequest& http, std::span<const Field> fields,
                                 bool is_form) {
    TRY(FieldValues out, http.method == "GET" ? read_query(http.target, fields)
                         : is_form            ? Outcome<FieldValues>(read_form(http.body, fields))
                                              : read_body(http, fields));
    const auto is_text = [](const std::string& text) {
        return users::valid_prefix(text, text.size()).size() == text.size();
    };
    for (const Field& field : fields) {
        const auto values = out.find(field.name);
        if (values == out.end() && field.required) {
            return fail(INVALID_REQUEST, msg::field_missing({.name = field.name}));
        }
        if (values != out.end() && !std::ranges::all_of(values->second, is_text)) {
            return fail(INVALID_REQUEST, msg::field_not_utf8({.name = field.name}));
        }
    }
    return out;
}

const std::vector<std::string>* Input::find(Text name, Text description, Type type,
                                            bool is_required) const {
    if (state->fields != nullptr) {
        state->fields->push_back({std::string(name), std::string(description), type, is_required});
    }
    const auto found = state->values.find(name);
    return found == state->values.end() ? nullptr : &found->second;
}

std::string Input::text(Text name, Text description, Type type, bool is_required) const {
    const auto* const values = find(name, description, type, is_required);
    return values == nullptr ? "" : values->front();
}

void Input::reject(const ErrorCode& code, Message message) const {
    if (!state->error) {
        state->error.emplace(code, std::move(message));
    }
}

uint256 Input::parse_amount(Text typed) const {
    const auto parsed = money::parse_amount(typed, state->decimals);
    if (!parsed) {
        reject(INVALID_AMOUNT, parsed.error());
    }
    return parsed.value_or(uint256{});
}

std::string Input::required(Text name, Text description) const {
    return text(name, description, Type::text, true);
}

std::string Input::optional(Text name, Text description) const {
    return text(name, description, Type::text, false);
}

std::optional<std::string> Input::change(Text name, Text description) const {
    const auto* const values = find(name, description, Type::text, false);
    return values == nullptr ? std::nullopt : std::optional(values->front());
}

std::string Input::choice(Text name, Text description, Text choices, bool is_required) const {
    std::string out = text(name, description, Type::text, is_required);
    if (state->fields != nullptr) {
        state->fields->back().choices = choices;
    }
    std::vector<std::string_view> allowed;
    for (const auto word : std::views::split(choices, '|')) {
        allowed.emplace_back(word.begin(), word.end());
    }
    if ((is_required || !out.empty()) && std::ranges::count(allowed, out) == 0) {
        reject(INVALID_REQUEST,
               msg::field_not_one_of(
                   {.choices = fmt::format("{}", fmt::join(allowed, ", ")), .name = name}));
    }
    return out;
}

uint256 Input::amount(Text name, Text description) const {
    return parse_amount(required(name, description));
}

std::optional<uint256> Input::optional_amount(Text name, Text description, bool is_required) const {
    const std::string typed = text(name, description, Type::text, is_required);
    return typed.empty() ? std::nullopt : std::optional(parse_amount(typed));
}

std::optional<bool> Input::flag(Text name, Text description) const {
    const std::string typed = text(name, description, Type::boolean, false);
    if (!typed.empty() && typed != "true" && typed != "false") {
        reject(INVALID_REQUEST, msg::field_not_boolean({.name = name}));
    }
    return typed.empty() ? std::nullopt : std::optional(typed == "true");
}

std::optional<uint64_t> Input::number(Text name, Text description, uint64_t min,
                                      uint64_t max) const {
    const std::string typed = text(name, description, Type::integer, false);
    if (state->fields != nullptr) {
        state->fields->back().min = min;
        state->fields->back().max = max;
    }
    if (typed.empty()) {
        return std::nullopt;
    }
    uint64_t out = 0;
    const char* const end = typed.data() + typed.size();
    const auto parsed = std::from_chars(typed.data(), end, out);
    if (parsed.ec != std::errc() || parsed.ptr != end || out < min || out > max) {
        reject(INVALID_REQUEST, msg::field_out_of_range({.max = max, .min = min, .name = name}));
    }
    return out;
}

std::vector<std::string> Input::list(Text name, Text description) const {
    const auto* const values = find(name, description, Type::list, true);
    return values == nullptr ? std::vector<std::string>{} : *values;
}

std::optional<std::vector<std::string>> Input::optional_list(Text name, Text description,
                                                             Type type) const {
    const auto* const values = find(name, description, type, false);
    return values == nullptr ? std::nullopt : std::optional(*values);
}

uint64_t Input::page_size(uint64_t fallback, uint64_t max) const {
    const std::string description =
        state->fields == nullptr ? ""
                                 : fmt::format("The size of the page; {} by default", fallback);
    return number("limit", description, 1, max).value_or(fallback);
}

std::string Input::page_cursor() const {
    return optional("after", "The value of 'next' from the previous page");
}

}  // namespace otento::api
