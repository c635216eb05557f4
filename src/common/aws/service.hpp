// Services that take all their calls at one address: in JSON (ECS, Cloud Map, EventBridge), or as
// forms that are answered in XML (load balancers).
// https://smithy.io/2.0/aws/protocols/aws-json-1_1-protocol.html
// https://smithy.io/2.0/aws/protocols/aws-query-protocol.html
#pragma once

#include <common/aws/retrying_client.hpp>
#include <common/jsonrpc/json.hpp>

#include <string>
#include <string_view>

namespace otento::aws {

struct ServiceName {
    std::string_view signing_name;  ///< In signatures, and in Amazon's host names.
    std::string_view variable;      ///< AWS_ENDPOINT_URL_… of its own.
    std::string_view version;       ///< JSON: the prefix of operations. Forms: the API's date.
};
inline constexpr ServiceName ECS{"ecs", "ECS", "AmazonEC2ContainerServiceV20141113"};
inline constexpr ServiceName CLOUD_MAP{"servicediscovery", "SERVICEDISCOVERY",
                                       "Route53AutoNaming_v20170314"};
inline constexpr ServiceName EVENTS{"events", "EVENTBRIDGE", "AWSEvents"};
inline constexpr ServiceName BALANCERS{"elasticloadbalancing", "ELASTIC_LOAD_BALANCING_V2",
                                       "2015-12-01"};

struct ServiceOptions {
    std::string region = "us-east-1";
    std::string endpoint{};  ///< Empty: Amazon's, of that region.
    uint32_t tries = 6;
    std::function<bool(uint32_t ms)> pause = {};
};

/// AWS_ENDPOINT_URL_<SERVICE>, AWS_ENDPOINT_URL, or empty.
[[nodiscard]] std::string find_endpoint(const Environment& environment, const ServiceName& name);

/// One thread.
class Service {
  public:
    /// @param credentials, http, clock  Outlive this.
    Service(const ServiceName& name, const ServiceOptions& options, CredentialSource& credentials,
            Http& http, const Clock& clock);

    /// @param body  A JSON object.
    [[nodiscard]] Result<jsonrpc::Document, Failure> call(std::string_view operation,
                                                          std::string_view body);
    /// @return  XML.
    [[nodiscard]] Result<Bytes, Failure> call_form(std::string_view operation, Pairs fields);

  private:
    [[nodiscard]] Result<Response, Failure> post(std::string_view operation, std::string_view body,
                                                 Pairs headers);

    const ServiceName name_;
    const std::string endpoint_;
    RetryingClient client_;
};

}  // namespace otento::aws
