// Stores the filters that clients poll. Each filter holds a position in the chain or in the list of
// pool arrivals.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <common/jsonrpc/call.hpp>
#include <common/jsonrpc/error.hpp>

#include <optional>
#include <string>
#include <unordered_map>

namespace otento::rpc {

struct Filter {
    enum class Kind : uint8_t { logs, blocks, pending_transactions };
    Kind kind = Kind::blocks;
    jsonrpc::LogFilter logs = {};
    bool full = false;  ///< If true, report pending transactions as objects instead of hashes.
    /// The filter's cursor: the number of the first block that it has not reported yet. For pending
    /// transactions, it is a sequence number in the order of arrival in the pool.
    uint64_t next = 0;
};

/// The thread-safe set of filters that clients have installed with eth_newFilter and related
/// methods. A filter expires if no client uses it for IDLE_NS.
class Filters {
  public:
    static constexpr size_t COUNT_MAX = 10'000;
    static constexpr uint64_t IDLE_NS = 300'000'000'000;

    explicit Filters(const Clock& clock) : clock_(clock) {}

    /// Installs `filter` and returns its ID. Fails if COUNT_MAX filters are in use.
    [[nodiscard]] Result<std::string, jsonrpc::Error> add(Filter filter);
    /// Returns the filter with this ID and resets its idle timer. Returns nothing if it is unknown
    /// or has expired.
    [[nodiscard]] std::optional<Filter> find(const std::string& id);
    /// Moves the cursor of filter `id` to `next`, the number of the first block or pending
    /// transaction that the client has not received yet.
    void advance(const std::string& id, uint64_t next);
    /// Uninstalls a filter. Returns false if there is none with this ID.
    [[nodiscard]] bool remove(const std::string& id);

  private:
    struct Entry {
        Filter filter;
        uint64_t used_ns = 0;
    };
    using Entries = std::unordered_map<std::string, Entry>;
    [[nodiscard]] bool expired(const Entry& entry) const {
        return clock_.monotonic_ns() - entry.used_ns > IDLE_NS;
    }

    const Clock& clock_;
    Guarded<Entries> entries_;
};

}  // namespace otento::rpc
