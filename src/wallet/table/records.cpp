#include <wallet/table/records.hpp>

#include <wallet/table/delimited.hpp>
#include <wallet/table/encoding.hpp>
#include <wallet/table/headings.hpp>
#include <wallet/table/workbook.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace otento::table {
namespace {

/// The maximum number of rows with text that may precede the header row.
constexpr size_t TITLE_ROWS_MAX = 30;
constexpr std::string_view SEPARATORS = ",;\t|";
constexpr std::string_view ZIP_SIGNATURE = "PK\x03\x04";
/// The signature of a compound file, which holds an .xls workbook or an encrypted .xlsx workbook.
constexpr std::string_view COMPOUND_FILE_SIGNATURE = "\xd0\xcf\x11\xe0";

constexpr Column OPTIONAL_COLUMNS[] = {Column::department, Column::reading, Column::given_reading,
                                       Column::family_reading};

/// The columns that can hold a name, either in one cell or in two.
struct NameColumns {
    Column full;
    Column given;
    Column family;
};
constexpr NameColumns WRITTEN_NAME{Column::name, Column::given_name, Column::family_name};
constexpr NameColumns NAME_READING{Column::reading, Column::given_reading, Column::family_reading};

const Cell* cell_in(const Row& row, size_t column) {
    const auto found = std::ranges::lower_bound(row.cells, column, {}, &Cell::column);
    return found == row.cells.end() || found->column != column ? nullptr : &*found;
}

bool has_text(const Cell& cell) {
    return !trim_cell(cell.text).empty();
}

bool has_email_sign(const Cell& cell) {
    return cell.text.find('@') != std::string::npos;
}

/// Returns the best headings of a row for each meaning. Several for one meaning are ambiguous.
std::map<Column, std::vector<const Cell*>> headings_in(const Row& row) {
    std::map<Column, std::vector<const Cell*>> usual;
    std::map<Column, std::vector<const Cell*>> synonyms;
    for (const Cell& cell : row.cells) {
        if (const auto heading = recognize_heading(cell.text)) {
            (heading->is_usual ? usual : synonyms)[heading->column].push_back(&cell);
        }
    }
    usual.merge(synonyms);
    return usual;
}

/// Finds the header row among the rows of one sheet or text, and turns the rest into records.
class RecordCollector {
  public:
    explicit RecordCollector(Layout layout) : layout_(layout) {}

    [[nodiscard]] RowSink sink() {
        return [this](const Row& row) { return has_header() ? add_row(row) : try_header(row); };
    }
    [[nodiscard]] bool has_header() const noexcept { return !columns_.empty(); }

    Result<std::vector<Record>, Problem> finish() {
        if (problem_) {
            return Err(*problem_);
        }
        return std::move(records_);
    }

  private:
    bool try_header(const Row& row) {
        auto headings = headings_in(row);
        std::vector<Column> needed{Column::email, Column::amount};
        if (layout_ == Layout::employees) {
            needed = headings.contains(Column::name)
                         ? std::vector{Column::email, Column::name}
                         : std::vector{Column::email, Column::given_name, Column::family_name};
        }
        if (!std::ranges::all_of(needed, [&](Column one) { return headings.contains(one); })) {
            return ++title_rows_ <= TITLE_ROWS_MAX;
        }
        for (const Column column : needed) {
            const auto& cells = headings[column];
            columns_[column] = cells[0]->column;
            if (cells.size() > 1) {
                problem_ = {row.line,
                            msg::columns_duplicate({.first = trim_cell(cells[0]->text),
                                                    .second = trim_cell(cells[1]->text)})};
            }
        }
        // Of several optional columns with the same meaning, the first counts.
        for (const Column column : OPTIONAL_COLUMNS) {
            if (headings.contains(column)) {
                columns_[column] = headings[column][0]->column;
            }
        }
        header_ = row;
        return !problem_;
    }

    bool add_row(const Row& row) {
        if (std::ranges::none_of(row.cells, has_text) ||
            std::ranges::equal(row.cells, header_.cells, {}, &Cell::text, &Cell::text)) {
            return true;
        }
        if (records_.size() == ROWS_MAX) {
            problem_ = {row.line, msg::too_many_rows({.max = ROWS_MAX})};
            return false;
        }
        Record record{.line = row.line};
        record.email = text_of(row, Column::email, record);
        if (layout_ == Layout::payroll) {
            record.amount = text_of(row, Column::amount, record);
        } else {
            record.name = name_of(row, WRITTEN_NAME, record);
            record.reading = name_of(row, NAME_READING, record);
            record.department = text_of(row, Column::department, record);
        }
        record.is_total = std::ranges::none_of(row.cells, has_email_sign) &&
                          std::ranges::any_of(row.cells, is_total_label, &Cell::text);
        if (has_split_cell(row)) {
            record.problem = msg::more_cells_than_header();
        } else if (row.hidden) {
            record.problem = msg::row_hidden();
        }
        records_.push_back(std::move(record));
        return true;
    }

    /// Returns the row's text in a column. If the cell is unusable, sets the record's problem.
    std::string text_of(const Row& row, Column column, Record& record) const {
        const Cell* cell = columns_.contains(column) ? cell_in(row, columns_.at(column)) : nullptr;
        if (cell == nullptr) {
            return {};
        }
        if (cell->type == Cell::Type::unusable || cell->text.size() > CELL_BYTES_MAX) {
            record.problem =
                msg::in_column({.cause = cell->type == Cell::Type::unusable
                                             ? Message::from_stored(cell->text)
                                             : msg::cell_too_long({.max = CELL_BYTES_MAX}),
                                .column = trim_cell(cell_in(header_, cell->column)->text)});
            return {};
        }
        std::string out(trim_cell(cell->text));
        std::ranges::replace_if(out, [](char c) { return static_cast<uint8_t>(c) < ' '; }, ' ');
        // The point in a stored number is never a thousands separator. A fourth decimal says so.
        if (cell->type == Cell::Type::number && out.size() > 4 && out[out.size() - 4] == '.') {
            out.push_back('0');
        }
        return out;
    }

    /// Returns the name, or joins its two parts in the order of their columns.
    std::string name_of(const Row& row, const NameColumns& name, Record& record) const {
        if (columns_.contains(name.full) || !columns_.contains(name.given) ||
            !columns_.contains(name.family)) {
            return text_of(row, name.full, record);
        }
        std::string first = text_of(row, name.given, record);
        std::string second = text_of(row, name.family, record);
        if (columns_.at(name.family) < columns_.at(name.given)) {
            std::swap(first, second);
        }
        return std::string(trim_cell(first + " " + second));
    }

    /// Returns true if an unquoted separator seems to have split a CSV cell, as in "jo@x,1,200".
    [[nodiscard]] bool has_split_cell(const Row& row) const {
        if (row.field_count == 0) {
            return false;
        }
        if (std::ranges::any_of(row.cells, [&](const Cell& cell) {
                return cell.column >= header_.field_count && has_text(cell);
            })) {
            return true;
        }
        const Cell* next =
            layout_ == Layout::payroll ? cell_in(row, columns_.at(Column::amount) + 1) : nullptr;
        return next != nullptr &&
               next->text.find_first_not_of("0123456789.") == std::string::npos &&
               (row.field_count > header_.field_count || cell_in(header_, next->column) == nullptr);
    }

    Layout layout_;
    size_t title_rows_ = 0;
    Row header_;
    std::map<Column, size_t> columns_;
    std::vector<Record> records_;
    std::optional<Problem> problem_;
};

Problem missing_header(Layout layout) {
    return {.text = layout == Layout::payroll ? msg::payroll_header_required()
                                              : msg::import_header_required()};
}

Result<std::vector<Record>, Problem> read_text_records(const File& file, Layout layout) {
    TRY(const std::string text, decode_file(file.bytes, file.encoding));
    // The separator is the one that splits a row into the required headings.
    for (const char separator : SEPARATORS) {
        RecordCollector collector(layout);
        const auto read = read_delimited(text, separator, collector.sink());
        if (collector.has_header()) {
            TRY_VOID(read);
            return collector.finish();
        }
    }
    return Err(missing_header(layout));
}

Result<std::vector<Record>, Problem> read_workbook_records(const File& file, Layout layout) {
    TRY(Workbook book, Workbook::open(file.bytes));
    std::optional<std::vector<Record>> out;
    std::string chosen;
    bool sheet_exists = file.sheet.empty();
    for (const Workbook::Sheet& sheet : book.sheets()) {
        if (!file.sheet.empty() && sheet.name != file.sheet) {
            continue;
        }
        sheet_exists = true;
        RecordCollector collector(layout);
        TRY_VOID(book.read_sheet(sheet, collector.sink()));
        TRY(std::vector<Record> records, collector.finish());
        if (out && !out->empty() && !records.empty()) {
            return Err(
                Problem{.text = msg::sheets_ambiguous({.first = chosen, .second = sheet.name})});
        }
        if (collector.has_header() && (!out || out->empty())) {
            out = std::move(records);
            chosen = sheet.name;
        }
    }
    if (!sheet_exists) {
        return Err(Problem{.text = msg::sheet_not_found()});
    }
    if (!out) {
        return Err(missing_header(layout));
    }
    return *std::move(out);
}

}  // namespace

Result<std::vector<Record>, Problem> read_records(const File& file, Layout layout) {
    if (file.bytes.size() > FILE_BYTES_MAX) {
        return Err(Problem{.text = msg::file_too_large({.max = FILE_BYTES_MAX >> 20})});
    }
    if (file.bytes.starts_with(COMPOUND_FILE_SIGNATURE)) {
        return Err(Problem{.text = msg::file_is_xls()});
    }
    return file.bytes.starts_with(ZIP_SIGNATURE) ? read_workbook_records(file, layout)
                                                 : read_text_records(file, layout);
}

}  // namespace otento::table
