// The history of a user together with that of the duplicates that were merged into their account.
#pragma once

#include <wallet/history/history.hpp>

namespace otento::history {

/// Like read_history(), but includes the entries of merged duplicates. It omits transfers between
/// these accounts, so the entries sum to their combined balance.
[[nodiscard]] Outcome<std::vector<Entry>> read_merged_history(sql::Database& database,
                                                              const User& caller,
                                                              HistoryFilter filter, int64_t limit);

}  // namespace otento::history
