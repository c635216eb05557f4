// Decides under which chain rules `otento restore` executes an archive's blocks.
#pragma once

#include <ledger/config/datadir.hpp>
#include <tools/archive/catalog.hpp>

#include <string>
#include <string_view>

namespace otento::restore {

/// The remedy for an archive that lacks the ledger's current rules.
inline constexpr std::string_view INIT_BEFORE_RESTORE =
    "run 'otento --datadir NEW init GENESIS.json' with the ledger's current genesis file and a new "
    "directory, then restore into that directory";

/// Returns the archive's genesis document with the newest rules that the archive has recorded.
/// Logs a warning if it has recorded none.
[[nodiscard]] archive::PlaceResult<std::string> genesis_for_restore(
    archive::ObjectStore& store, const archive::Catalog& catalog);

/// Compares the rules of an initialized data directory with those that the archive has recorded.
/// Fails if the directory has the ledger's original rules although the ledger has replaced them.
/// Any other difference is a warning, because the directory may have newer rules than the archive.
[[nodiscard]] Result<void, std::string> check_initialized_rules(const config::Datadir& datadir,
                                                                archive::ObjectStore& store,
                                                                const archive::Catalog& catalog);

}  // namespace otento::restore
