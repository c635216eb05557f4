// Table types that describe a program's flags and subcommands. The parser, settings files and
// `--help` all read these tables.
//
// Each flag is one row that names the variable it sets. The variable's initial value is shown in
// the help as the default:
//     {{"raftport"}, {port, options.raft_port}, "Raft port"},
#pragma once

#include <common/cli/flag_values.hpp>
#include <common/cli/value_kind.hpp>

#include <concepts>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace otento::cli {

/// Parses the normalised flag value `text` into `variable`. A duration or size is first converted
/// to the unit that `kind` names, such as milliseconds. Returns the error if the text is invalid.
template <typename T>
Wrong store(ValueKind kind, T& variable, std::string_view text) {
    const auto plain = in_unit(kind, text);
    return plain ? assign(variable, *plain) : Wrong(plain.error());
}

/// Describes a flag's value: its kind, and the function that stores it.
struct Value {
    ValueKind kind = ValueKind::text;
    /// Callback that stores the flag's normalised value in its variable, and returns an error if
    /// the value is invalid. It is unset for a flag whose value is ignored.
    std::function<Wrong(std::string_view)> store = {};
    std::string initial = {};  ///< The default value as shown in the help; empty for none.
    /// If true, each repetition of the flag appends to its list of values instead of replacing the
    /// list.
    bool adds = false;

    Value(ValueKind of) : kind(of) {}

    /// Stores the flag's value in `variable`, which must outlive the flag table.
    template <typename T>
        requires(!std::invocable<T, std::string_view>)
    Value(ValueKind of, T& variable)
        : kind(of),
          store([of, &variable](std::string_view text) { return cli::store(of, variable, text); }),
          initial(shown(variable)) {}

    /// Creates a Value that stores the flag's value in `variable`. If the predicate `allowed`
    /// returns false for the value, the flag is rejected with the message `otherwise`.
    template <typename T, std::predicate<const T&> Allowed>
    Value(ValueKind of, T& variable, Allowed allowed, std::string_view otherwise)
        : kind(of),
          store([of, &variable, allowed, otherwise](std::string_view text) {
              Wrong wrong = cli::store(of, variable, text);
              return wrong || allowed(variable) ? wrong : Wrong(otherwise);
          }),
          initial(shown(variable)) {}

    template <std::invocable<std::string_view> Store>
    Value(ValueKind of, Store by, std::string_view default_text = {})
        : kind(of), store(std::move(by)), initial(default_text) {}
};

/// Returns a Value for a repeatable flag. Each occurrence appends to `list`: all its items if
/// `kind` is a list kind, otherwise the single value.
template <typename T>
Value each(ValueKind kind, std::vector<T>& list) {
    Value out(kind, [kind, &list](std::string_view text) {
        std::vector<T> more(1);
        Wrong wrong = is_list(kind) ? assign(more, text) : store(kind, more[0], text);
        list.insert(list.end(), more.begin(), more.end());
        return wrong;
    });
    out.adds = true;
    return out;
}

struct Flag {
    /// The flag's names, without dashes. The first is the documented name and the others are
    /// aliases. A name that starts with a capital letter is not a command-line flag (see is_flag).
    /// It names a settings-file key or a positional argument, whose value is then stored like a
    /// flag's.
    std::vector<std::string_view> names;
    Value value;
    /// The flag's description in `--help`. If it is empty, `--help` does not list the flag.
    std::string_view help = {};
    /// One-line notice to print whenever the flag is used; empty for none.
    std::string_view notice = {};
    /// The error message for a flag that is unsupported and unsafe to ignore. Using such a flag
    /// fails with this message. It is empty for all other flags.
    std::string_view rejection = {};
    /// The subcommands that accept this flag. If empty, it is a flag of the program itself and of
    /// every subcommand with `takes_program_flags`.
    std::vector<std::string_view> commands = {};
    std::string_view group = {};  ///< Title of the help section that lists the flag.
    bool secret = false;          ///< If true, messages never include the flag's value.
    /// If true, the flag names a settings file. It is applied first, so other flags override the
    /// file.
    bool is_file = false;
};

/// Describes the program itself or one of its subcommands.
struct Command {
    /// The subcommand's name, of one or two words: "import", "bench evm". Empty for the program
    /// itself.
    std::string_view name = {};
    /// The command's most important flags as its usage line shows them, such as "--datadir DIR".
    std::string_view flags = {};
    /// Synopsis of the positional arguments, such as "FILE [FIRST LAST]". Brackets mark optional
    /// arguments, and "…" allows any number.
    std::string_view arguments = {};
    std::string_view summary = {};
    bool takes_program_flags = true;
    /// The error message for an unsupported subcommand, which should name an alternative. It is
    /// empty if the subcommand is supported.
    std::string_view rejection = {};
};

struct Program {
    std::string_view name;
    /// The program's commands. The first entry describes the program itself, and the others
    /// describe its subcommands.
    std::span<const Command> commands;
    std::string_view remarks = {};  ///< Paragraph printed in the help before the flags.
};

/// Returns false if `name` starts with a capital letter, which marks a settings-file key or a
/// positional argument instead of a flag.
[[nodiscard]] bool is_flag(std::string_view name) noexcept;

/// Returns true if `command` accepts `flag`.
[[nodiscard]] bool belongs_to(const Flag& flag, const Command& command) noexcept;

/// Finds the flag called `name` (without dashes, ignoring case after the first letter). Prefers a
/// flag that `command` accepts, then one of any other command. Returns null if there is none.
[[nodiscard]] const Flag* find_flag(std::span<const Flag> flags, std::string_view name,
                                    const Command& command);

/// Returns the candidate with the smallest edit distance from `name`, or an empty string if none is
/// similar.
[[nodiscard]] std::string_view nearest(std::string_view name,
                                       std::span<const std::string_view> candidates);
/// Returns the name most similar to `name` among the flags that `command` accepts, or an empty
/// string if none is similar.
[[nodiscard]] std::string_view nearest_flag(std::span<const Flag> flags, std::string_view name,
                                            const Command& command);

}  // namespace otento::cli
