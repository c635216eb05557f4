#include <ledger/config/genesis_split.hpp>

#include <common/base/ascii.hpp>

#include <algorithm>

namespace otento::config {
namespace {

/// Target size of one batch of accounts. A single account may exceed it.
constexpr size_t ACCOUNTS_BYTES = size_t{1} << 20;
constexpr size_t ACCOUNTS_DEPTH = 2;

/// Returns the offset of the next quote or backslash, or the size of `text` if there is none. This
/// is the fast path, because most of a genesis file is inside strings.
size_t end_of_string(std::string_view text, size_t from) noexcept {
    const size_t quote = std::min(text.find('"', from), text.size());
    return std::min(text.substr(0, quote).find('\\', from), quote);
}

}  // namespace

void GenesisSplitter::in_string(char c) {
    if (escaped_) {
        escaped_ = false;
    } else if (c == '\\') {
        escaped_ = true;
    } else if (c == '"') {
        in_string_ = false;
        return;
    }
    if (depth_ == 1) {
        last_string_ += c;
    }
}

void GenesisSplitter::feed(std::string_view text) {
    size_t kept = 0;
    const auto keep_until = [&](size_t end) {
        keep(text.substr(kept, end - kept));
        kept = end;
    };
    for (size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (in_string_ && depth_ != 1 && !escaped_) {
            i = end_of_string(text, i);
            in_string_ = i == text.size() || text[i] != '"';
            escaped_ = i < text.size() && text[i] == '\\';
            continue;
        }
        if (in_string_) {
            in_string(c);
            continue;
        }
        switch (c) {
            case '"':
                in_string_ = true;
                last_string_.clear();
                break;
            case ':':
                alloc_named_ = depth_ == 1 && equal_ignoring_case(last_string_, "alloc");
                break;
            case '{':
            case '[':
                ++depth_;
                if (c == '{' && alloc_named_) {
                    keep_until(i + 1);
                    in_accounts_ = true;
                    accounts_begin_ = here_;
                }
                alloc_named_ = false;
                break;
            case '}':
            case ']':
                if (in_accounts_ && depth_ == ACCOUNTS_DEPTH) {
                    keep_until(i);
                    flush_accounts();
                    in_accounts_ = false;
                    after_comma_ = false;
                    here_.offset = rest_.size();
                    seams_.push_back(here_);
                }
                depth_ -= depth_ == 0 ? 0 : 1;
                break;
            case ',':
                alloc_named_ = false;
                if (in_accounts_ && depth_ == ACCOUNTS_DEPTH &&
                    accounts_.size() + i - kept >= ACCOUNTS_BYTES) {
                    keep_until(i);
                    flush_accounts();
                    here_.pass(",");
                    ++kept;
                    accounts_begin_ = here_;
                    after_comma_ = true;
                }
                break;
            default:
                break;
        }
    }
    keep_until(text.size());
}

void GenesisSplitter::keep(std::string_view text) {
    here_.pass(text);
    if (!in_accounts_) {
        rest_ += text;
    } else if (take_) {
        accounts_ += text;
    }
}

void GenesisSplitter::flush_accounts() {
    const bool blank = accounts_.find_first_not_of(" \t\r\n") == std::string::npos;
    if (take_ && (!blank || after_comma_)) {
        JsonOrigin::Seam begin = accounts_begin_;
        begin.offset = 0;
        JsonOrigin origin{.name = name_, .path = "alloc", .seams = {begin, begin}};
        origin.seams.back().offset = 1;  // Skip the opening brace, which is not in the file.
        std::string object = blank ? "{," : "{";
        object += accounts_;
        object += '}';
        take_(std::move(object), std::move(origin));
    }
    accounts_.clear();
}

}  // namespace otento::config
