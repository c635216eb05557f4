// Counts the memory that many connections hold together, so that a server can limit the total.
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>

namespace otento::net {

/// A byte counter with a limit. Copies share the counter, and any thread may use them. The budget
/// only counts: its user decides what to do once it is exhausted.
class MemoryBudget {
  public:
    explicit MemoryBudget(size_t bytes_max)
        : used_(std::make_shared<std::atomic<size_t>>(0)), bytes_max_(bytes_max) {}

    void add(size_t bytes) const noexcept { used_->fetch_add(bytes, std::memory_order_relaxed); }
    void release(size_t bytes) const noexcept {
        used_->fetch_sub(bytes, std::memory_order_relaxed);
    }

    [[nodiscard]] size_t used() const noexcept { return used_->load(std::memory_order_relaxed); }
    [[nodiscard]] bool exhausted() const noexcept { return used() >= bytes_max_; }

  private:
    std::shared_ptr<std::atomic<size_t>> used_;
    size_t bytes_max_;
};

/// Counts a number of bytes against a budget until it is destroyed.
class Reservation {
  public:
    Reservation(MemoryBudget budget, size_t bytes) : budget_(std::move(budget)), bytes_(bytes) {
        budget_.add(bytes_);
    }
    Reservation(const Reservation&) = delete;
    Reservation& operator=(const Reservation&) = delete;
    ~Reservation() { budget_.release(bytes_); }

  private:
    const MemoryBudget budget_;
    const size_t bytes_;
};

using ReservationPtr = std::shared_ptr<const Reservation>;

}  // namespace otento::net
