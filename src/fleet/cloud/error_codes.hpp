// Error codes of the fleet's Lambda function. A response has one in `code` if its step failed.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::cloud {

inline constexpr ErrorCode FLEET_AWS_READ_FAILED{
    "FLEET_AWS_READ_FAILED",
    "The fleet's Lambda function could not read the ECS tasks, the Cloud Map instances or the load "
    "balancer's targets.",
    "The fleet's AWS Step Functions workflow retries automatically. If the error persists, check "
    "the function's IAM role and its "
    "network access to AWS."};
inline constexpr ErrorCode FLEET_STEP_FAILED{
    "FLEET_STEP_FAILED",
    "The fleet's Lambda function could not apply a change to Cloud Map, the load balancer or the "
    "cluster's membership.",
    "The fleet's AWS Step Functions workflow retries automatically. If the error persists, read "
    "the cause in the response's field "
    "'told'."};

}  // namespace otento::cloud
