#include <common/cli/completion.hpp>

#include <common/cli/help.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::cli {
namespace {

constexpr std::string_view BASH = R"(# Made from the tables that '{0} --help' prints from.
_{0}() {{
    local valued=' {1} ' common='{2}'
    local command= flags="$common" names= word i
    for ((i = 1; i < COMP_CWORD; i++)); do
        word=${{COMP_WORDS[i]}}
        if [[ $word == -* ]]; then
            word=${{word#-}}
            if [[ ${{COMP_WORDS[i + 1]}} == = ]]; then
                ((i += 2))
            elif [[ $valued == *" ${{word#-}} "* ]]; then
                ((i++))
            fi
            continue
        fi
        command="${{command:+$command }}$word"
        case $command in {3}) ;; *) break ;; esac
    done
    COMPREPLY=()
    ((i <= COMP_CWORD)) || return 0
    case $command in
{4}    esac
    [[ ${{COMP_WORDS[COMP_CWORD]}} == -* ]] && names=$flags
    mapfile -t COMPREPLY < <(compgen -W "$names" -- "${{COMP_WORDS[COMP_CWORD]}}")
}}
complete -o default -F _{0} {0}
)";

constexpr std::string_view ZSH = R"(#compdef {0}
# Made from the tables that '{0} --help' prints from.
local -a common=(
{2})
local -a flags=($common) names
local valued=' {1} ' command= word i
for ((i = 2; i < CURRENT; i++)); do
    word=$words[i]
    if [[ $word == -* ]]; then
        word=${{word#-}}
        [[ $valued == *" ${{word#-}} "* ]] && ((i++))
        continue
    fi
    command="${{command:+$command }}$word"
    case $command in {3}) ;; *) break ;; esac
done
case $command in
{4}esac
if ((i == CURRENT && $#names)) && [[ $words[CURRENT] != -* ]]; then
    _describe subcommand names
else
    _arguments $flags '*: :_files'
fi
)";

template <typename Range>
std::string joined(const Range& parts, std::string_view between) {
    std::string out;
    for (const auto& part : parts) {
        out += out.empty() ? "" : between;
        out += part;
    }
    return out;
}

std::vector<std::string_view> names_of(const Flag& flag) {
    std::vector<std::string_view> out;
    std::ranges::copy_if(flag.names, std::back_inserter(out), is_flag);
    return out;
}

/// Returns the names of all flags that take a value. Flags of every subcommand are included,
/// because a name takes a value either everywhere or nowhere.
std::vector<std::string_view> valued_names(std::span<const Flag> flags) {
    std::vector<std::string_view> out;
    for (const Flag& flag : flags) {
        if (flag.value.kind != ValueKind::toggle) {
            std::ranges::copy(names_of(flag), std::back_inserter(out));
        }
    }
    return out;
}

/// A completion candidate: a subcommand, or the second word of one, with its summary.
struct Name {
    std::string word;
    std::string_view summary;
};
std::vector<Name> next_names(const Program& program, const Command& command) {
    std::vector<Name> out;
    for (const Command* each : subcommands_of(program, command)) {
        const size_t offset = command.name.empty() ? 0 : command.name.size() + 1;
        const std::string_view rest = each->name.substr(offset);
        const std::string_view word = rest.substr(0, rest.find(' '));
        if (out.empty() || out.back().word != word) {
            out.push_back({.word = std::string(word),
                           .summary = word == rest ? each->summary : std::string_view()});
        }
    }
    return out;
}

/// Returns the commands that have subcommands of their own, as a shell pattern: "account|bench".
std::string groups_of(const Program& program) {
    std::vector<std::string_view> out;
    for (const Command& command : program.commands) {
        if (!command.name.empty() && !subcommands_of(program, command).empty()) {
            out.push_back(command.name);
        }
    }
    return out.empty() ? "''" : joined(out, "|");
}

std::string bash_flags(std::span<const Flag> flags, const Command& command) {
    std::string out;
    for (const Flag* flag : listed_flags(flags, command)) {
        for (const std::string_view name : names_of(*flag)) {
            out += fmt::format("{}--{}", out.empty() ? "" : " ", name);
        }
    }
    return out;
}

std::string zsh_flags(std::span<const Flag> flags, const Command& command) {
    std::string out;
    for (const Flag* flag : listed_flags(flags, command)) {
        const std::string text = quoted(entry_of(*flag).text, "[]\\");
        const ValueKind kind = flag->value.kind;
        const bool is_path = kind == ValueKind::path || kind == ValueKind::paths;
        const std::string value =
            kind == ValueKind::toggle
                ? ""
                : fmt::format(":{}:{}", quoted(placeholder(kind), ":"), is_path ? "_files" : " ");
        for (const std::string_view name : names_of(*flag)) {
            out += fmt::format("    '{}--{}{}[{}]{}'\n", flag->value.adds ? "*" : "", name,
                               value.empty() ? "" : "=", text, value);
        }
    }
    return out;
}

}  // namespace

std::string quoted(std::string_view text, std::string_view special) {
    std::string out;
    for (const char c : text) {
        if (special.find(c) != std::string_view::npos) {
            out += '\\';
        }
        out += c == '\'' ? "'\\''" : std::string(1, c);
    }
    return out;
}

std::string bash_completion(const Program& program, std::span<const Flag> flags) {
    std::string cases;
    for (const Command& command : program.commands) {
        std::vector<std::string> names;
        for (const Name& name : next_names(program, command)) {
            names.push_back(name.word);
        }
        if (!command.rejection.empty() && names.empty()) {
            continue;
        }
        const std::string own = command.name.empty() ? "" : bash_flags(flags, command);
        cases +=
            fmt::format("        '{}') names='{}' flags=\"{}{}\" ;;\n", command.name,
                        joined(names, " "), command.takes_program_flags ? "$common " : "", own);
    }
    return fmt::format(BASH, program.name, joined(valued_names(flags), " "),
                       bash_flags(flags, program.commands.front()), groups_of(program), cases);
}

std::string zsh_completion(const Program& program, std::span<const Flag> flags) {
    std::string cases;
    for (const Command& command : program.commands) {
        std::string names;
        for (const Name& name : next_names(program, command)) {
            names += fmt::format("    '{}:{}'\n", name.word, quoted(name.summary, ":\\"));
        }
        if (!command.rejection.empty() && names.empty()) {
            continue;
        }
        const std::string own = command.name.empty() ? "" : zsh_flags(flags, command);
        cases += fmt::format("'{}')\nnames=(\n{})\nflags=({}\n{})\n;;\n", command.name, names,
                             command.takes_program_flags ? "$common" : "", own);
    }
    return fmt::format(ZSH, program.name, joined(valued_names(flags), " "),
                       zsh_flags(flags, program.commands.front()), groups_of(program), cases);
}

}  // namespace otento::cli
