#include <common/cli/markdown_page.hpp>

#include <common/cli/help.hpp>

#include <fmt/core.h>

namespace otento::cli {
namespace {

/// Escapes the characters that Markdown would interpret in a paragraph or a table cell.
std::string markdown_text(std::string_view text) {
    std::string out;
    for (const char c : text) {
        out += std::string_view("\\|*<[`").contains(c) ? std::string{'\\', c} : std::string(1, c);
    }
    return out;
}

/// Returns `text` as inline code that is safe in a table cell.
std::string markdown_code(std::string_view text) {
    std::string out = "`";
    for (const char c : text) {
        out += c == '|' ? "\\|" : std::string(1, c);
    }
    return out + '`';
}

/// Returns the flag's names in geth's TOML files, such as `Node.DataDir`, each on a new line.
std::string markdown_geth_keys(const Flag& flag) {
    std::string out;
    for (const std::string_view name : flag.names) {
        out += is_flag(name) || !name.contains('.') ? "" : "<br>" + markdown_code(name);
    }
    return out;
}

/// Returns one table of flags for each group. Group titles become headings of `level`.
std::string markdown_flags(std::span<const Flag> flags, const Command& command,
                           std::string_view level) {
    std::string out;
    std::string_view title;
    for (const Flag* flag : listed_flags(flags, command)) {
        if (title_of(*flag) != title) {
            title = title_of(*flag);
            out += flag->group.empty() ? "" : fmt::format("\n{} {}\n", level, title);
            out += "\n| Flag | Description |\n|---|---|\n";
        }
        const HelpEntry entry = entry_of(*flag);
        out += fmt::format("| {}{} | {} |\n", markdown_code(entry.head), markdown_geth_keys(*flag),
                           markdown_text(entry.text));
    }
    return out;
}

/// Returns a Markdown table of the flags that `--help` omits and that either print a notice or fail
/// with an error when used.
std::string markdown_unlisted_flags(std::span<const Flag> flags) {
    std::string rows;
    for (const Flag& flag : flags) {
        const bool rejected = !flag.rejection.empty();
        if (flag.help.empty() && (rejected || !flag.notice.empty())) {
            rows += fmt::format("| {} | {} | {} |\n", markdown_code(entry_of(flag).head),
                                rejected ? "rejected" : "accepted",
                                markdown_text(rejected ? flag.rejection : flag.notice));
        }
    }
    return rows.empty() ? ""
                        : "\n## Flags of geth and GoQuorum that work differently\n\n"
                          "| Flag | Result | Message |\n|---|---|---|\n" +
                              rows;
}

}  // namespace

std::string markdown_page(const Program& program, std::span<const Flag> flags) {
    const Command& itself = program.commands.front();
    std::string out = fmt::format("## Usage\n\n```\n{}\n```\n\n{}\n", usage(program, itself),
                                  markdown_text(itself.summary));
    out += program.remarks.empty() ? "" : fmt::format("\n{}\n", markdown_text(program.remarks));
    out += markdown_flags(flags, itself, "###");
    for (const Command* command : subcommands_of(program, itself)) {
        out += fmt::format("\n## {} {}\n\n```\n{}\n```\n\n{}\n", program.name, command->name,
                           usage(program, *command), markdown_text(command->summary));
        out += markdown_flags(flags, *command, "###");
    }
    return out + markdown_unlisted_flags(flags);
}

}  // namespace otento::cli
