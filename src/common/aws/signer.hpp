// AWS Signature Version 4 in headers: who asks, and that nobody has changed the request.
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html
#pragma once

#include <common/aws/credentials.hpp>
#include <common/aws/request.hpp>

#include <cstdint>

namespace otento::aws {

struct SigningScope {
    std::string region;
    std::string service;  ///< "s3", "ecs", …
};

/// Adds the headers `x-amz-date`, `authorization` and what goes with them, and signs these and all
/// that are there.
/// @param unix_s  Now; services refuse what is a quarter of an hour off.
void sign(Request& request, const Credentials& credentials, const SigningScope& scope,
          uint64_t unix_s);

}  // namespace otento::aws
