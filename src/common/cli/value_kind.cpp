#include <common/cli/value_kind.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/base/utf8.hpp>
#include <common/cli/flag_values.hpp>

#include <fmt/core.h>

#include <arpa/inet.h>
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>

namespace otento::cli {
namespace {

struct KindDescription {
    std::string_view placeholder;
    std::string_view wanted;
};

constexpr KindDescription description_of(ValueKind kind) noexcept {
    switch (kind) {
        case ValueKind::toggle:
            return {"", "true or false"};
        case ValueKind::text:
            return {"TEXT", "text"};
        case ValueKind::script:
            return {"SCRIPT", "a script"};
        case ValueKind::word:
            return {"WORD", "a name"};
        case ValueKind::words:
            return {"A,B,…", "a list of names, separated by commas"};
        case ValueKind::path:
            return {"PATH", "a path"};
        case ValueKind::paths:
            return {"PATH,…", "a list of paths, separated by commas"};
        case ValueKind::host:
            return {"HOST", "a host"};
        case ValueKind::port:
            return {"PORT", "a port"};
        case ValueKind::number:
        case ValueKind::decimal:
            return {"N", "a number"};
        case ValueKind::milliseconds:
            return {"MS", "a number of milliseconds, or a duration such as 5s"};
        case ValueKind::seconds:
            return {"SECONDS", "a number of seconds, or a duration such as 1h30m"};
        case ValueKind::megabytes:
            return {"MB", "a number of megabytes, or a size such as 2GB"};
        case ValueKind::bytes:
            return {"BYTES", "a number of bytes, or a size such as 64MB"};
        case ValueKind::ether:
            return {"ETHER", "an amount of ether"};
        case ValueKind::accounts:
            return {"ACCOUNT,…", "a list of accounts, separated by commas"};
    }
    return {};
}

constexpr std::string_view SPACES[] = {" ",      "\t",     "\r",     "\n",     "\v",    "\f",
                                       "\u00a0", "\u3000", "\u200b", "\u2028", "\ufeff"};

struct Quotes {
    std::string_view open;
    std::string_view close;
};
constexpr Quotes QUOTES[] = {{"\"", "\""}, {"'", "'"},   {"“", "”"},  {"„", "“"},
                             {"‘", "’"},   {"＂", "＂"}, {"＇", "＇"}};

std::string in_quotes(std::string_view text) {
    return fmt::format("\"{}\"", printable(text));
}

std::string lowered(std::string text) {
    std::ranges::transform(text, text.begin(), lower);
    return text;
}

/// Returns `text` without surrounding spaces and quotes, which env files, YAML and double quoting
/// often leave behind.
std::string_view bare(std::string_view text) noexcept {
    for (;;) {
        text = trimmed(text);
        const auto* const pair = std::ranges::find_if(QUOTES, [text](const Quotes& quotes) {
            return text.size() >= quotes.open.size() + quotes.close.size() &&
                   text.starts_with(quotes.open) && text.ends_with(quotes.close);
        });
        if (pair == std::end(QUOTES)) {
            return text;
        }
        text.remove_prefix(pair->open.size());
        text.remove_suffix(pair->close.size());
    }
}

/// Returns the ASCII equivalent of a character, the character itself if it has none, or 0 if it is
/// invisible.
constexpr char32_t ascii_equivalent(char32_t code) noexcept {
    if (code >= 0xff01 && code <= 0xff5e) {
        return code - 0xfee0;  // Full-width forms.
    }
    if (code >= 0x2010 && code <= 0x2015) {
        return '-';
    }
    switch (code) {
        case 0x00a0:
        case 0x202f:
        case 0x3000:
            return ' ';
        case 0x2212:  // The Unicode minus sign.
            return '-';
        case 0x2018:
        case 0x2019:
            return '\'';
        case 0x201c:
        case 0x201d:
        case 0x201e:
            return '"';
        case 0x3001:
        case 0xff64:
            return ',';
        case 0x3002:
        case 0xff61:
            return '.';
        case 0x200b:
        case 0xfeff:
            return 0;
        default:
            return code;
    }
}

constexpr std::string_view NO_CONTROL = "must not contain control characters";

bool has_control(std::string_view text) noexcept {
    return std::ranges::any_of(text,
                               [](char c) { return static_cast<uint8_t>(c) < 0x20 || c == 0x7f; });
}

// --- Paths

bool exists(const std::string& path) {
    std::error_code error;
    return !path.empty() && std::filesystem::exists(path, error);
}

/// Expands `~/` and `$NAME` in a path, as geth does. Shells do not expand them after an equals sign
/// or inside quotes.
Result<std::string, std::string> expanded(std::string_view path) {
    std::string out;
    if (path == "~" || path.starts_with("~/")) {
        const char* const home = std::getenv("HOME");
        out = home != nullptr ? home : "~";
        path.remove_prefix(1);
    }
    const auto of_name = [](char c) {
        return (lower(c) >= 'a' && lower(c) <= 'z') || (c >= '0' && c <= '9') || c == '_';
    };
    while (!path.empty()) {
        const size_t dollar = std::min(path.find('$'), path.size());
        out += path.substr(0, dollar);
        path.remove_prefix(dollar);
        if (path.empty()) {
            break;
        }
        const bool braces = path.starts_with("${");
        const std::string_view rest = path.substr(braces ? 2 : 1);
        const auto end = std::ranges::find_if_not(rest, of_name);
        const std::string name(rest.begin(), end);
        const size_t size = name.size() + (braces ? 3 : 1);
        const bool is_variable = !name.empty() && (name[0] < '0' || name[0] > '9');
        if (!is_variable || (braces && (end == rest.end() || *end != '}'))) {
            out += '$';
            path.remove_prefix(1);
            continue;
        }
        const char* const value = std::getenv(name.c_str());
        if (value == nullptr) {
            return Err(fmt::format("the environment variable {} is not set", name));
        }
        out += value;
        path.remove_prefix(size);
    }
    return out;
}

Result<CleanValue, std::string> clean_path(std::string_view typed) {
    constexpr std::string_view FILE_SCHEME = "file://";
    const std::string as_typed(typed);
    std::string_view text = bare(typed);
    if (text.starts_with(FILE_SCHEME)) {
        text.remove_prefix(FILE_SCHEME.size());
    }
    // A positional argument may be a node's URL.
    const bool is_url = text.find("://") != std::string_view::npos;
    auto meant = is_url ? Result<std::string, std::string>(std::string(text)) : expanded(text);
    const bool changed = !meant || *meant != typed;
    if ((changed || has_control(typed)) && exists(as_typed)) {
        // Keep the odd path, because an existing installation may already store its data there.
        return CleanValue{
            .text = as_typed,
            .notice = changed
                          ? fmt::format(
                                "the path {} seems to contain stray characters, such as quotes or "
                                "spaces, but a file or directory exists under exactly this name, "
                                "so the path is used unchanged; "
                                "rename it and correct the script or file that supplies the name",
                                in_quotes(typed))
                          : std::string()};
    }
    if (!meant) {
        return Err(std::move(meant).error());
    }
    if (has_control(*meant)) {
        return Err(std::string(NO_CONTROL));
    }
    return CleanValue{*std::move(meant)};
}

// --- Hosts and numbers

Result<CleanValue, std::string> clean_host(std::string_view typed) {
    const std::string normalised = lowered(narrowed(bare(typed)));
    std::string_view host = normalised;
    if (const size_t scheme = host.find("://"); scheme != std::string_view::npos) {
        host.remove_prefix(scheme + 3);
        host = host.substr(0, host.find('/'));
    }
    std::string_view port;
    if (host.starts_with('[')) {
        const size_t end = std::min(host.find(']'), host.size());
        port = host.substr(std::min(end + 1, host.size()));
        host = host.substr(1, end - 1);
    } else if (std::ranges::count(host, ':') == 1) {
        port = host.substr(host.find(':'));
        host = host.substr(0, host.find(':'));
    }
    if (port.size() > 1) {
        return Err(fmt::format(
            "must be a host without a port, such as {}; set the port with its own flag", host));
    }
    if (host == "*") {
        return Err(
            std::string("must be a host name or IP address; to listen on all addresses, use "
                        "0.0.0.0 instead of *"));
    }
    constexpr size_t HOST_BYTES_MAX = 253;  // The maximum length of a domain name (RFC 1035).
    const auto fits = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
               static_cast<uint8_t>(c) >= 0x80 ||
               std::string_view(".-_:%").find(c) != std::string_view::npos;
    };
    const auto wrong = [] {
        return Err(
            std::string("must be a host name or IP address, such as node1.example or 10.0.0.1"));
    };
    if (!std::ranges::all_of(host, fits) || host.size() > HOST_BYTES_MAX ||
        (host.empty() && !normalised.empty())) {
        return wrong();
    }
    const std::string text(host);
    const bool numeric =
        !text.empty() && text.find_first_not_of("0123456789.") == std::string::npos;
    in_addr v4{};
    in6_addr v6{};
    const std::string unscoped = text.substr(0, text.find('%'));
    if ((numeric && inet_aton(text.c_str(), &v4) == 0) ||
        (text.find(':') != std::string::npos && inet_pton(AF_INET6, unscoped.c_str(), &v6) != 1)) {
        return wrong();
    }
    return CleanValue{text};
}

/// Returns the digits of a number written with thousands separators, or an empty string if `text`
/// is not such a number.
std::string without_separators(std::string_view text) {
    std::string digits;
    size_t group_digits = 0;  // Number of digits since the last separator.
    bool marked = false;
    for (const char c : text) {
        if (c >= '0' && c <= '9') {
            digits += c;
            ++group_digits;
        } else if (std::string_view(",.'_ ").find(c) != std::string_view::npos &&
                   group_digits != 0 && (!marked || group_digits == 3)) {
            marked = true;
            group_digits = 0;
        } else {
            return {};
        }
    }
    return marked && group_digits == 3 ? digits : std::string();
}

Result<CleanValue, std::string> clean_number(std::string_view typed, ValueKind kind) {
    std::string text = lowered(narrowed(bare(typed)));
    if (kind == ValueKind::port && text.starts_with(':')) {
        text.erase(0, 1);
    }
    const size_t colon = text.rfind(':');
    if (kind == ValueKind::port && colon != std::string::npos) {
        return Err(
            fmt::format("must be a port without a host, such as {}; set the host with its own flag",
                        text.substr(colon + 1)));
    }
    const bool has_decimals =
        kind == ValueKind::decimal || kind == ValueKind::ether || kind == ValueKind::seconds;
    if (const std::string digits = without_separators(text); !has_decimals && !digits.empty()) {
        return Err(fmt::format("must be a number without separators, written as {}", digits));
    }
    return CleanValue{std::move(text)};
}

/// Normalises a duration, size or amount. These may contain spaces, as in "1 h 30 m" or "2 GB".
Result<CleanValue, std::string> clean_amount(std::string_view typed, ValueKind kind) {
    std::string text = narrowed(typed);
    std::erase(text, ' ');
    return clean_number(text, kind);
}

// --- Lists

/// Splits a list at commas and, if `spaces_separate` is set, at semicolons and white space. Removes
/// the brackets and quotes of a YAML or JSON list.
std::vector<std::string> items_of(std::string_view text, bool spaces_separate) {
    text = bare(text);
    if (text.starts_with('[') && text.ends_with(']')) {
        text.remove_prefix(1);
        text.remove_suffix(1);
    }
    std::vector<std::string> out;
    while (!text.empty()) {
        const size_t end =
            std::min(text.find_first_of(spaces_separate ? ",; \t\r\n" : ","), text.size());
        if (const auto item = bare(text.substr(0, end)); !item.empty()) {
            out.emplace_back(item);
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return out;
}

Result<CleanValue, std::string> clean_paths(std::string_view typed) {
    CleanValue out;
    std::vector<std::string> paths;
    for (const std::string& item : items_of(typed, false)) {
        TRY(auto path, clean_path(item));
        paths.push_back(std::move(path.text));
        out.notice += path.notice;
    }
    out.text = shown(paths);
    return out;
}

Result<CleanValue, std::string> clean_accounts(std::string_view typed) {
    constexpr size_t ADDRESS_DIGITS = 40;
    constexpr size_t INDEX_DIGITS_MAX = 9;
    const auto accounts = items_of(lowered(narrowed(typed)), true);
    for (const std::string& account : accounts) {
        const bool index = account.size() <= INDEX_DIGITS_MAX &&
                           account.find_first_not_of("0123456789") == std::string::npos;
        const size_t digits = account.size() - (account.starts_with("0x") ? 2 : 0);
        if (!index && (digits != ADDRESS_DIGITS || !from_hex(account))) {
            return Err(
                fmt::format("{} must be an address (0x and 40 hexadecimal digits) or an index "
                            "in the keystore (0 for the first key)",
                            in_quotes(account)));
        }
    }
    return CleanValue{shown(accounts)};
}

Result<CleanValue, std::string> clean_toggle(std::string_view typed) {
    const std::string text = lowered(narrowed(bare(typed)));
    for (const std::string_view yes : {"true", "1", "t", "yes", "on"}) {
        if (text == yes) {
            return CleanValue{"true"};
        }
    }
    for (const std::string_view no : {"false", "0", "f", "no", "off"}) {
        if (text == no) {
            return CleanValue{"false"};
        }
    }
    return Err(std::string("must be true or false"));
}

}  // namespace

std::string_view placeholder(ValueKind kind) noexcept {
    return description_of(kind).placeholder;
}

Result<std::string, std::string> in_unit(ValueKind kind, std::string_view text) {
    const bool is_time = kind == ValueKind::milliseconds || kind == ValueKind::seconds;
    const bool is_size = kind == ValueKind::megabytes || kind == ValueKind::bytes;
    const bool has_digits_only = text.find_first_not_of("0123456789") == std::string_view::npos;
    if ((!is_time && !is_size) || has_digits_only || uint256::parse(text)) {
        return std::string(text);
    }
    const auto count = is_time ? parse_duration_ms(text) : parse_size(text);
    const uint64_t unit = kind == ValueKind::seconds     ? 1000
                          : kind == ValueKind::megabytes ? 1U << 20
                                                         : 1;
    if (!count || (kind == ValueKind::megabytes && *count < unit)) {
        return Err(fmt::format("must be {}", description_of(kind).wanted));
    }
    return std::to_string(*count / unit);
}

std::string_view trimmed(std::string_view text) noexcept {
    for (size_t before = text.size() + 1; text.size() < before;) {
        before = text.size();
        for (const std::string_view space : SPACES) {
            if (text.starts_with(space)) {
                text.remove_prefix(space.size());
            }
            if (text.ends_with(space)) {
                text.remove_suffix(space.size());
            }
        }
    }
    return text;
}

std::string narrowed(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        const auto [code, size] = first_character(text);
        const char32_t twin = ascii_equivalent(code);
        if (size == 0 || twin >= 0x80) {
            out += text.substr(0, std::max<size_t>(size, 1));
        } else if (twin != 0 || code == 0) {
            out += static_cast<char>(twin);
        }
        text.remove_prefix(std::max<size_t>(size, 1));
    }
    return out;
}

Result<CleanValue, std::string> clean_value(ValueKind kind, std::string_view typed) {
    switch (kind) {
        case ValueKind::toggle:
            return clean_toggle(typed);
        case ValueKind::script:
            return CleanValue{std::string(typed)};
        case ValueKind::text: {
            const std::string_view text = bare(typed);
            return has_control(text) ? Result<CleanValue, std::string>(Err(std::string(NO_CONTROL)))
                                     : CleanValue{std::string(text)};
        }
        case ValueKind::word:
            return CleanValue{lowered(narrowed(bare(typed)))};
        case ValueKind::words:
            return CleanValue{shown(items_of(lowered(narrowed(typed)), true))};
        case ValueKind::path:
            return clean_path(typed);
        case ValueKind::paths:
            return clean_paths(typed);
        case ValueKind::host:
            return clean_host(typed);
        case ValueKind::port:
        case ValueKind::number:
        case ValueKind::decimal:
            return clean_number(typed, kind);
        case ValueKind::milliseconds:
        case ValueKind::seconds:
        case ValueKind::megabytes:
        case ValueKind::bytes:
        case ValueKind::ether:
            return clean_amount(typed, kind);
        case ValueKind::accounts:
            return clean_accounts(typed);
    }
    return CleanValue{std::string(typed)};
}

}  // namespace otento::cli
