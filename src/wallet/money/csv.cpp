#include <wallet/money/csv.hpp>

#include <string_view>

namespace otento::money {
namespace {

constexpr std::string_view UTF8_BOM = "\xef\xbb\xbf";

}  // namespace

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
