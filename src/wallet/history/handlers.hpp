// The module's routes, and what their handlers share.
#pragma once

#include <wallet/api/responses.hpp>
#include <wallet/history/merged_history.hpp>

namespace otento::history {

using api::Access;
using api::Request;

void add_history_routes(api::Routes& routes);
void add_export_routes(api::Routes& routes);
void add_proof_routes(api::Routes& routes);

struct TimeRange : api::Input {
    HistoryFilter range{
        .from_ms =
            number("from", "The start of the range in Unix milliseconds, inclusive", 0, INT64_MAX)
                .value_or(0),
        .to_ms = number("to", "Its end, exclusive", 0, INT64_MAX).value_or(INT64_MAX),
        .before = optional("before", "The field 'cursor' of the last entry on the previous page")};
};
struct HistorySearch : TimeRange {
    std::string kind = choice("kind", "Selects one type of entry", "bonus|transfer|mint|burn");
    std::string person =
        optional("person", "Selects the entries with this user as the other party");

    [[nodiscard]] Outcome<HistoryFilter> filter(sql::Database& database) const;
};

/// Reads the caller's history. Only administrators get the messages of hidden posts.
[[nodiscard]] Outcome<std::vector<Entry>> read_own_history(const Request& request,
                                                           const HistoryFilter& filter,
                                                           int64_t limit);

}  // namespace otento::history
