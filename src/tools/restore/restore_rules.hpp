// Decides under which chain rules `otento restore` executes an archive's blocks.
#pragma once

#include <ledger/config/datadir.hpp>
#include <tools/archive/catalog.hpp>

#include <string>
#include <string_view>

namespace otento::restore {

/// Advice that is printed when the archive may lack the chain's current rules.
inline constexpr std::string_view INIT_BEFORE_RESTORE =
    "run 'otento --datadir NEW init GENESIS.json' with the chain's current genesis file and a new "
    "directory, then restore into that directory";

/// Returns the archive's genesis document with the newest rules that the archive has recorded.
/// Logs a warning if it has recorded none.
[[nodiscard]] ToolResult<std::string> genesis_for_restore(archive::ObjectStore& store,
                                                          const archive::Catalog& catalog);

/// Compares the rules of an initialized data directory with those that the archive has recorded.
/// Fails if the directory has the chain's original rules although they have since been replaced.
/// Any other difference is a warning, because the directory may have newer rules than the archive.
[[nodiscard]] ToolResult<void> check_initialized_rules(const config::Datadir& datadir,
                                                       archive::ObjectStore& store,
                                                       const archive::Catalog& catalog);

}  // namespace otento::restore
