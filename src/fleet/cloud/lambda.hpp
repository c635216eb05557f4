// The event loop of a Lambda function with a custom runtime.
// https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
#pragma once

#include <common/aws/http.hpp>

#include <functional>
#include <string>

namespace otento::cloud {

/// Handles one Lambda event. Returns the JSON response, or an error message.
using LambdaHandler = std::function<Result<std::string, std::string>(std::string_view event)>;

/// Passes Lambda events to `handler` and posts its results, until the runtime API fails.
/// @param api   HOST:PORT of the runtime API, from AWS_LAMBDA_RUNTIME_API.
/// @param http  Must not time out while it waits for the next event.
/// @return      The error that ended the loop.
std::string serve_lambda(const std::string& api, aws::Http& http, const LambdaHandler& handler);

}  // namespace otento::cloud
