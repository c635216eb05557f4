// The final step and output that `otento import` and `otento restore` share.
#pragma once

#include <ledger/chain/chain.hpp>
#include <tools/migrate/import_report.hpp>

#include <optional>

namespace otento::apps {

/// Flushes the chain to disk, prints the error if there is one, and returns the exit code.
/// @param error  Why the import is incomplete; empty if it succeeded.
/// @param json   Also prints one line with the fields imported, number, head and stateRoot, and
///               after a failure error and code.
int finish_import(chain::Chain& chain, const migrate::ImportResult& result,
                  std::optional<ToolError> error, bool json);

}  // namespace otento::apps
