// Generates man pages from the same tables that `--help` prints.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::cli {

struct ManPage {
    std::string_view name;      ///< The name of the man page, such as "otento".
    std::string_view version;   ///< The version shown in the page's footer.
    std::string_view see_also;  ///< Related pages, such as "otento-console(1)".
};

/// Returns the roff source of the man page for `command`. The page of the program itself includes
/// all subcommands and their flags.
[[nodiscard]] std::string man_page(const ManPage& page, const Program& program,
                                   std::span<const Flag> flags, const Command& command);

}  // namespace otento::cli
