// The list of the wallet's background jobs.
#include <wallet/api/jobs.hpp>

#include <wallet/api/user_jobs.hpp>

namespace otento::api {

std::vector<Job> background_jobs() {
    std::vector<Job> out;
    add_user_jobs(out);
    return out;
}

}  // namespace otento::api
