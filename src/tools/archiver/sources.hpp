// Several nodes of one ledger as one source: one of them is asked, and another one when that is
// away, lags or errs.
#pragma once

#include <common/base/clock.hpp>
#include <tools/follow/source.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::archiver {

/// Another source's name for a block.
struct HashConflict {
    std::string endpoint;
    Hash hash;
};

/// One thread.
class Sources {
  public:
    /// @param all    At least one.
    /// @param pause  Waits; false ends the wait for a block.
    Sources(std::vector<std::unique_ptr<follow::Source>> all, const Clock& clock,
            std::function<bool(uint32_t ms)> pause);

    [[nodiscard]] size_t size() const noexcept { return all_.size(); }
    /// The one that is asked now.
    [[nodiscard]] follow::Source& current() noexcept { return *all_[at_].source; }

    /// Goes on to the next one that has not failed lately. False: there is none, and the one that
    /// failed first is asked again next time.
    [[nodiscard]] bool fail_over();

    /// Number of the newest block as soon as it is `number` or above, else after `wait_ms`.
    [[nodiscard]] Result<uint64_t, follow::SourceFailure> await_head(uint64_t number,
                                                                     uint32_t wait_ms);
    /// Looks whether another one has block `number`, and goes on to that if this one still lacks
    /// it a little later.
    [[nodiscard]] bool find_block(uint64_t number);
    /// Asks another one, each time the next, what it calls a block. Empty: the same, or it does not
    /// have it, or nobody else is there.
    [[nodiscard]] std::optional<HashConflict> find_conflict(uint64_t number, const Hash& hash);

  private:
    struct Entry {
        std::unique_ptr<follow::Source> source;
        uint64_t backoff_until_ns = 0;
        unsigned failures = 0;  ///< In a row.
        bool cannot_wait = false;
    };

    [[nodiscard]] bool is_backing_off(size_t index) const noexcept {
        return all_[index].backoff_until_ns > clock_.monotonic_ns();
    }
    /// Leaves a source alone for a while, longer each time: one that hangs costs its whole timeout.
    void note_failure(Entry& entry) const noexcept;

    std::vector<Entry> all_;
    const Clock& clock_;
    const std::function<bool(uint32_t ms)> pause_;
    size_t at_ = 0;
    size_t witness_ = 0;
};

}  // namespace otento::archiver
