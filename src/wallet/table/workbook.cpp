#include <wallet/table/workbook.hpp>

#include <wallet/table/cell_value.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>

namespace otento::table {
namespace {

constexpr size_t SHARED_STRINGS_MAX = 2'000'000;
/// The maximum number of relationships, sheets and number formats, each.
constexpr size_t DEFINITIONS_MAX = 1'000;

std::optional<size_t> parse_index(std::string_view text) {
    size_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(out)
                                                                    : std::nullopt;
}

/// Returns the zero-based column of a cell reference such as "AB12".
std::optional<size_t> column_of(std::string_view reference) {
    size_t number = 0;
    for (const char c : reference.substr(0, 4)) {
        if (c < 'A' || c > 'Z') {
            break;
        }
        number = 26 * number + static_cast<size_t>(c - 'A') + 1;
    }
    return number == 0 ? std::nullopt : std::optional(number - 1);
}

/// A link from one part of the package to another.
struct Relationship {
    std::string id{};
    std::string type{};  ///< The last segment of the type's URI, such as "worksheet".
    std::string path{};
};

/// Returns the relationships of the part at `path`, or of the package if `path` is empty.
Result<std::vector<Relationship>, Problem> read_relationships(Package& package,
                                                              const std::string& path) {
    const std::string folder = path.substr(0, path.rfind('/') + 1);
    std::vector<Relationship> out;
    const auto start = [&](std::string_view name, const XmlAttributes& attributes) {
        if (name != "Relationship" || out.size() > DEFINITIONS_MAX) {
            return;
        }
        const std::string_view type = attributes["Type"];
        const std::string target(attributes["Target"]);
        out.push_back({.id = std::string(attributes["Id"]),
                       .type = std::string(type.substr(type.rfind('/') + 1)),
                       .path = target.starts_with('/') ? target.substr(1) : folder + target});
    };
    TRY_VOID(package.read_xml(folder + "_rels/" + path.substr(folder.size()) + ".rels",
                              {.start = start}));
    if (out.size() > DEFINITIONS_MAX) {
        return Err(damaged_workbook(msg::too_many_parts()));
    }
    return out;
}

/// Collects the text of a string item, which may consist of several formatted runs.
class RichText {
  public:
    void start(std::string_view name) { in_phonetic_run_ = in_phonetic_run_ || name == "rPh"; }
    void end(std::string_view name, std::string_view text) {
        if (name == "rPh") {
            in_phonetic_run_ = false;
        } else if (name == "t" && !in_phonetic_run_ && text_.size() <= CELL_BYTES_MAX) {
            text_ += unescape_cell_text(text).substr(0, CELL_BYTES_MAX + 1);
        }
    }
    std::string take() { return std::exchange(text_, {}); }

  private:
    std::string text_;
    bool in_phonetic_run_ = false;
};

Cell unusable_cell(const Message& reason) {
    return {.type = Cell::Type::unusable, .text = reason.stored()};
}

}  // namespace

/// Turns the XML events of one worksheet into rows.
class Workbook::SheetReader {
  public:
    SheetReader(const Workbook& book, const RowSink& sink) : book_(book), sink_(sink) {}

    void start(std::string_view name, const XmlAttributes& attributes) {
        if (name == "row") {
            row_ = {.line = parse_index(attributes["r"]).value_or(row_.line + 1),
                    .hidden = attributes.is_true("hidden")};
            next_column_ = 0;
        } else if (name == "c") {
            stored_ = {.column = column_of(attributes["r"]).value_or(next_column_),
                       .type = std::string(attributes["t"]),
                       .style = parse_index(attributes["s"]).value_or(0)};
            damaged_ = damaged_ || stored_.column < next_column_ || stored_.column >= COLUMNS_MAX;
            next_column_ = stored_.column + 1;
        } else if (name == "f") {
            stored_.has_formula = true;
        }
        inline_text_.start(name);
    }

    bool end(std::string_view name, std::string_view text) {
        inline_text_.end(name, text);
        if (name == "v") {
            stored_.value = text;
        } else if (name == "c") {
            Cell cell = current_cell();
            cell.column = stored_.column;
            if (!cell.text.empty()) {
                row_.cells.push_back(std::move(cell));
            }
        } else if (name == "row" && !row_.cells.empty()) {
            return sink_(row_);
        }
        return !damaged_;
    }

    [[nodiscard]] bool damaged() const noexcept { return damaged_; }

  private:
    /// The attributes and children of a `c` element.
    struct StoredCell {
        size_t column = 0;
        std::string type{};
        size_t style = 0;
        bool has_formula = false;
        std::string value{};
    };

    Cell current_cell() {
        const auto& [column, type, style, has_formula, value] = stored_;
        std::string inline_text = inline_text_.take();
        if (type == "inlineStr") {
            return {.text = std::move(inline_text)};
        }
        // Libraries that write workbooks do not calculate. They store no result, or a zero.
        if (has_formula &&
            ((value.empty() && type != "str") || (book_.needs_calculation_ && value == "0"))) {
            return unusable_cell(msg::cell_without_result());
        }
        if (value.empty() || type == "str") {
            return {.text = unescape_cell_text(value)};
        }
        if (type == "s") {
            const size_t index = parse_index(value).value_or(book_.strings_.size());
            damaged_ = damaged_ || index >= book_.strings_.size();
            return {.text = damaged_ ? std::string() : book_.strings_[index]};
        }
        if (type == "e") {
            return unusable_cell(msg::cell_formula_error());
        }
        if (type == "b") {
            return {.text = value == "0" ? "FALSE" : "TRUE"};
        }
        if (type == "d" || (style < book_.is_date_style_.size() && book_.is_date_style_[style])) {
            return unusable_cell(msg::cell_is_date());
        }
        return number_cell(value);
    }

    const Workbook& book_;
    const RowSink& sink_;
    Row row_;
    size_t next_column_ = 0;
    StoredCell stored_;
    RichText inline_text_;
    bool damaged_ = false;
};

Result<Workbook, Problem> Workbook::open(std::string_view bytes) {
    TRY(Package package, Package::open(bytes));
    if (!package.contains("_rels/.rels")) {
        return Err(Problem{.text = msg::file_not_workbook()});
    }
    Workbook out(std::move(package));
    TRY(const auto roots, read_relationships(out.package_, ""));
    const auto root = std::ranges::find(roots, "officeDocument", &Relationship::type);
    if (root == roots.end()) {
        return Err(damaged_workbook(msg::main_part_missing()));
    }
    TRY(const auto parts, read_relationships(out.package_, root->path));
    const auto start = [&](std::string_view name, const XmlAttributes& attributes) {
        if (name == "calcPr") {
            out.needs_calculation_ = attributes.is_true("fullCalcOnLoad");
        } else if (name == "sheet" && out.sheets_.size() < DEFINITIONS_MAX &&
                   (attributes["state"].empty() || attributes["state"] == "visible")) {
            const auto part = std::ranges::find(parts, attributes["id"], &Relationship::id);
            if (part != parts.end() && part->type == "worksheet") {
                out.sheets_.push_back({std::string(attributes["name"]), part->path});
            }
        }
    };
    TRY_VOID(out.package_.read_xml(root->path, {.start = start}));
    for (const Relationship& part : parts) {
        if (part.type == "sharedStrings" && out.package_.contains(part.path)) {
            TRY_VOID(out.read_strings(part.path));
        } else if (part.type == "styles" && out.package_.contains(part.path)) {
            TRY_VOID(out.read_styles(part.path));
        }
    }
    return out;
}

Result<void, Problem> Workbook::read_strings(const std::string& path) {
    RichText item;
    const auto start = [&](std::string_view name, const XmlAttributes&) { item.start(name); };
    const auto end = [&](std::string_view name, std::string_view text) {
        item.end(name, text);
        if (name == "si") {
            strings_.push_back(item.take());
        }
        return strings_.size() <= SHARED_STRINGS_MAX;
    };
    TRY_VOID(package_.read_xml(path, {.start = start, .end = end}));
    if (strings_.size() > SHARED_STRINGS_MAX) {
        return Err(Problem{.text = msg::too_many_texts()});
    }
    return {};
}

Result<void, Problem> Workbook::read_styles(const std::string& path) {
    std::map<size_t, bool> custom_formats;
    bool in_cell_styles = false;
    const auto start = [&](std::string_view name, const XmlAttributes& attributes) {
        const size_t id = parse_index(attributes["numFmtId"]).value_or(0);
        if (name == "numFmt" && custom_formats.size() < DEFINITIONS_MAX) {
            custom_formats[id] = is_date_or_percent_format(id, attributes["formatCode"]);
        } else if (name == "cellXfs") {
            in_cell_styles = true;
        } else if (name == "xf" && in_cell_styles) {
            const auto custom = custom_formats.find(id);
            is_date_style_.push_back(custom == custom_formats.end()
                                         ? is_date_or_percent_format(id, {})
                                         : custom->second);
        }
    };
    const auto end = [](std::string_view name, std::string_view) { return name != "cellXfs"; };
    return package_.read_xml(path, {.start = start, .end = end});
}

Result<void, Problem> Workbook::read_sheet(const Sheet& sheet, const RowSink& sink) {
    SheetReader reader(*this, sink);
    const auto start = [&](std::string_view name, const XmlAttributes& attributes) {
        reader.start(name, attributes);
    };
    const auto end = [&](std::string_view name, std::string_view text) {
        return reader.end(name, text);
    };
    TRY_VOID(package_.read_xml(sheet.path, {.start = start, .end = end}));
    if (reader.damaged()) {
        return Err(damaged_workbook(msg::cell_reference_invalid()));
    }
    return {};
}

}  // namespace otento::table
