// What `man` prints of a program, out of the tables that `--help` prints from.
#pragma once

#include <common/cli/flag.hpp>

#include <span>
#include <string>
#include <string_view>

namespace otento::cli {

struct ManPage {
    std::string_view name;      ///< "otento"; the page is of section 1.
    std::string_view version;   ///< Stands at its foot.
    std::string_view see_also;  ///< "otento-console(1)"
};

/// The page of `command`; of the program itself with all its subcommands and their flags.
[[nodiscard]] std::string man_page(const ManPage& page, const Program& program,
                                   std::span<const Flag> flags, const Command& command);

}  // namespace otento::cli
