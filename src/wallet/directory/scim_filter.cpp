#include <wallet/directory/scim_filter.hpp>

#include <common/base/ascii.hpp>
#include <common/jsonrpc/json.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::directory {
namespace {

constexpr std::pair<std::string_view, Filter::Op> COMPARISONS[] = {
    {"pr", Filter::Op::pr}, {"eq", Filter::Op::eq}, {"ne", Filter::Op::ne}, {"co", Filter::Op::co},
    {"sw", Filter::Op::sw}, {"ew", Filter::Op::ew}, {"gt", Filter::Op::gt}, {"ge", Filter::Op::ge},
    {"lt", Filter::Op::lt}, {"le", Filter::Op::le}};

Filter with_operand(Filter::Op op, std::string path, Filter operand) {
    Filter out{.op = op, .path = std::move(path)};
    out.operands.push_back(std::move(operand));
    return out;
}

class FilterParser {
  public:
    FilterParser(std::string_view text, std::string_view error_type)
        : text_(text), error_type_(error_type) {}

    ScimResult<Filter> filter() {
        TRY_VOID(check_text());
        TRY(Filter out, sequence(Filter::Op::any_of));
        TRY_VOID(end());
        return out;
    }

    ScimResult<PatchPath> patch_path() {
        TRY_VOID(check_text());
        PatchPath out;
        TRY(out.attribute, attribute());
        if (take('[')) {
            TRY(out.filter, bracketed());
            if (take('.')) {
                TRY(const std::string part, attribute());
                out.attribute += "." + part;
            }
        }
        TRY_VOID(end());
        return out;
    }

  private:
    [[nodiscard]] Err<ScimError> expected(std::string_view what) const {
        return Err(ScimError(error_type_, fmt::format("cannot parse '{}': expected {} at byte {}",
                                                      text_, what, at_ + 1)));
    }

    [[nodiscard]] ScimResult<void> check_text() const {
        if (users::valid_prefix(text_, FILTER_BYTES_MAX) != text_) {
            return Err(ScimError(
                error_type_, fmt::format("a filter or path must be UTF-8 text of at most {} bytes",
                                         FILTER_BYTES_MAX)));
        }
        return {};
    }

    void skip_spaces() { at_ = std::min(text_.find_first_not_of(' ', at_), text_.size()); }

    ScimResult<void> end() {
        skip_spaces();
        if (at_ != text_.size()) {
            return expected("the end");
        }
        return {};
    }

    bool take(char c) {
        skip_spaces();
        const bool found = at_ < text_.size() && text_[at_] == c;
        at_ += found ? 1 : 0;
        return found;
    }

    std::string_view word() {
        skip_spaces();
        const size_t begin = at_;
        at_ = std::min(text_.find_first_of(" ()[]\"", at_), text_.size());
        return text_.substr(begin, at_ - begin);
    }

    bool take_keyword(std::string_view keyword) {
        const size_t before = at_;
        const bool found = equal_ignoring_case(word(), keyword);
        at_ = found ? at_ : before;
        return found;
    }

    ScimResult<std::string> attribute() {
        const std::string_view name = word();
        if (name.empty()) {
            return expected("an attribute");
        }
        return std::string(name);
    }

    /// Parses operands that "or" or "and" joins. The latter binds more tightly.
    ScimResult<Filter> sequence(Filter::Op op) {
        const bool is_or = op == Filter::Op::any_of;
        Filter out{.op = op};
        do {
            TRY(Filter operand, is_or ? sequence(Filter::Op::all_of) : term());
            out.operands.push_back(std::move(operand));
        } while (take_keyword(is_or ? "or" : "and"));
        return out.operands.size() == 1 ? std::move(out.operands[0]) : std::move(out);
    }

    /// Parses a filter and the character that closes it.
    ScimResult<Filter> enclosed(char closing) {
        if (++depth_ > FILTER_DEPTH_MAX) {
            return expected("less nesting");
        }
        TRY(Filter out, sequence(Filter::Op::any_of));
        --depth_;
        if (!take(closing)) {
            return expected(std::string{'\'', closing, '\''});
        }
        return out;
    }

    ScimResult<Filter> bracketed() {
        if (std::exchange(in_brackets_, true)) {
            return expected("no brackets inside brackets");
        }
        auto out = enclosed(']');
        in_brackets_ = false;
        return out;
    }

    ScimResult<Filter> term() {
        if (take('(')) {
            return enclosed(')');
        }
        if (take_keyword("not")) {
            if (!take('(')) {
                return expected("'('");
            }
            TRY(Filter operand, enclosed(')'));
            return with_operand(Filter::Op::negation, {}, std::move(operand));
        }
        TRY(std::string path, attribute());
        if (!take('[')) {
            return comparison(std::move(path));
        }
        TRY(Filter inner, bracketed());
        if (take('.')) {
            TRY(std::string part, attribute());
            TRY(Filter last, comparison(std::move(part)));
            inner = with_operand(Filter::Op::all_of, {}, std::move(inner));
            inner.operands.push_back(std::move(last));
        }
        return with_operand(Filter::Op::item, std::move(path), std::move(inner));
    }

    ScimResult<Filter> comparison(std::string path) {
        const std::string_view name = word();
        const auto* const found = std::ranges::find_if(
            COMPARISONS, [&](const auto& pair) { return equal_ignoring_case(pair.first, name); });
        if (found == std::end(COMPARISONS)) {
            return expected("an operator such as eq");
        }
        Filter out{.op = found->second, .path = std::move(path)};
        if (out.op == Filter::Op::pr) {
            return out;
        }
        if ((out.op == Filter::Op::eq || out.op == Filter::Op::ne) && take_keyword("null")) {
            const bool is_absent = std::exchange(out.op, Filter::Op::pr) == Filter::Op::eq;
            return is_absent ? with_operand(Filter::Op::negation, {}, std::move(out))
                             : std::move(out);
        }
        TRY(out.value, value());
        return out;
    }

    ScimResult<std::string> value() {
        if (!take('"')) {
            const std::string_view bare = word();
            if (bare.empty()) {
                return expected("a value");
            }
            return std::string(bare);
        }
        const size_t begin = at_ - 1;
        while (at_ < text_.size() && text_[at_] != '"') {
            at_ += text_[at_] == '\\' ? 2U : 1U;
        }
        at_ = std::min(at_ + 1, text_.size());
        const auto string = jsonrpc::parse(std::string(text_.substr(begin, at_ - begin)));
        if (!string || string->root().text().contains('\0')) {
            return expected("a JSON string without NUL");
        }
        return std::string(string->root().text());
    }

    std::string_view text_;
    std::string_view error_type_;
    size_t at_ = 0;
    int depth_ = 0;
    bool in_brackets_ = false;
};

}  // namespace

ScimResult<Filter> parse_filter(std::string_view text) {
    return FilterParser(text, INVALID_FILTER).filter();
}

ScimResult<PatchPath> parse_patch_path(std::string_view text) {
    return FilterParser(text, INVALID_PATH).patch_path();
}

}  // namespace otento::directory
