// The loop of a Lambda function with a runtime of its own: takes an event, answers, takes the next.
// https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
#pragma once

#include <common/aws/http.hpp>

#include <functional>
#include <string>

namespace otento::cloud {

/// JSON for the event, or a sentence on why there is none.
using LambdaHandler = std::function<Result<std::string, std::string>(std::string_view event)>;

/// Answers events until the runtime is gone.
/// @param api   HOST:PORT, as AWS_LAMBDA_RUNTIME_API says.
/// @param http  Must wait for an event as long as it takes.
/// @return      Why it ended.
std::string serve_lambda(const std::string& api, aws::Http& http, const LambdaHandler& handler);

}  // namespace otento::cloud
