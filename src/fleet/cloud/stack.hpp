// Reads what `otento-fleet` needs to know about a stack that deploy/aws/template.yaml created.
// https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_DescribeStacks.html
#pragma once

#include <common/aws/service.hpp>

#include <string>
#include <vector>

namespace otento::cloud {

inline constexpr aws::ServiceName CLOUD_FORMATION{"cloudformation", "CLOUDFORMATION", "2010-05-15"};

struct Stack {
    std::string status{};   ///< CloudFormation's status, such as UPDATE_COMPLETE.
    std::string cluster{};  ///< Name of the ECS cluster.
    std::string service{};  ///< Name of the ECS service.
    std::string bucket{};   ///< Name of the archive's bucket.
    /// The texts of the outputs that warn about unsafe parameter values.
    std::vector<std::string> warnings{};
};

/// Parses a DescribeStacks response. Fails if the stack lacks the template's outputs.
[[nodiscard]] Result<Stack, std::string> read_stack(BytesView xml);

}  // namespace otento::cloud
