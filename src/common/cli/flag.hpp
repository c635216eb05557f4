// What a program can be told: a table of flags, and one of subcommands. The command line, files of
// settings and `--help` read these tables and nothing else.
//
// A flag is one row. It names the variable it sets, whose value until then is the default in help:
//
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

/// Stores a cleaned value of that kind; times and sizes in the unit of the kind, however they were
/// written.
template <typename T>
Wrong store(ValueKind kind, T& variable, std::string_view text) {
    const auto plain = in_unit(kind, text);
    return plain ? assign(variable, *plain) : Wrong(plain.error());
}

/// Of what kind a flag's value is, and where it goes.
struct Value {
    ValueKind kind = ValueKind::text;
    /// Gets the cleaned value. Empty: there is nothing to set.
    std::function<Wrong(std::string_view)> store = {};
    std::string initial = {};  ///< The default as help shows it.
    bool adds = false;         ///< Every further one adds to those before.

    Value(ValueKind of) : kind(of) {}

    /// Into `variable`, which outlives the table.
    template <typename T>
        requires(!std::invocable<T, std::string_view>)
    Value(ValueKind of, T& variable)
        : kind(of),
          store([of, &variable](std::string_view text) { return cli::store(of, variable, text); }),
          initial(shown(variable)) {}

    /// Likewise, where not every value of that type is `allowed`; `otherwise` says which are.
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

/// Into a list that every further flag adds to: all items of a kind that is a list, else the value.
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
    /// Without dashes; the first is its own, others are older spellings. Those that begin with a
    /// capital letter are no flags (is_flag): they are keys in files of settings, or arguments in a
    /// usage line, which then go where this row says.
    std::vector<std::string_view> names;
    Value value;
    std::string_view help = {};    ///< Empty: not listed.
    std::string_view notice = {};  ///< Told in one line where the flag is used.
    /// Not empty: why the program must not go on without what the flag asks for.
    std::string_view refusal = {};
    /// Subcommands that know it. Empty: the program itself, and all that take its flags.
    std::vector<std::string_view> commands = {};
    std::string_view group = {};  ///< Its title in help.
    bool secret = false;          ///< No message repeats the value.
    bool is_file = false;  ///< A file of settings: read first, so that other flags win over it.
};

/// What can be run: the program itself, or one of its subcommands.
struct Command {
    /// "import"; "bench evm" takes two words. Empty: the program itself.
    std::string_view name = {};
    std::string_view flags = {};  ///< Those to begin with, for the usage line.
    /// "FILE [FIRST LAST]": what stands in brackets may be left out, "…" takes any number.
    std::string_view arguments = {};
    std::string_view summary = {};
    bool takes_program_flags = true;
    /// Not empty: it cannot be run, and what to do instead.
    std::string_view refusal = {};
};

struct Program {
    std::string_view name;
    std::span<const Command> commands;  ///< The first one is the program itself.
    std::string_view remarks = {};      ///< Stand in its help before the flags.
};

/// False for the names of keys and arguments.
[[nodiscard]] bool is_flag(std::string_view name) noexcept;

/// True if `command` knows the flag.
[[nodiscard]] bool belongs_to(const Flag& flag, const Command& command) noexcept;

/// The row of that name (without dashes; case means nothing behind the first letter): the
/// command's, else anybody's. Null if there is none.
[[nodiscard]] const Flag* find_flag(std::span<const Flag> flags, std::string_view name,
                                    const Command& command);

/// The candidate with the fewest edits from `name`, or empty when none is near.
[[nodiscard]] std::string_view nearest(std::string_view name,
                                       std::span<const std::string_view> candidates);
/// The same among the flags that the command knows.
[[nodiscard]] std::string_view nearest_flag(std::span<const Flag> flags, std::string_view name,
                                            const Command& command);

}  // namespace otento::cli
