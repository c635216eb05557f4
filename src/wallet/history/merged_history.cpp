#include <wallet/history/merged_history.hpp>

#include <charconv>
#include <functional>
#include <map>

namespace otento::history {
namespace {

/// Returns the block number and the log index of an entry.
std::pair<uint64_t, uint64_t> position_of_entry(const Entry& entry) {
    std::pair<uint64_t, uint64_t> out;
    const char* const end = entry.cursor.data() + entry.cursor.size();
    const char* const point = std::from_chars(entry.cursor.data(), end, out.first).ptr;
    ASSERT(point != end);
    std::from_chars(point + 1, end, out.second);
    return out;
}

}  // namespace

Outcome<std::vector<Entry>> read_merged_history(sql::Database& database, const User& caller,
                                                HistoryFilter filter, int64_t limit) {
    TRY(auto accounts, users::merged_accounts(database, caller.id));
    if (accounts.empty()) {
        return read_history(database, caller, filter, limit);
    }
    accounts.push_back(caller);
    std::vector<Entry> out;
    while (std::ssize(out) < limit) {
        const int64_t wanted = limit - std::ssize(out);
        // An entry between two of the accounts is read twice: as sent and as received.
        std::map<std::pair<uint64_t, uint64_t>, std::vector<Entry>, std::greater<>> newest;
        for (const User& account : accounts) {
            TRY(auto entries, read_history(database, account, filter, wanted));
            for (Entry& entry : entries) {
                newest[position_of_entry(entry)].push_back(std::move(entry));
            }
        }
        if (newest.empty()) {
            break;
        }
        // Only the first `wanted` positions have been read from every account.
        auto next = newest.begin();
        for (int64_t i = 0; i < wanted && next != newest.end(); ++i, ++next) {
            filter.before = next->second[0].cursor;
            for (Entry& entry : next->second) {
                // A bonus between the accounts has created coins, so it stays as received.
                if (next->second.size() == 1 || (entry.kind == "bonus" && !entry.outgoing)) {
                    out.push_back(std::move(entry));
                }
            }
        }
    }
    return out;
}

}  // namespace otento::history
