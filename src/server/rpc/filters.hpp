// Filters of clients that poll: each is a place in the chain, or in what came into the pool.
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
    bool full = false;  ///< Pending transactions as objects, else hashes.
    uint64_t next = 0;  ///< The first block, or arrival, that was not shown.
};

/// Thread-safe. A filter that nobody asks for any more is forgotten.
class Filters {
  public:
    static constexpr size_t COUNT_MAX = 10'000;
    static constexpr uint64_t IDLE_NS = 300'000'000'000;

    explicit Filters(const Clock& clock) : clock_(clock) {}

    /// Its id.
    [[nodiscard]] Result<std::string, jsonrpc::Error> add(Filter filter);
    /// Counts as use.
    [[nodiscard]] std::optional<Filter> find(const std::string& id);
    /// What comes before `next` has been shown.
    void advance(const std::string& id, uint64_t next);
    /// False if there is none.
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
