// The background jobs that concern users, the rejection log and chat commands.
#pragma once

#include <wallet/api/jobs.hpp>

namespace otento::api {

/// Appends these jobs to the server's list.
void add_user_jobs(std::vector<Job>& out);

}  // namespace otento::api
