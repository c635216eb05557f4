// The list of the wallet's background jobs.
#include <wallet/api/jobs.hpp>

#include <wallet/api/uploads.hpp>

namespace otento::api {

std::vector<Job> background_jobs() {
    std::vector<Job> out;
    out.push_back({.name = "payroll", .interval_ms = 100, .run = run_payroll_job});
    return out;
}

}  // namespace otento::api
