// The list of the wallet's background jobs.
#include <wallet/api/jobs.hpp>

#include <wallet/api/balances.hpp>
#include <wallet/api/features.hpp>
#include <wallet/api/uploads.hpp>
#include <wallet/api/user_jobs.hpp>

namespace otento::api {

std::vector<Job> background_jobs() {
    std::vector<Job> out{
        {.name = "balance check", .interval_ms = 1'000, .run = check_balances},
        {.name = "account recovery", .interval_ms = 1'000, .run = recover_accounts},
        {.name = "payroll", .interval_ms = 100, .run = run_payroll_job},
        {.name = "mint allowance", .interval_ms = 1'000, .run = revoke_unused_mint_allowance}};
    add_user_jobs(out);
    for (const Feature& feature : features()) {
        out.insert(out.end(), feature.jobs.begin(), feature.jobs.end());
    }
    return out;
}

}  // namespace otento::api
