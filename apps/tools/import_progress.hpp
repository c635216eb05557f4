// What commands that take in blocks say of it, while they do and at the end.
#pragma once

#include <ledger/chain/chain.hpp>
#include <tools/migrate/import.hpp>

#include <string>
#include <string_view>

namespace otento::apps {

/// One line in the log.
void tell_progress(std::string_view command, const migrate::ImportProgress& at);

/// One JSON line on standard output: {"imported","number","head","stateRoot","error"?}.
void print_outcome(const chain::Chain& chain, uint64_t imported, const std::string& error);

}  // namespace otento::apps
