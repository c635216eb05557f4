// The SQLite backend, for a wallet on one machine.
#pragma once

#include <wallet/sql/database.hpp>

#include <atomic>

namespace otento::sql {

/// Gives the connections of one process SQLite's write lock in the order in which they ask for it.
/// SQLite itself lets waiting writers poll, so a busy writer can starve them. Thread-safe.
class WriteQueue {
  public:
    /// Blocks until every earlier caller has called leave().
    void enter() noexcept {
        const uint32_t ticket = next_++;
        for (uint32_t now = serving_; now != ticket; now = serving_) {
            serving_.wait(now);
        }
    }
    void leave() noexcept {
        ++serving_;
        serving_.notify_all();
    }

  private:
    std::atomic<uint32_t> next_ = 0;
    std::atomic<uint32_t> serving_ = 0;
};

/// Opens the SQLite file at `path`, and creates it if it does not exist. Connections that share a
/// `queue` write in turn, so one thread must not write through two of them at once.
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_sqlite(
    const std::string& path, std::shared_ptr<WriteQueue> queue);

}  // namespace otento::sql
