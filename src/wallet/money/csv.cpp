#include <wallet/money/csv.hpp>

#include <common/text/text_file.hpp>

#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>

namespace otento::money {
namespace {

constexpr size_t CSV_BYTES_MAX = size_t{16} << 20;
constexpr std::string_view UTF8_BOM = "\xef\xbb\xbf";

/// Converts Microsoft's Shift_JIS (CP932) to UTF-8. Returns an empty string for invalid input.
std::string from_shift_jis(std::string_view bytes) {
    const iconv_t converter = iconv_open("UTF-8", "CP932");
    std::string in(bytes);
    std::string out(3 * bytes.size() + 4, '\0');
    char* from = in.data();
    char* to = out.data();
    size_t rest = in.size();
    size_t room = out.size();
    const bool read = converter != reinterpret_cast<iconv_t>(-1) &&
                      iconv(converter, &from, &rest, &to, &room) != static_cast<size_t>(-1);
    if (converter != reinterpret_cast<iconv_t>(-1)) {
        iconv_close(converter);
    }
    out.resize(read ? out.size() - room : 0);
    return out;
}

/// Detects the cell separator: the most frequent of comma, semicolon and tab in the first line.
char separator_of(std::string_view text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    char best = ',';
    for (const char candidate : {';', '\t'}) {
        best =
            std::ranges::count(line, candidate) > std::ranges::count(line, best) ? candidate : best;
    }
    return best;
}

class Reader {
  public:
    explicit Reader(std::string_view text) : text_(text), separator_(separator_of(text)) {}

    Result<Table, std::string> rows() {
        Table out;
        std::vector<std::string> row;
        while (offset_ < text_.size()) {
            TRY(row.emplace_back(), cell());
            const bool more = offset_ < text_.size() && text_[offset_] == separator_;
            ++offset_;  // Skip the separator or the newline.
            if (!more) {
                ++line_;
                if (row.size() > 1 || !row[0].empty()) {
                    out.push_back(row);
                }
                row.clear();
            } else if (offset_ == text_.size()) {
                row.emplace_back();
                out.push_back(row);
            }
        }
        return out;
    }

  private:
    Result<std::string, std::string> cell() {
        if (text_[offset_] != '"') {
            const size_t end = std::min(text_.find(separator_, offset_),
                                        std::min(text_.find('\n', offset_), text_.size()));
            std::string out(text_.substr(offset_, end - offset_));
            offset_ = end;
            return out;
        }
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
                if (offset_ < text_.size() && text_[offset_] != separator_ &&
                    text_[offset_] != '\n') {
                    return Err(fmt::format(
                        "CSV line {}: unexpected text after a closing quotation mark", line_));
                }
                return out;
            }
        }
        return Err(fmt::format("CSV line {}: a quotation mark is never closed", first_line));
    }

    std::string_view text_;
    char separator_;
    size_t offset_ = 0;
    size_t line_ = 1;
};

}  // namespace

Result<Table, std::string> read_csv(std::string_view bytes) {
    if (bytes.size() > CSV_BYTES_MAX) {
        return Err(fmt::format("the CSV file is larger than {} MB; split it into smaller files",
                               CSV_BYTES_MAX >> 20));
    }
    const auto decoded = text::decode_text(bytes, "the CSV file");
    std::string text = decoded ? *decoded : from_shift_jis(bytes);
    if (text.empty() && !bytes.empty() && !decoded) {
        return Err(decoded.error().message);
    }
    std::erase(text, '\r');
    return Reader(text).rows();
}

std::string write_csv(const Table& table) {
    std::string out(UTF8_BOM);
    for (const auto& row : table) {
        for (size_t i = 0; i < row.size(); ++i) {
            std::string cell = row[i];
            if (!cell.empty() && std::string_view("=+-@\t\r").find(cell[0]) != std::string::npos) {
                cell.insert(0, "'");
            }
            if (cell.find_first_of(",;\t\"\r\n") != std::string::npos) {
                for (size_t at = 0; (at = cell.find('"', at)) != std::string::npos; at += 2) {
                    cell.insert(at, 1, '"');
                }
                cell = '"' + cell + '"';
            }
            out += (i == 0 ? "" : ",") + cell;
        }
        out += "\r\n";
    }
    return out;
}

}  // namespace otento::money
