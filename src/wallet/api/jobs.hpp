// Background jobs, which the server runs on one thread that is separate from the payments'.
#pragma once

#include <wallet/api/context.hpp>

#include <functional>
#include <string_view>
#include <vector>

namespace otento::api {

/// Work that the server runs at start, periodically, and after each call to Context::wake_jobs().
/// Every wallet instance runs every job, so a job must be safe to run concurrently and again.
struct Job {
    std::string_view name;  ///< Names the job in the log.
    uint64_t interval_ms = 1'000;
    /// Does a bounded amount of work. Returns true to run again as soon as the other jobs have had
    /// their turn. The server logs an error, and wakes the sender of payments after each run.
    Outcome<bool> (*run)(Context& context, sql::Database& database) = nullptr;
    /// True if the work can wait. While users send requests, the job then rests after each run.
    bool yields = false;
    /// True if the job is too costly to run after each call to Context::wake_jobs().
    bool is_periodic = false;
};

/// Returns how long a job must rest after a run that took `spent_ms` and has left more work.
[[nodiscard]] uint64_t job_rest_ms(const Job& job, uint64_t spent_ms, bool in_use);

/// Runs `jobs` on the calling thread until Context::stop_jobs() is called. Calls `log` when a job's
/// error first occurs or changes.
void run_jobs(Context& context, const std::vector<Job>& jobs,
              const std::function<void(std::string_view)>& log);

}  // namespace otento::api
