// Error codes of a fleet on AWS. A response of the Lambda function has one in `code` if its step
// failed, and the commands for a stack print one before their error message.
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
inline constexpr ErrorCode FLEET_STACK_UNREADABLE{
    "FLEET_STACK_UNREADABLE",
    "otento-fleet could not read a CloudFormation stack, its ECS tasks or its archive.",
    "Check the stack's name, the AWS region and the credentials, and run the command again."};
inline constexpr ErrorCode FLEET_REQUEST_REJECTED{
    "FLEET_REQUEST_REJECTED",
    "otento-fleet did not start a restore or recovery on AWS, because the stack's state does not "
    "call for it. Nothing has changed.",
    "Run 'otento-fleet explain STACK' and take the step that it names."};
inline constexpr ErrorCode FLEET_REQUEST_FAILED{
    "FLEET_REQUEST_FAILED",
    "A restore or recovery on AWS could not be requested, or a task could not carry it out.",
    "Read the cause in the error message and in the tasks' logs, and then run 'otento-fleet "
    "explain STACK'."};

}  // namespace otento::cloud
