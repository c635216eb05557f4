// Stores the filters that clients poll, in a form that members can exchange and merge.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace otento::consistency {

/// One member's copy of a filter.
struct FilterRecord {
    std::string id;
    /// What the filter matches, encoded by the RPC layer. Empty if a client has uninstalled it.
    Bytes definition{};
    /// The cursor: the first position, such as a block number, that no poll has returned yet.
    uint64_t next = 0;
    uint64_t idle_ms = 0;  ///< The time since a client last used the filter.

    [[nodiscard]] bool is_removed() const noexcept { return definition.empty(); }
    friend bool operator==(const FilterRecord&, const FilterRecord&) = default;
};

/// A poll's request for the exclusive right to return a filter's events in [`from`, `to`).
struct FilterClaim {
    std::string id;
    uint64_t from = 0;
    uint64_t to = 0;
    /// A random number that identifies the poll, so that a resent claim is granted again.
    uint64_t token = 0;
    friend bool operator==(const FilterClaim&, const FilterClaim&) = default;
};

/// The thread-safe set of filters on one node. A filter expires if no client uses it for IDLE_NS.
/// An uninstalled filter stays as an empty record, so that an outdated copy cannot bring it back.
class FilterTable {
  public:
    static constexpr size_t COUNT_MAX = 10'000;
    /// The limit on the size of all filters' definitions together.
    static constexpr size_t BYTES_MAX = size_t{16} << 20;
    static constexpr uint64_t IDLE_NS = 300'000'000'000;

    explicit FilterTable(const Clock& clock) : clock_(clock) {}

    /// Installs a client's new filter. Returns false if that would exceed COUNT_MAX or BYTES_MAX.
    [[nodiscard]] bool add(const FilterRecord& record);
    /// Combines another copy with this node's: the later cursor wins, and so does a removal.
    void merge(const FilterRecord& record);
    /// Returns the record with this ID, even if the filter was uninstalled, and resets its idle
    /// timer. Returns nothing if it is unknown or has expired.
    [[nodiscard]] std::optional<FilterRecord> use(const std::string& id);
    /// Moves the cursor to `claim.to`. Returns false, and changes nothing, if another poll has
    /// already moved it past `claim.from`.
    [[nodiscard]] bool claim(const FilterClaim& claim);
    /// Returns all filters that are installed and have not expired.
    [[nodiscard]] std::vector<FilterRecord> installed() const;

  private:
    struct Entry {
        Bytes definition;
        uint64_t next = 0;
        uint64_t expires_ns = 0;
        uint64_t claim_token = 0;  ///< The token of the claim that was granted last.
    };
    struct State {
        std::unordered_map<std::string, Entry> entries;
        size_t installed = 0;
        size_t bytes = 0;
        uint64_t next_sweep_ns = 0;

        /// Returns the entry with this ID, or null if it is unknown or has expired.
        [[nodiscard]] Entry* find(const std::string& id, uint64_t now_ns);
        [[nodiscard]] bool insert(const FilterRecord& record, size_t scale, uint64_t now_ns);
        void clear_definition(Entry& entry);
    };

    const Clock& clock_;
    Guarded<State> state_;
};

}  // namespace otento::consistency
