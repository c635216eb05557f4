// Selects one of several nodes as the source of blocks, and fails over when that node is
// unreachable, lags or returns errors.
#pragma once

#include <common/base/clock.hpp>
#include <tools/follow/source.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::archiver {

/// Evidence that two nodes disagree about a block: the endpoint of the second node, and the block
/// hash that it reported.
struct HashConflict {
    std::string endpoint;
    Hash hash;
};

/// A list of nodes of one cluster, one of which is the current source. Not thread-safe.
class Sources {
  public:
    /// Creates the list of nodes that can supply blocks. Requests go to the first node at the
    /// start.
    /// @param all    The nodes. Must not be empty.
    /// @param pause  Sleeps, and returns false to abort the wait for a block.
    Sources(std::vector<std::unique_ptr<follow::Source>> all, const Clock& clock,
            std::function<bool(uint32_t ms)> pause);

    [[nodiscard]] size_t size() const noexcept { return all_.size(); }
    /// Returns the source that currently receives requests.
    [[nodiscard]] follow::Source& current() noexcept { return *all_[at_].source; }

    /// Records a failure of the current source and switches to the next source that is not backing
    /// off. If there is none, selects the source whose backoff ends first and returns false.
    [[nodiscard]] bool fail_over();

    /// Switches to the ready source with the highest head. If no source becomes ready within a few
    /// seconds, switches to the one with the highest head and returns why that is not ready.
    [[nodiscard]] std::string select_newest();

    /// Waits up to `wait_ms` for the current source to have block `number`, and returns the
    /// source's head number.
    [[nodiscard]] Result<uint64_t, follow::SourceFailure> await_head(uint64_t number,
                                                                     uint32_t wait_ms);
    /// Switches to another node that has block `number` if the node that now supplies blocks still
    /// lacks it after a short wait. Returns whether it switched.
    [[nodiscard]] bool find_block(uint64_t number);
    /// Requests block `number` from one other source, chosen round-robin, and returns a conflict if
    /// its hash differs from `hash`. Returns nothing if the hashes match, or if that source is
    /// unavailable or lacks the block.
    [[nodiscard]] std::optional<HashConflict> find_conflict(uint64_t number, const Hash& hash);

  private:
    struct Entry {
        std::unique_ptr<follow::Source> source;
        uint64_t backoff_until_ns = 0;
        /// Number of times in a row that this source node has failed.
        unsigned failures = 0;
        bool cannot_wait = false;
    };

    [[nodiscard]] bool is_backing_off(size_t index) const noexcept {
        return all_[index].backoff_until_ns > clock_.monotonic_ns();
    }
    /// Starts an exponential backoff for a source, because each request to a hanging source costs a
    /// full timeout.
    void note_failure(Entry& entry) const noexcept;

    std::vector<Entry> all_;
    const Clock& clock_;
    const std::function<bool(uint32_t ms)> pause_;
    size_t at_ = 0;
    size_t witness_ = 0;
};

}  // namespace otento::archiver
