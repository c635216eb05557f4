#include <cluster/consistency/filter_table.hpp>

#include <algorithm>

namespace otento::consistency {
namespace {

/// Copies from other members may exceed the limits by this factor, because several members can
/// install a filter at the same moment.
constexpr size_t MERGE_SCALE = 2;
/// The limit on all records, including those of uninstalled filters.
constexpr size_t RECORDS_MAX = 10 * FilterTable::COUNT_MAX;
constexpr uint64_t SWEEP_EVERY_NS = NS_PER_SECOND;

uint64_t expiry_of(const FilterRecord& record, uint64_t now_ns) {
    const uint64_t idle_ms = std::min(record.idle_ms, FilterTable::IDLE_NS / NS_PER_MS);
    return now_ns + FilterTable::IDLE_NS - idle_ms * NS_PER_MS;
}

}  // namespace

void FilterTable::State::clear_definition(Entry& entry) {
    installed -= entry.definition.empty() ? 0 : 1;
    bytes -= entry.definition.size();
    entry.definition = Bytes();
}

FilterTable::Entry* FilterTable::State::find(const std::string& id, uint64_t now_ns) {
    const auto found = entries.find(id);
    if (found == entries.end()) {
        return nullptr;
    }
    if (now_ns > found->second.expires_ns) {
        clear_definition(found->second);
        entries.erase(found);
        return nullptr;
    }
    return &found->second;
}

/// Inserts a record whose ID is unknown. Returns false if it exceeds `scale` times the limits.
bool FilterTable::State::insert(const FilterRecord& record, size_t scale, uint64_t now_ns) {
    if (now_ns >= next_sweep_ns) {
        next_sweep_ns = now_ns + SWEEP_EVERY_NS;
        for (auto at = entries.begin(); at != entries.end();) {
            const bool expired = now_ns > at->second.expires_ns;
            if (expired) {
                clear_definition(at->second);
            }
            at = expired ? entries.erase(at) : std::next(at);
        }
    }
    if (entries.size() >= RECORDS_MAX) {
        std::erase_if(entries, [](const auto& entry) { return entry.second.definition.empty(); });
    }
    if (!record.is_removed() &&
        (installed >= scale * COUNT_MAX || bytes + record.definition.size() > scale * BYTES_MAX)) {
        return false;
    }
    installed += record.is_removed() ? 0 : 1;
    bytes += record.definition.size();
    entries.emplace(record.id, Entry{.definition = record.definition,
                                     .next = record.next,
                                     .expires_ns = expiry_of(record, now_ns)});
    return true;
}

bool FilterTable::add(const FilterRecord& record) {
    const uint64_t now_ns = clock_.monotonic_ns();
    return state_.with([&](State& state) {
        return state.find(record.id, now_ns) == nullptr && state.insert(record, 1, now_ns);
    });
}

void FilterTable::merge(const FilterRecord& record) {
    const uint64_t now_ns = clock_.monotonic_ns();
    state_.with([&](State& state) {
        Entry* const entry = state.find(record.id, now_ns);
        if (entry == nullptr) {
            (void)state.insert(record, MERGE_SCALE, now_ns);  // The sender keeps its copy.
            return;
        }
        entry->next = std::max(entry->next, record.next);
        entry->expires_ns = std::max(entry->expires_ns, expiry_of(record, now_ns));
        if (record.is_removed()) {
            state.clear_definition(*entry);
        }
    });
}

std::optional<FilterRecord> FilterTable::use(const std::string& id) {
    const uint64_t now_ns = clock_.monotonic_ns();
    return state_.with([&](State& state) -> std::optional<FilterRecord> {
        Entry* const entry = state.find(id, now_ns);
        if (entry == nullptr) {
            return std::nullopt;
        }
        entry->expires_ns = now_ns + IDLE_NS;
        return FilterRecord{.id = id, .definition = entry->definition, .next = entry->next};
    });
}

bool FilterTable::claim(const FilterClaim& claim) {
    const uint64_t now_ns = clock_.monotonic_ns();
    return state_.with([&](State& state) {
        Entry* const entry = state.find(claim.id, now_ns);
        if (entry == nullptr || (entry->claim_token == claim.token && entry->next == claim.to)) {
            return true;
        }
        if (entry->next > claim.from) {
            return false;
        }
        entry->next = claim.to;
        entry->claim_token = claim.token;
        return true;
    });
}

std::vector<FilterRecord> FilterTable::installed() const {
    const uint64_t now_ns = clock_.monotonic_ns();
    return state_.with([&](const State& state) {
        std::vector<FilterRecord> out;
        for (const auto& [id, entry] : state.entries) {
            if (!entry.definition.empty() && now_ns <= entry.expires_ns) {
                const uint64_t left_ns = std::min(IDLE_NS, entry.expires_ns - now_ns);
                out.push_back({.id = id,
                               .definition = entry.definition,
                               .next = entry.next,
                               .idle_ms = (IDLE_NS - left_ns) / NS_PER_MS});
            }
        }
        return out;
    });
}

}  // namespace otento::consistency
