#include <common/cli/help.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::cli {
namespace {

constexpr size_t WIDTH = 80;
constexpr size_t TEXT_COLUMN = 32;

/// Returns the display width of UTF-8 text, counting one column per character. Continuation bytes
/// (10xxxxxx) do not count.
size_t columns(std::string_view text) {
    return static_cast<size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; }));
}

/// Formats `head` followed by `text`, which is wrapped and indented to column `indent`. The text
/// starts on a new line if `head` is too wide.
std::string row(std::string head, std::string_view text, size_t indent) {
    size_t at = columns(head);
    if (at != 0 && at >= indent) {
        head += '\n';
        at = 0;
    }
    head.append(indent - at, ' ');
    at = indent;
    while (!text.empty()) {
        const std::string_view word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (at != indent && at + 1 + columns(word) > WIDTH) {
            head += '\n' + std::string(indent, ' ');
            at = indent;
        } else if (at != indent) {
            head += ' ';
            ++at;
        }
        head += word;
        at += columns(word);
    }
    return head + '\n';
}

std::string row(const HelpEntry& entry) {
    const std::string head = "  " + entry.head;
    // A single space would not set the description apart from the flag.
    return columns(head) + 1 == TEXT_COLUMN ? head + '\n' + row({}, entry.text, TEXT_COLUMN)
                                            : row(head, entry.text, TEXT_COLUMN);
}

}  // namespace

std::vector<const Flag*> listed_flags(std::span<const Flag> flags, const Command& command) {
    std::vector<const Flag*> out;
    for (const Flag& flag : flags) {
        const bool of_program = flag.commands.empty();
        if (!flag.help.empty() && of_program == command.name.empty() && belongs_to(flag, command)) {
            out.push_back(&flag);
        }
    }
    return out;
}

HelpEntry entry_of(const Flag& flag) {
    HelpEntry out;
    for (const auto name : flag.names) {
        if (is_flag(name)) {
            out.head += fmt::format("{}--{}", out.head.empty() ? "" : ", ", name);
        }
    }
    if (out.head.empty()) {
        out.head = flag.names.front();
    } else if (const auto value = placeholder(flag.value.kind); !value.empty()) {
        out.head += fmt::format(" {}", value);
    }
    const std::string& initial = flag.value.initial;
    out.text = initial.empty() ? std::string(flag.help)
                               : fmt::format("{} (default: {})", flag.help, initial);
    return out;
}

std::string_view title_of(const Flag& flag) noexcept {
    return !flag.group.empty() ? flag.group : is_flag(flag.names.front()) ? "Flags" : "Arguments";
}

std::vector<const Command*> subcommands_of(const Program& program, const Command& command) {
    const std::string begin = command.name.empty() ? "" : fmt::format("{} ", command.name);
    std::vector<const Command*> out;
    for (const Command& each : program.commands) {
        if (each.name.size() > begin.size() && each.name.starts_with(begin) &&
            each.rejection.empty()) {
            out.push_back(&each);
        }
    }
    return out;
}

HelpEntry entry_of(const Command& command) {
    return {.head = fmt::format("{}{}{}", command.name, command.arguments.empty() ? "" : " ",
                                command.arguments),
            .text = std::string(command.summary)};
}

std::string usage(const Program& program, const Command& command) {
    std::string out(program.name);
    for (const auto part : {command.name, command.flags, command.arguments}) {
        out += part.empty() ? "" : fmt::format(" {}", part);
    }
    return out;
}

std::string help_text(const Program& program, std::span<const Flag> flags, const Command& command) {
    const auto subcommands = subcommands_of(program, command);
    if (!command.rejection.empty() && subcommands.empty()) {
        return row({}, fmt::format("{} {}: {}", program.name, command.name, command.rejection), 0);
    }
    constexpr std::string_view USAGE = "usage:";
    std::string out = row(std::string(USAGE), usage(program, command), USAGE.size() + 1);
    if (command.name.empty() && !subcommands.empty()) {
        out += row({}, fmt::format("{} SUBCOMMAND [flags] [arguments]", program.name),
                   USAGE.size() + 1);
    }
    out += command.summary.empty() ? "" : '\n' + row({}, command.summary, 0);
    out += subcommands.empty() ? "" : "\nSubcommands\n";
    for (const Command* each : subcommands) {
        out += row(entry_of(*each));
    }
    if (command.name.empty() && !program.remarks.empty()) {
        out += '\n' + row({}, program.remarks, 0);
    }
    std::string_view title;
    for (const Flag* flag : listed_flags(flags, command)) {
        if (title_of(*flag) != title) {
            title = title_of(*flag);
            out += fmt::format("\n{}\n", title);
        }
        out += row(entry_of(*flag));
    }
    if (!command.name.empty() && command.takes_program_flags && command.rejection.empty()) {
        out += '\n' + row({},
                          fmt::format(
                              "The flags of '{0}' are also accepted here; '{0} --help' lists them.",
                              program.name),
                          0);
    }
    return out;
}

}  // namespace otento::cli
