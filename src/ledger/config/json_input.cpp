#include <ledger/config/json_input.hpp>

#include <common/base/ascii.hpp>
#include <common/base/printable.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::config {

namespace detail {

struct ParsedJson {
    JsonOrigin origin;
    std::string text;
    jsonrpc::Document document;
};

}  // namespace detail

namespace {

/// Characters, not bytes: what editors count.
size_t characters(std::string_view text) noexcept {
    return static_cast<size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; }));
}

Error located(const JsonOrigin& origin, std::string_view text, const JsonPosition& place,
              std::string_view what) {
    const auto after =
        std::ranges::upper_bound(origin.seams, place.offset, {}, &JsonOrigin::Seam::offset);
    JsonOrigin::Seam at = *std::prev(after);
    at.pass(text.substr(at.offset, place.offset - at.offset));
    const std::string_view dot = origin.path.empty() || place.path.empty() ? "" : ".";
    const std::string path = fmt::format("{}{}{}", origin.path, dot, place.path);
    return Error{printable(fmt::format("{}: line {}, column {}: {}{}{}", origin.name, at.line,
                                       at.column, path, path.empty() ? "" : ": ", what))};
}

}  // namespace

void JsonOrigin::Seam::pass(std::string_view text) noexcept {
    const size_t line_end = text.rfind('\n');
    if (line_end != std::string_view::npos) {
        line += static_cast<size_t>(std::ranges::count(text, '\n'));
        column = 1;
        text.remove_prefix(line_end + 1);
    }
    column += characters(text);
}

Result<JsonDocument, Error> parse_json(std::string text, JsonOrigin origin) {
    constexpr jsonrpc::ParseLimits LIMITS{
        .depth_max = JSON_DEPTH_MAX, .values_max = UINT32_MAX, .bytes_max = UINT32_MAX};
    auto document = jsonrpc::parse(text, LIMITS);
    if (!document) {
        return Err(
            json_fault(text, origin)
                .value_or(Error{fmt::format("{}: {}", origin.name, to_string(document.error()))}));
    }
    return JsonDocument(std::make_unique<const detail::ParsedJson>(
        std::move(origin), std::move(text), *std::move(document)));
}

std::optional<Error> json_fault(std::string_view text, const JsonOrigin& origin) {
    const JsonPosition place = find_position(text);
    return place.fault.empty() ? std::nullopt
                               : std::optional(located(origin, text, place, place.fault));
}

Result<JsonDocument, Error> read_json_file(const std::string& path, size_t bytes_max) {
    TRY(auto text, text::read_text_file(path, bytes_max));
    return parse_json(std::move(text), {.name = path});
}

JsonDocument::JsonDocument(std::unique_ptr<const detail::ParsedJson> parsed)
    : parsed_(std::move(parsed)) {}
JsonDocument::JsonDocument(JsonDocument&&) noexcept = default;
JsonDocument& JsonDocument::operator=(JsonDocument&&) noexcept = default;
JsonDocument::~JsonDocument() = default;

JsonInput JsonDocument::root() const noexcept {
    return {parsed_.get(), parsed_->document.root(), {}};
}

std::optional<JsonInput> JsonInput::find(std::string_view name) const noexcept {
    std::optional<JsonInput> found;
    if (kind() == JsonKind::object) {
        for (const JsonInput member : *this) {
            if (equal_ignoring_case(member.key(), name)) {
                found = member;
            }
        }
    }
    return found;
}

Error JsonInput::error(std::string_view what) const {
    return located(document_->origin, document_->text,
                   find_position(document_->text, value_.offset()), what);
}

Result<void, Error> JsonInput::want(JsonKind wanted) const {
    if (kind() != wanted) {
        return Err(error(fmt::format("expected {}, got {}", describe(wanted), describe(kind()))));
    }
    return {};
}

std::string_view describe(JsonKind kind) noexcept {
    switch (kind) {
        case JsonKind::null:
            return "null";
        case JsonKind::boolean:
            return "true or false";
        case JsonKind::number:
            return "a number";
        case JsonKind::string:
            return "a string";
        case JsonKind::array:
            return "a list";
        case JsonKind::object:
            return "an object";
    }
    return "unknown";
}

}  // namespace otento::config
