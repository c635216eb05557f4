#include <wallet/api/jobs.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace otento::api {
namespace {

constexpr uint64_t JOB_PAUSE_MAX_MS = 1'000;
/// A job that yields takes a tenth of the time, because on SQLite every payment waits for it.
constexpr uint64_t REST_PER_RUN = 9;
constexpr uint64_t REST_MAX_MS = 5'000;
/// The wallet counts as in use for this long after a user's request.
constexpr uint64_t IN_USE_MS = 5'000;

struct JobState {
    uint64_t due_ms = 0;
    bool resting = false;  ///< If true, Context::wake_jobs() does not make the job due.
    std::string error{};
};

/// Runs a job once, and decides when it is due again.
Outcome<void> run_job(Context& context, const Job& job, JobState& state,
                      const std::function<void(std::string_view)>& log) {
    const uint64_t began_ms = store::now_ms();
    const auto more = [&]() -> Outcome<bool> {
        TRY(const auto lease, context.database_pool.acquire());
        return job.run(context, *lease);
    }();
    context.wake_worker();
    std::string error = more ? "" : more.error().text.english();
    if (!error.empty() && error != state.error) {
        log(fmt::format("the background job '{}' failed and will run again: {}", job.name, error));
    }
    const uint64_t now = std::max(store::now_ms(), began_ms);
    const bool continues = more && *more;
    const bool in_use = context.last_request_ms + IN_USE_MS > now;
    const uint64_t pause_ms =
        continues ? job_rest_ms(job, now - began_ms, in_use) : job.interval_ms;
    state = {.due_ms = pause_ms == 0 ? 0 : now + pause_ms,
             .resting = continues && pause_ms != 0,
             .error = std::move(error)};
    return more ? Outcome<void>{} : Err(more.error());
}

}  // namespace

uint64_t job_rest_ms(const Job& job, uint64_t spent_ms, bool in_use) {
    return job.yields && in_use ? std::min(REST_PER_RUN * spent_ms, REST_MAX_MS) : 0;
}

void run_jobs(Context& context, const std::vector<Job>& jobs,
              const std::function<void(std::string_view)>& log) {
    std::vector<JobState> states(jobs.size());
    const auto run_awaited = [&] {
        std::map<std::string_view, Outcome<void>> results;
        for (const auto& [name, finished] : context.take_job_requests()) {
            const auto job = std::ranges::find(jobs, name, &Job::name);
            if (job != jobs.end() && !results.contains(name)) {
                JobState& state = states[static_cast<size_t>(job - jobs.begin())];
                results.emplace(name, run_job(context, *job, state, log));
            }
            finished->push_always(results[name]);
        }
    };
    bool woken = true;
    while (!context.jobs_stopped()) {
        for (size_t i = 0; i < jobs.size(); ++i) {
            run_awaited();
            if ((woken && !states[i].resting && !jobs[i].is_periodic) ||
                store::now_ms() >= states[i].due_ms) {
                static_cast<void>(run_job(context, jobs[i], states[i], log));
            }
        }
        uint64_t next_ms = store::now_ms() + JOB_PAUSE_MAX_MS;
        for (const JobState& state : states) {
            next_ms = std::min(next_ms, state.due_ms);
        }
        woken = context.wait_for_jobs(next_ms - std::min(next_ms, store::now_ms()));
    }
}

}  // namespace otento::api
