// A client for AWS services that receive all calls at one URL. It supports the JSON protocol (ECS,
// Cloud Map, EventBridge) and the Query protocol, which posts forms and returns XML (load
// balancers).
// https://smithy.io/2.0/aws/protocols/aws-json-1_1-protocol.html
// https://smithy.io/2.0/aws/protocols/aws-query-protocol.html
#pragma once

#include <common/aws/retrying_client.hpp>
#include <common/jsonrpc/json.hpp>

#include <string>
#include <string_view>

namespace otento::aws {

struct ServiceName {
    /// The service's name in signatures and in Amazon's host names.
    std::string_view signing_name;
    /// Suffix of the variable AWS_ENDPOINT_URL_<SERVICE>, which overrides the service's URL.
    std::string_view variable;
    /// Identifies the AWS service's API: the prefix of operation names in the JSON protocol, or the
    /// API version in the Query protocol.
    std::string_view version;
};
inline constexpr ServiceName ECS{"ecs", "ECS", "AmazonEC2ContainerServiceV20141113"};
inline constexpr ServiceName CLOUD_MAP{"servicediscovery", "SERVICEDISCOVERY",
                                       "Route53AutoNaming_v20170314"};
inline constexpr ServiceName EVENTS{"events", "EVENTBRIDGE", "AWSEvents"};
inline constexpr ServiceName BALANCERS{"elasticloadbalancing", "ELASTIC_LOAD_BALANCING_V2",
                                       "2015-12-01"};

struct ServiceOptions {
    std::string region = "us-east-1";
    std::string endpoint{};  ///< URL of the service. Empty selects Amazon's endpoint in `region`.
    uint32_t tries = 6;
    std::function<bool(uint32_t ms)> pause = {};
};

/// Returns the service's URL from AWS_ENDPOINT_URL_<SERVICE> or else AWS_ENDPOINT_URL. Returns an
/// empty string if neither is set.
[[nodiscard]] std::string find_endpoint(const Environment& environment, const ServiceName& name);

/// Calls the operations of one AWS service, and retries temporary errors. Not thread-safe.
class Service {
  public:
    /// Creates a client for the service `name`. `credentials`, `http` and `clock` must outlive it.
    Service(const ServiceName& name, const ServiceOptions& options, CredentialSource& credentials,
            Http& http, const Clock& clock);

    /// Calls `operation` with the JSON protocol and returns the parsed response. `body` is a JSON
    /// object with the operation's parameters.
    [[nodiscard]] Result<jsonrpc::Document, Failure> call(std::string_view operation,
                                                          std::string_view body);
    /// Calls `operation` with the Query protocol, sending `fields` as a form. Returns the XML
    /// response.
    [[nodiscard]] Result<Bytes, Failure> call_form(std::string_view operation, Pairs fields);

  private:
    [[nodiscard]] Result<Response, Failure> post(std::string_view operation, std::string_view body,
                                                 Pairs headers);

    const ServiceName name_;
    const std::string endpoint_;
    RetryingClient client_;
};

}  // namespace otento::aws
