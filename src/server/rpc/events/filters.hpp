// The filters that clients poll. Each filter holds a position in the chain or in the list of pool
// arrivals. With session guarantees, all members share the filters.
#pragma once

#include <cluster/consistency/service.hpp>
#include <common/jsonrpc/error.hpp>
#include <ledger/eth_json/call.hpp>

#include <optional>
#include <string>

namespace otento::rpc {

struct Filter {
    /// Members exchange these values, so they must not change.
    enum class Kind : uint8_t {
        logs = 0,
        blocks = 1,
        pending_transactions = 2,  ///< Follows this node's pool.
        mined_transactions = 3,    ///< Follows the blocks, which have the same order on all nodes.
    };
    Kind kind = Kind::blocks;
    eth_json::LogFilter logs = {};
    bool full = false;  ///< If true, report transactions as objects instead of hashes.
    /// The filter's cursor: the number of the first block that it has not reported yet. For pending
    /// transactions, it is a sequence number in the order of arrival in the pool.
    uint64_t next = 0;
};

/// The thread-safe set of filters that clients have installed with eth_newFilter and related
/// methods. A filter expires if no client uses it for IDLE_NS. Each callback is called once, when
/// the other members have stored the change, or at once if the filters are not shared.
class Filters {
  public:
    static constexpr size_t COUNT_MAX = consistency::FilterTable::COUNT_MAX;
    static constexpr uint64_t IDLE_NS = consistency::FilterTable::IDLE_NS;
    static constexpr size_t ID_LENGTH = 34;

    /// @param sessions  Shares the filters with the other members. Null keeps them on this node.
    Filters(const Clock& clock, consistency::Service* sessions)
        : own_(clock), sessions_(sessions), table_(sessions ? sessions->filters() : own_) {}

    /// Installs `filter` and passes its ID to `done`. Fails if too many filters are in use.
    void add(const Filter& filter,
             const std::function<void(Result<std::string, jsonrpc::Error>)>& done);
    /// Returns the filter with this ID and resets its idle timer. Returns nothing if it is unknown
    /// or has expired.
    [[nodiscard]] std::optional<Filter> find(const std::string& id);
    /// Moves the cursor from `filter.next` to `next`. `done` receives false if a concurrent poll
    /// has moved it first. The caller must then not return the events in between.
    void advance(const std::string& id, const Filter& filter, uint64_t next,
                 const std::function<void(bool)>& done);
    /// Uninstalls a filter. `done` receives false if there is none with this ID.
    void remove(const std::string& id, const std::function<void(bool)>& done);

  private:
    void replicate(consistency::FilterRecord record, const std::function<void()>& done);

    consistency::FilterTable own_;
    consistency::Service* const sessions_;
    consistency::FilterTable& table_;
};

}  // namespace otento::rpc
