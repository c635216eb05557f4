// The list of the wallet's background jobs.
#include <wallet/api/jobs.hpp>

namespace otento::api {

std::vector<Job> background_jobs() {
    std::vector<Job> out;
    return out;
}

}  // namespace otento::api
