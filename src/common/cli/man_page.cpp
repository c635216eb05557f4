#include <common/cli/man_page.hpp>

#include <common/cli/help.hpp>

#include <fmt/core.h>

namespace otento::cli {
namespace {

/// Escapes `text` so that roff prints it literally, with ASCII hyphens that can be copied into a
/// shell.
std::string plain(std::string_view text) {
    std::string out = text.starts_with('.') || text.starts_with('\'') ? "\\&" : "";
    for (const char c : text) {
        out += c == '\\' ? "\\e" : c == '-' ? "\\-" : std::string(1, c);
    }
    return out;
}

std::string upper_case(std::string_view text) {
    std::string out(text);
    for (char& c : out) {
        c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    return out;
}

std::string paragraph(const HelpEntry& entry) {
    return fmt::format(".TP\n\\fB{}\\fR\n{}\n", plain(entry.head), plain(entry.text));
}

std::string flags_of(std::span<const Flag> flags, const Command& command) {
    std::string out;
    for (const Flag* flag : listed_flags(flags, command)) {
        out += paragraph(entry_of(*flag));
    }
    return out;
}

}  // namespace

std::string man_page(const ManPage& page, const Program& program, std::span<const Flag> flags,
                     const Command& command) {
    std::string out = fmt::format(
        ".TH {} 1 \"\" \"{}\"\n.ad l\n.nh\n.SH NAME\n{} \\- {}\n.SH SYNOPSIS\n\\fB{}\\fR\n",
        upper_case(page.name), page.version, page.name, plain(command.summary),
        plain(usage(program, command)));
    const auto subcommands = subcommands_of(program, command);
    if (command.name.empty() && !program.remarks.empty()) {
        out += fmt::format(".SH DESCRIPTION\n{}\n", plain(program.remarks));
    }
    out += subcommands.empty() ? "" : ".SH SUBCOMMANDS\n";
    for (const Command* each : subcommands) {
        out += paragraph(entry_of(*each));
        const std::string own = flags_of(flags, *each);
        out += own.empty() ? "" : fmt::format(".RS\n{}.RE\n", own);
    }
    std::string_view title;
    for (const Flag* flag : listed_flags(flags, command)) {
        if (title_of(*flag) != title) {
            title = title_of(*flag);
            out += fmt::format(".SH {}\n", upper_case(title));
        }
        out += paragraph(entry_of(*flag));
    }
    return out + fmt::format(".SH SEE ALSO\n{}\n", page.see_also);
}

}  // namespace otento::cli
