#include <wallet/api/jobs.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

constexpr uint64_t JOB_PAUSE_MAX_MS = 1'000;

struct JobState {
    uint64_t due_ms = 0;
    std::string error{};
};

payments::Outcome<bool> run_job(Context& context, const Job& job) {
    TRY(const auto lease, context.database_pool.acquire());
    return job.run(context, *lease);
}

}  // namespace

void run_jobs(Context& context, const std::vector<Job>& jobs,
              const std::function<void(std::string_view)>& log) {
    std::vector<JobState> states(jobs.size());
    bool woken = true;
    while (!context.jobs_stopped()) {
        uint64_t next_ms = payments::now_ms() + JOB_PAUSE_MAX_MS;
        for (size_t i = 0; i < jobs.size(); ++i) {
            JobState& state = states[i];
            if (woken || payments::now_ms() >= state.due_ms) {
                const auto more = run_job(context, jobs[i]);
                context.wake_worker();
                std::string error = more ? "" : more.error().text;
                if (!error.empty() && error != state.error) {
                    log(fmt::format("the background job '{}' failed and will run again: {}",
                                    jobs[i].name, error));
                }
                state = {.due_ms = more && *more ? 0 : payments::now_ms() + jobs[i].interval_ms,
                         .error = std::move(error)};
            }
            next_ms = std::min(next_ms, state.due_ms);
        }
        woken = context.wait_for_jobs(next_ms - std::min(next_ms, payments::now_ms()));
    }
}

}  // namespace otento::api
