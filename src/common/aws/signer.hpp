// Signs requests with AWS Signature Version 4, which authenticates the sender and protects the
// request against changes.
// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html
#pragma once

#include <common/aws/credentials.hpp>
#include <common/aws/request.hpp>

#include <cstdint>

namespace otento::aws {

struct SigningScope {
    std::string region;
    std::string service;  ///< The service's name in signatures, such as "s3" or "ecs".
};

/// Signs `request` by adding `x-amz-date`, `authorization` and related headers. The signature
/// covers all headers that the request already has.
/// @param unix_s  The current time. Services reject a signature that is more than 15 minutes off.
void sign(Request& request, const Credentials& credentials, const SigningScope& scope,
          uint64_t unix_s);

}  // namespace otento::aws
