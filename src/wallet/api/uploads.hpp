// The request fields that carry a table, as a CSV file or a workbook.
#pragma once

#include <wallet/api/input.hpp>
#include <wallet/table/records.hpp>

namespace otento::api {

struct Upload : Input {
    std::optional<std::string> table = change("table", "The file as CSV text, instead of 'file'");
    std::optional<std::string> base64 =
        change("file", "The bytes of a CSV file or .xlsx workbook of up to 8 MiB, in base64");
    std::string encoding = optional(
        "encoding", "shift_jis or windows-1252, for a CSV file whose encoding is not detected");
    std::string sheet =
        optional("sheet", "The sheet to read, if several have the required columns");

    /// Returns the file. It refers to this object and to `buffer`.
    [[nodiscard]] Outcome<table::File> file(Bytes& buffer) const;
};

}  // namespace otento::api
