#include <wallet/sql/set_statement.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::sql {
namespace {

constexpr size_t NOT_FOUND = std::string_view::npos;

/// Replaces each $N with a column of the table that unnested() returns, and joins the lines.
std::string with_columns(std::string_view statement) {
    std::string out;
    bool quoted = false;
    for (const char c : statement) {
        quoted = quoted != (c == '\'');
        if (!quoted && c == '$') {
            out += "batch.value_";
        } else if (quoted || (c != ' ' && c != '\n')) {
            out += c;
        } else if (!out.empty() && out.back() != ' ') {
            out += ' ';
        }
    }
    return out;
}

/// Returns a table with one row for each execution.
std::string unnested(std::span<const std::string_view> types) {
    std::vector<std::string> arrays;
    std::vector<std::string> columns;
    for (size_t i = 1; i <= types.size(); ++i) {
        arrays.push_back(fmt::format("${}::{}[]", i, types[i - 1]));
        columns.push_back(fmt::format("value_{}", i));
    }
    return fmt::format("unnest({}) WITH ORDINALITY batch({}, execution)", fmt::join(arrays, ", "),
                       fmt::join(columns, ", "));
}

/// Returns the position of the parenthesis that closes the one before `begin`.
size_t closing_parenthesis(std::string_view text, size_t begin) {
    bool quoted = false;
    for (size_t i = begin, depth = 1; i < text.size(); ++i) {
        quoted = quoted != (text[i] == '\'');
        if (!quoted && text[i] == '(') {
            ++depth;
        } else if (!quoted && text[i] == ')' && --depth == 0) {
            return i;
        }
    }
    return NOT_FOUND;
}

std::optional<std::string> set_insert(std::string_view text, std::string_view table,
                                      bool distinct) {
    constexpr std::string_view VALUES = " VALUES (";
    const size_t start = text.find(VALUES);
    const size_t begin = start + VALUES.size();
    const size_t end = start == NOT_FOUND ? NOT_FOUND : closing_parenthesis(text, begin);
    if (end == NOT_FOUND) {
        return std::nullopt;
    }
    const std::string_view row = text.substr(begin, end - begin);
    const std::string_view rest = text.substr(end + 1);
    const bool is_plain =
        !row.contains("SELECT") && (rest.empty() || rest == " ON CONFLICT DO NOTHING");
    const bool is_upsert = rest.starts_with(" ON CONFLICT") && !rest.contains("batch.value_");
    if (!is_plain && !(distinct && (rest.empty() || is_upsert))) {
        return std::nullopt;
    }
    return fmt::format("{} SELECT {} FROM {}{}", text.substr(0, start), row, table, rest);
}

/// A join would be planned for the table's size at the time, and can then take quadratic time. This
/// form has only one plan: it finds the rows by their keys, and their values by position.
std::optional<std::string> set_update(std::string text, std::span<const std::string_view> types) {
    constexpr std::string_view WHERE = " WHERE ";
    constexpr std::string_view COLUMN = "batch.value_";
    const size_t where = text.find(WHERE);
    if (where == NOT_FOUND || text.contains("SELECT") || text.contains(" OR ") ||
        types.size() > 9) {
        return std::nullopt;
    }
    const size_t start = where + WHERE.size();
    const std::string key = text.substr(start, text.find(' ', start) - start);
    const std::string is_key = fmt::format("{} = {}1", key, COLUMN);
    const std::string condition = text.substr(start);
    if (condition != is_key && !condition.starts_with(is_key + " AND ")) {
        return std::nullopt;
    }
    const std::string keys = fmt::format("$1::{}[]", types[0]);
    text.replace(start, is_key.size(), fmt::format("{} = ANY({})", key, keys));
    for (size_t at = text.find(COLUMN); at != NOT_FOUND; at = text.find(COLUMN, at)) {
        const auto number = static_cast<size_t>(text[at + COLUMN.size()] - '0');
        text.replace(at, COLUMN.size() + 1,
                     fmt::format("(${}::{}[])[array_position({}, {})]", number, types[number - 1],
                                 keys, key));
    }
    return text;
}

void append_quoted(std::string& out, std::string_view text) {
    out += '"';
    if (!text.contains('"') && !text.contains('\\')) {
        out += text;
    } else {
        for (const char c : text) {
            out += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
        }
    }
    out += '"';
}

}  // namespace

std::optional<std::string> set_statement(std::string_view statement,
                                         std::span<const std::string_view> types, bool distinct) {
    const std::string text = with_columns(statement);
    if (types.empty() || text.contains("RETURNING")) {
        return std::nullopt;
    }
    const std::string table = unnested(types);
    if (text.starts_with("SELECT")) {
        // OFFSET keeps the planner from merging the query into the join, so it keeps its own plan.
        return fmt::format(
            "SELECT found.*, batch.execution FROM {}, LATERAL (SELECT * FROM ({}) one OFFSET 0) "
            "found",
            table, text);
    }
    if (text.starts_with("INSERT")) {
        return set_insert(text, table, distinct);
    }
    return distinct && text.starts_with("UPDATE") ? set_update(text, types) : std::nullopt;
}

std::vector<Value> column_arrays(std::span<const std::vector<Value>> executions) {
    std::vector<Value> out;
    for (size_t column = 0; column < executions.front().size(); ++column) {
        std::string array;
        for (const std::vector<Value>& values : executions) {
            array += array.empty() ? '{' : ',';
            if (const auto* text = std::get_if<std::string>(&values.at(column))) {
                append_quoted(array, *text);
            } else {
                array += std::to_string(std::get<int64_t>(values[column]));
            }
        }
        out.emplace_back(std::move(array) + '}');
    }
    return out;
}

}  // namespace otento::sql
