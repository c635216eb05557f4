// The registry of a fleet on AWS: instances of a Cloud Map service, one for each task.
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
    /// Waits between questions about an operation; false ends them.
    std::function<bool(uint32_t ms)> pause = {};
};

class Registry {
  public:
    /// @param cloud_map  Outlives this.
    Registry(RegistryOptions options, aws::Service& cloud_map)
        : options_(std::move(options)), cloud_map_(cloud_map) {}

    [[nodiscard]] Result<std::vector<reconcile::Entry>, aws::Failure> list();
    /// Returns when it is written.
    [[nodiscard]] Result<void, aws::Failure> put(const reconcile::Entry& entry);
    /// Fine if there is none.
    [[nodiscard]] Result<void, aws::Failure> remove(const std::string& task);

  private:
    /// Cloud Map answers with an operation that goes on: its end is what counts.
    [[nodiscard]] Result<void, aws::Failure> finish(std::string_view call, std::string_view body);
    [[nodiscard]] Result<void, aws::Failure> await(const std::string& operation);

    const RegistryOptions options_;
    aws::Service& cloud_map_;
};

}  // namespace otento::cloud
