// The node registry of a fleet on AWS: a Cloud Map service with one instance per task.
// https://docs.aws.amazon.com/cloud-map/latest/api/API_RegisterInstance.html
#pragma once

#include <common/aws/service.hpp>
#include <fleet/cloud/fleet_names.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <vector>

namespace otento::cloud {

struct RegistryOptions {
    FleetNames fleet{};
    /// Sleeps for `ms` milliseconds between polls of a pending Cloud Map operation, and returns
    /// false to stop polling.
    std::function<bool(uint32_t ms)> pause = {};
};

class Registry {
  public:
    /// Creates a client for the fleet's registry. `cloud_map` must outlive it.
    Registry(RegistryOptions options, aws::Service& cloud_map)
        : options_(std::move(options)), cloud_map_(cloud_map) {}

    [[nodiscard]] Result<std::vector<reconcile::Entry>, aws::Failure> list();
    /// Creates or replaces an ECS task's entry in the node registry, and waits until AWS Cloud Map
    /// has applied the change.
    [[nodiscard]] Result<void, aws::Failure> put(const reconcile::Entry& entry);
    /// Deletes an ECS task's entry from the node registry, and waits until AWS Cloud Map has
    /// applied the change. Succeeds if there is no such entry.
    [[nodiscard]] Result<void, aws::Failure> remove(const std::string& task);

  private:
    /// Sends the Cloud Map request `call` and waits for the asynchronous operation that it starts.
    [[nodiscard]] Result<void, aws::Failure> finish(std::string_view call, std::string_view body);
    [[nodiscard]] Result<void, aws::Failure> await(const std::string& operation);

    const RegistryOptions options_;
    aws::Service& cloud_map_;
};

}  // namespace otento::cloud
