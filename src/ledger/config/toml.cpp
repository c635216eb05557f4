// The only place that sees toml++, which throws; nothing of it leaves this file.
#include <common/base/printable.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/flags.hpp>
#include <ledger/config/settings_file.hpp>

#include <fmt/core.h>
#include <toml++/toml.h>

namespace otento::config {
namespace {

/// A scalar or a list of scalars as a flag's value.
Result<std::string, Error> value_of(const toml::node& node, const std::string& path) {
    if (const auto* text = node.as_string()) {
        return text->get();
    }
    if (const auto* number = node.as_integer()) {
        return fmt::format("{}", number->get());
    }
    if (const auto* boolean = node.as_boolean()) {
        return std::string(boolean->get() ? "true" : "false");
    }
    if (const auto* real = node.as_floating_point()) {
        return fmt::format("{}", real->get());
    }
    if (const auto* list = node.as_array()) {
        std::string out;
        for (const auto& item : *list) {
            if (item.is_array() || item.is_table()) {
                return Err(Error{
                    fmt::format("{}: this setting's list must not contain lists or tables", path)});
            }
            TRY(const auto text, value_of(item, path));
            out += (out.empty() ? "" : ",") + text;
        }
        return out;
    }
    return Err(Error{
        fmt::format("{}: this setting must be a string, a number, true, false or a list", path)});
}

/// In a file that geth dumped stands everything it can be told; most of it is nothing to us.
bool of_dumpconfig(std::string_view path) {
    for (const std::string_view section :
         {"Eth.", "Node.", "Shh.", "Dashboard.", "Metrics.", "Ethstats.", "Raft.", "Quorum."}) {
        if (path.starts_with(section)) {
            return true;
        }
    }
    return false;
}

/// Hands the keys of a file to the rows of the table that have their names.
class Keys {
  public:
    explicit Keys(const SettingsReader& reader) : reader_(reader) {}

    Result<void, Error> apply(const toml::table& table, const std::string& prefix = {},
                              int depth = 0) {
        constexpr int DEPTH_MAX = 8;
        for (const auto& [key, node] : table) {
            const std::string name(key.str());
            const std::string path = prefix.empty() ? name : prefix + "." + name;
            const auto* inner = node.as_table();
            if (inner != nullptr && depth == DEPTH_MAX) {
                return Err(Error{fmt::format(
                    "{}: the TOML tables in the settings file are nested too deeply", path)});
            }
            if (inner != nullptr) {
                TRY_VOID(apply(*inner, path, depth + 1));
            } else {
                // `[http] enabled = true` is the switch --http, which TOML cannot name beside its
                // own table.
                const bool is_switch = name == "enabled" && find(prefix) != nullptr;
                TRY_VOID(apply_leaf(node, is_switch ? prefix : path));
            }
        }
        return {};
    }

  private:
    [[nodiscard]] const cli::Flag* find(std::string_view name) const {
        const cli::Flag* flag = cli::find_flag(reader_.flags, name, reader_.command);
        return flag != nullptr && (reader_.shared || cli::belongs_to(*flag, reader_.command))
                   ? flag
                   : nullptr;
    }

    Result<void, Error> apply_leaf(const toml::node& node, const std::string& path) {
        // GoQuorum has one table for each plugin, with a name that the operator chooses.
        const cli::Flag* flag =
            find(path.starts_with("Node.Plugins.Providers.") ? "plugins" : path);
        if (flag == nullptr && of_dumpconfig(path)) {
            reader_.notices.push_back(fmt::format("{}: this geth setting has no effect", path));
            return {};
        }
        if (flag == nullptr) {
            const auto near = cli::nearest_flag(reader_.flags, path, reader_.command);
            return Err(
                Error{fmt::format("unknown key {}{}", printable(path),
                                  near.empty() ? "" : fmt::format("; did you mean {}?", near))});
        }
        if (flag->is_file) {
            return Err(Error{
                fmt::format("{}: a settings file cannot include another settings file", path)});
        }
        TRY(const auto value, value_of(node, path));
        if (auto applied = cli::apply_flag(*flag, path, value, reader_.notices); !applied) {
            return Err(Error{std::move(applied).error()});
        }
        return {};
    }

    const SettingsReader& reader_;
};

// The reader refers to the flags.
SettingsReader reader_of(CommandLine& line, std::span<const cli::Flag> flags) {
    return {.flags = flags,
            .command = line.command != nullptr ? *line.command : program().commands.front(),
            .notices = line.notices};
}

}  // namespace

Result<void, Error> apply_settings(const SettingsReader& reader, std::string_view text) {
    toml::table table;
    try {
        table = toml::parse(text);
    } catch (const toml::parse_error& error) {
        return Err(
            Error{fmt::format("line {}: {}", error.source().begin.line, error.description())});
    }
    return Keys(reader).apply(table);
}

Result<void, Error> apply_settings_file(const SettingsReader& reader, const std::string& path) {
    TRY(const auto text, text::read_text_file(path));
    if (auto applied = apply_settings(reader, text); !applied) {
        return Err(Error{fmt::format("{}: {}", path, applied.error().message)});
    }
    return {};
}

Result<void, Error> apply_toml(CommandLine& out, std::string_view text) {
    const auto flags = flags_into(out);
    return apply_settings(reader_of(out, flags), text);
}

Result<void, Error> apply_toml_file(CommandLine& out, const std::string& path) {
    const auto flags = flags_into(out);
    return apply_settings_file(reader_of(out, flags), path);
}

}  // namespace otento::config
