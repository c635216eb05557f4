// Lets modules that build on the API add routes, background jobs and error codes to it.
#pragma once

#include <wallet/api/jobs.hpp>
#include <wallet/api/routes.hpp>

namespace otento::api {

struct Feature {
    std::vector<Route> routes{};
    std::vector<Job> jobs{};
    std::vector<ErrorStatus> errors{};
    /// Serves a protocol that does not fit the route table, and returns true if the request belongs
    /// to it. It must authenticate the request itself. May be null.
    bool (*serve)(Context& context, const net::HttpRequest& http,
                  const net::HttpRespond& respond) = nullptr;
};

/// Sets the features of this process. Call it once, before any other function of this module.
void install_features(std::vector<Feature> all);
[[nodiscard]] std::span<const Feature> features() noexcept;

}  // namespace otento::api
