#include <common/cli/parser.hpp>

#include <common/base/ascii.hpp>
#include <common/base/printable.hpp>
#include <common/cli/help.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <map>

namespace otento::cli {
namespace {

/// One flag and its value as the user wrote them.
struct RawFlag {
    std::string source;  ///< The flag with its dashes, such as "--rpcport".
    std::string name;
    std::string value;
    bool has_value = false;
    const Flag* flag = nullptr;
};

struct Scanned {
    std::vector<RawFlag> flags;
    std::vector<std::string> positional;
    bool help = false;
    bool version = false;
    /// The first error found in the command line. It is not reported if the user asks for help.
    std::string first_error = {};
};

/// Returns true if `word` is a dash followed by a name. Typographic dashes that editors substitute
/// count as dashes.
bool begins_flag(std::string_view word) {
    const std::string plain = narrowed(trimmed(word));
    const size_t name = plain.find_first_not_of('-');
    return name != 0 && name != std::string::npos &&
           std::string_view("= \t").find(plain[name]) == std::string_view::npos;
}

/// Splits one argument into a flag name and a value. Accepts `--name`, `--name=value`, and `--name
/// value` in a single argument, which is common in YAML argument lists.
RawFlag split_flag(std::string_view word) {
    word = trimmed(word);
    constexpr std::string_view WIDE_EQUALS = "＝";
    const size_t wide = word.find(WIDE_EQUALS);
    const size_t end = std::min({word.find_first_of("= \t"), wide, word.size()});
    RawFlag out;
    const std::string name = narrowed(word.substr(0, end));
    out.name = name.substr(name.find_first_not_of('-'));
    // A capital first letter would mark a settings-file key; see is_flag().
    out.name.front() = lower(out.name.front());
    out.source = printable(word.substr(0, end));
    if (end != word.size()) {
        out.value = word.substr(end + (end == wide ? WIDE_EQUALS.size() : 1));
        out.has_value = true;
    }
    return out;
}

bool is_help_flag(std::string_view name) {
    return name == "help" || name == "h";
}

bool is_version_flag(std::string_view name) {
    return name == "version" || name == "v";
}

class Parser {
  public:
    Parser(const Program& program, std::span<const Flag> flags)
        : program_(program), flags_(flags) {}

    /// Separates flags from positional arguments. Only a flag's kind decides whether the next word
    /// is its value, so the subcommand may appear anywhere.
    Scanned scan(std::span<const std::string> words) const {
        Scanned out;
        for (size_t i = 0; i < words.size(); ++i) {
            const std::string_view word = words[i];
            if (word == "--") {
                out.positional.insert(out.positional.end(),
                                      words.begin() + static_cast<ptrdiff_t>(i) + 1, words.end());
                break;
            }
            if (word.empty()) {
                continue;  // Typically an unset shell variable in quotes.
            }
            if (trimmed(word).empty()) {
                record_error(
                    out,
                    fmt::format(
                        "unexpected argument \"{}\": the script has Windows line endings, so the "
                        "flags on its following lines are lost; save it with Unix line endings",
                        printable(word)));
            } else if (!begins_flag(word)) {
                out.positional.emplace_back(word);
            } else {
                take_flag(words, i, out);
            }
        }
        return out;
    }

    /// Removes the subcommand's name from the start of `words` and returns the subcommand. Returns
    /// null if `words` does not start with one.
    const Command* take_command(std::vector<std::string>& words) const {
        for (size_t count = std::min<size_t>(2, words.size()); count != 0; --count) {
            std::string name;
            for (size_t i = 0; i < count; ++i) {
                name += (i == 0 ? "" : " ") + narrowed(trimmed(words[i]));
            }
            const auto same = [&name](const Command& command) {
                return equal_ignoring_case(command.name, name);
            };
            const auto subcommands = program_.commands.subspan(1);
            const auto found = std::ranges::find_if(subcommands, same);
            if (found != subcommands.end()) {
                words.erase(words.begin(), words.begin() + static_cast<ptrdiff_t>(count));
                return &*found;
            }
        }
        return nullptr;
    }

    Result<const Flag*, std::string> find(const RawFlag& written, const Command& command) const {
        const Flag* flag = find_flag(flags_, written.name, command);
        if (flag != nullptr && belongs_to(*flag, command)) {
            return flag;
        }
        std::string message = fmt::format("unknown flag {}", written.source);
        if (flag != nullptr) {
            const auto owner = flag->commands.empty() ? std::string_view() : flag->commands.front();
            return Err(fmt::format("{} for '{}'; that flag is an option of the command '{}'",
                                   message, full_name(command.name), full_name(owner)));
        }
        const auto near = nearest_flag(flags_, written.name, command);
        return Err(near.empty() ? message : fmt::format("{}; did you mean --{}?", message, near));
    }

    /// Checks the number of positional arguments and stores them. If the flag table has an entry
    /// with an argument's name, that entry parses and stores the argument. All other arguments are
    /// files, addresses or endpoints, and are normalised like paths.
    Result<void, std::string> take_arguments(Arguments& out) const {
        const std::string_view synopsis = out.command->arguments;
        std::vector<std::string_view> names;
        for (std::string_view rest = synopsis; !rest.empty();) {
            names.push_back(rest.substr(0, rest.find(' ')));
            rest.remove_prefix(std::min(names.back().size() + 1, rest.size()));
        }
        const size_t count = out.positional.size();
        const bool any_number = synopsis.find("…") != std::string_view::npos;
        if (count > names.size() && !any_number) {
            return Err(unexpected(out.positional[names.size()], *out.command));
        }
        if (count < names.size() && !names[count].starts_with('[')) {
            return Err(fmt::format("missing argument {}; usage: {}", bare_name(names[count]),
                                   usage(program_, *out.command)));
        }
        for (size_t i = 0; i < count; ++i) {
            std::string& word = out.positional[i];
            const std::string_view name = bare_name(names[std::min(i, names.size() - 1)]);
            const Flag* row = find_flag(flags_, name, *out.command);
            if (row != nullptr && belongs_to(*row, *out.command)) {
                TRY_VOID(apply_flag(*row, name, word, out.notices));
                continue;
            }
            auto clean = clean_value(ValueKind::path, word);
            if (!clean) {
                return Err(
                    fmt::format("invalid argument \"{}\": {}", printable(word), clean.error()));
            }
            word = std::move(clean->text);
            if (!clean->notice.empty()) {
                out.notices.push_back(std::move(clean->notice));
            }
        }
        return {};
    }

  private:
    static void record_error(Scanned& out, std::string first_error) {
        if (out.first_error.empty()) {
            out.first_error = std::move(first_error);
        }
    }

    bool is_known(std::string_view word) const {
        if (!begins_flag(word)) {
            return false;
        }
        const std::string name = split_flag(word).name;
        return is_help_flag(name) || is_version_flag(name) || any_flag(name) != nullptr;
    }

    const Flag* any_flag(std::string_view name) const {
        return find_flag(flags_, name, program_.commands.front());
    }

    void take_flag(std::span<const std::string> words, size_t& at, Scanned& out) const {
        RawFlag written = split_flag(words[at]);
        if (is_help_flag(written.name)) {
            out.help = true;
            return;
        }
        if (is_version_flag(written.name)) {
            out.version = true;
            return;
        }
        const Flag* known = any_flag(written.name);
        if (known != nullptr && known->value.kind != ValueKind::toggle && !written.has_value) {
            take_value(words, at, known->value.kind, written, out);
        }
        out.flags.push_back(std::move(written));
    }

    /// Reads a flag's value from the command-line words that follow the flag at index `at`, and
    /// advances `at` past the value.
    void take_value(std::span<const std::string> words, size_t& at, ValueKind kind,
                    RawFlag& written, Scanned& out) const {
        if (at + 1 < words.size() && words[at + 1] == "=") {
            ++at;  // `--flag = value`
        }
        if (at + 1 == words.size() || is_known(words[at + 1])) {
            std::string first_error =
                fmt::format("flag needs an argument: {} {}", written.source, placeholder(kind));
            if (at + 1 < words.size()) {
                first_error += fmt::format("; {} is a flag", printable(trimmed(words[at + 1])));
            }
            record_error(out, std::move(first_error));
            return;
        }
        written.value = words[++at];
        if (kind != ValueKind::text && kind != ValueKind::script &&
            written.value.starts_with('=')) {
            written.value.erase(0, 1);  // `--flag =value`
        }
        written.has_value = true;
    }

    static std::string_view bare_name(std::string_view argument) {
        constexpr std::string_view MARKS = "[]…";
        const size_t from = argument.find_first_not_of(MARKS);
        return argument.substr(from, argument.find_last_not_of(MARKS) + 1 - from);
    }

    std::string full_name(std::string_view command) const {
        return fmt::format("{}{}{}", program_.name, command.empty() ? "" : " ", command);
    }

    std::string unexpected(const std::string& word, const Command& command) const {
        const std::string text = printable(word);
        if (word == "true" || word == "false") {
            return fmt::format(
                "unexpected argument \"{0}\": give a boolean flag its value with an equals sign, "
                "as in --flag={0}",
                text);
        }
        if (!command.name.empty() || program_.commands.size() == 1) {
            return fmt::format("unexpected argument \"{}\"; usage: {}", text,
                               usage(program_, command));
        }
        std::vector<std::string_view> names;
        std::ranges::transform(program_.commands, std::back_inserter(names), &Command::name);
        const auto near = nearest(word, names);
        return fmt::format("unknown subcommand \"{}\"; {}see {} --help", text,
                           near.empty() ? "" : fmt::format("did you mean {}? ", near),
                           program_.name);
    }

    const Program& program_;
    std::span<const Flag> flags_;
};

/// Returns the flag's value, or "true" for a boolean flag without one. Fails if several flags were
/// quoted together as one argument.
Result<std::string, std::string> value_of(const RawFlag& written) {
    if (!written.has_value) {
        return std::string("true");
    }
    if (written.flag->value.kind == ValueKind::toggle && begins_flag(written.value)) {
        return Err(fmt::format(
            "{} and \"{}\" were passed as one argument: remove the quotes around the flags",
            written.source, printable(written.value)));
    }
    return written.value;
}

/// Adds a warning if a flag is given twice with different values. The last value is used.
void note_repetition(const RawFlag& written, const std::string& value, const std::string& before,
                     std::vector<std::string>& notices) {
    const Flag& flag = *written.flag;
    if (flag.value.adds || flag.is_file || !flag.value.store || before == value) {
        return;
    }
    notices.push_back(flag.secret
                          ? fmt::format("{} is given twice: using the last value", written.source)
                          : fmt::format("{} is given twice: using \"{}\" and ignoring \"{}\"",
                                        written.source, printable(value), printable(before)));
}

Result<void, std::string> apply_all(const std::vector<RawFlag>& flags,
                                    std::vector<std::string>& notices) {
    std::map<const Flag*, std::string> values;
    for (const RawFlag& written : flags) {
        TRY(const auto value, value_of(written));
        TRY_VOID(apply_flag(*written.flag, written.source, value, notices));
        const auto [before, first] = values.try_emplace(written.flag, value);
        if (!first) {
            note_repetition(written, value, before->second, notices);
            before->second = value;
        }
        if (written.flag->value.kind == ValueKind::path && trimmed(value).empty()) {
            notices.push_back(fmt::format(
                "{}: the value is empty; check whether a shell variable is unset", written.source));
        }
    }
    return {};
}

}  // namespace

Result<void, std::string> parse(const Program& program, std::span<const Flag> flags,
                                std::span<const std::string> words, Arguments& out) {
    const Parser parser(program, flags);
    Scanned scanned = parser.scan(words);
    out.positional = std::move(scanned.positional);
    out.help = scanned.help;
    out.version = scanned.version;
    const Command* named = parser.take_command(out.positional);
    if (named != nullptr && named->name == "help") {
        out.help = true;
        named = parser.take_command(out.positional);  // The subcommand to show help for.
    }
    if (named != nullptr) {
        out.command = named;
        out.version = out.version || named->name == "version";
    } else if (out.command == nullptr) {
        out.command = &program.commands.front();
    }
    for (RawFlag& written : scanned.flags) {
        TRY(written.flag, parser.find(written, *out.command));
    }
    if (out.help || out.version) {
        return {};  // Invalid values are not reported when the user asks for help or the version.
    }
    if (!scanned.first_error.empty()) {
        return Err(std::move(scanned.first_error));
    }
    if (!out.command->rejection.empty()) {
        return Err(
            fmt::format("{} {}: {}", program.name, out.command->name, out.command->rejection));
    }
    // Apply settings files first, wherever they appear, so that flags override them.
    const auto is_file = [](const RawFlag& written) { return written.flag->is_file; };
    std::vector<RawFlag> files_first;
    std::ranges::copy_if(scanned.flags, std::back_inserter(files_first), is_file);
    std::ranges::remove_copy_if(scanned.flags, std::back_inserter(files_first), is_file);
    TRY_VOID(apply_all(files_first, out.notices));
    return parser.take_arguments(out);
}

Result<void, std::string> apply_flag(const Flag& flag, std::string_view source,
                                     std::string_view value, std::vector<std::string>& notices) {
    const auto invalid = [&](std::string_view why) {
        return Err(flag.secret ? fmt::format("invalid value for {}: {}", source, why)
                               : fmt::format("invalid value \"{}\" for {}: {}", printable(value),
                                             source, why));
    };
    if (flag.value.store || !flag.rejection.empty()) {
        auto clean = clean_value(flag.value.kind, value);
        if (!clean) {
            return invalid(clean.error());
        }
        const bool wanted = !clean->text.empty() && clean->text != "false";
        if (!flag.rejection.empty()) {
            return wanted ? Result<void, std::string>(
                                Err(fmt::format("{} is not supported: {}", source, flag.rejection)))
                          : Result<void, std::string>();
        }
        if (Wrong wrong = flag.value.store(clean->text)) {
            // An error from a settings file already names the file.
            return flag.is_file ? Err(*std::move(wrong)) : invalid(*wrong);
        }
        if (!clean->notice.empty()) {
            notices.push_back(fmt::format("{}: {}", source, clean->notice));
        }
    }
    if (!flag.notice.empty()) {
        notices.push_back(fmt::format("{}: {}", source, flag.notice));
    }
    return {};
}

}  // namespace otento::cli
