// The target group of an Application Load Balancer, which lists the nodes that receive client
// requests.
// https://docs.aws.amazon.com/elasticloadbalancing/latest/APIReference/API_DescribeTargetHealth.html
#pragma once

#include <common/aws/service.hpp>
#include <fleet/reconcile/observation.hpp>

#include <string>
#include <vector>

namespace otento::cloud {

/// Parses the targets in a DescribeTargetHealth response. Returns an error message if it is
/// malformed.
[[nodiscard]] Result<std::vector<reconcile::Target>, std::string> read_target_health(BytesView xml);

class TargetGroup {
  public:
    /// Creates a client for the target group `arn`. `balancers` must outlive it.
    TargetGroup(std::string arn, aws::Service& balancers)
        : arn_(std::move(arn)), balancers_(balancers) {}

    [[nodiscard]] Result<std::vector<reconcile::Target>, aws::Failure> list();
    [[nodiscard]] Result<void, aws::Failure> add(const std::string& address);
    [[nodiscard]] Result<void, aws::Failure> remove(const std::string& address);

  private:
    [[nodiscard]] Result<void, aws::Failure> change(std::string_view operation,
                                                    const std::string& address);

    const std::string arn_;
    aws::Service& balancers_;
};

}  // namespace otento::cloud
