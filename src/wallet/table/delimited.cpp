#include <wallet/table/delimited.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::table {
namespace {

class DelimitedReader {
  public:
    DelimitedReader(std::string_view text, char separator) : text_(text), separator_(separator) {}

    Result<void, Problem> read(const RowSink& sink) {
        while (offset_ < text_.size()) {
            Row row{.line = line_};
            for (bool more = true; more; ++offset_) {
                TRY(std::string field, next_field());
                if (!field.empty()) {
                    row.cells.push_back({.column = row.field_count, .text = std::move(field)});
                }
                if (++row.field_count > COLUMNS_MAX) {
                    return Err(Problem{line_, msg::too_many_cells({.max = COLUMNS_MAX})});
                }
                more = offset_ < text_.size() && text_[offset_] == separator_;
            }
            ++line_;
            if (!row.cells.empty() && !sink(row)) {
                break;
            }
        }
        return {};
    }

  private:
    [[nodiscard]] bool at_field_end() const {
        return offset_ >= text_.size() || text_[offset_] == separator_ || text_[offset_] == '\n';
    }

    void skip_spaces() { offset_ = std::min(text_.find_first_not_of(' ', offset_), text_.size()); }

    Result<std::string, Problem> next_field() {
        skip_spaces();
        if (offset_ < text_.size() && text_[offset_] == '"') {
            return quoted_field();
        }
        const size_t begin = offset_;
        while (!at_field_end()) {
            ++offset_;
        }
        return std::string(text_.substr(begin, offset_ - begin));
    }

    Result<std::string, Problem> quoted_field() {
        std::string out;
        const size_t first_line = line_;
        for (++offset_; offset_ < text_.size(); ++offset_) {
            if (text_[offset_] != '"') {
                line_ += text_[offset_] == '\n' ? 1 : 0;
                out.push_back(text_[offset_]);
            } else if (text_.substr(offset_ + 1, 1) == "\"") {
                out.push_back('"');
                ++offset_;
            } else {
                ++offset_;
                skip_spaces();
                if (!at_field_end()) {
                    return Err(Problem{line_, msg::text_after_quote()});
                }
                return out;
            }
        }
        return Err(Problem{first_line, msg::quote_not_closed()});
    }

    std::string_view text_;
    char separator_;
    size_t offset_ = 0;
    size_t line_ = 1;
};

}  // namespace

Result<void, Problem> read_delimited(std::string_view text, char separator, const RowSink& sink) {
    return DelimitedReader(text, separator).read(sink);
}

}  // namespace otento::table
