// The join tokens of a fleet on AWS. A node accepts the token that was current when its task
// started, so after a rotation the fleet needs the earlier versions of the secret too.
// https://docs.aws.amazon.com/secretsmanager/latest/apireference/API_ListSecretVersionIds.html
#pragma once

#include <common/aws/service.hpp>
#include <fleet/cloud/fleet_names.hpp>

#include <map>
#include <string>
#include <vector>

namespace otento::cloud {

inline constexpr aws::ServiceName SECRETS_MANAGER{"secretsmanager", "SECRETS_MANAGER",
                                                  "secretsmanager"};
/// Maximum number of versions of the secret that the fleet tries.
inline constexpr size_t TOKEN_VERSIONS_MAX = 8;

/// Returns a bearer token, valid for one minute, for the operator port of a node that accepts the
/// join token `token`.
[[nodiscard]] std::string operator_bearer(std::string_view token, const Clock& clock);

class JoinTokens {
  public:
    /// Creates a reader for the fleet's secret. `secrets` must outlive it.
    JoinTokens(const FleetNames& fleet, aws::Service& secrets)
        : secret_(fleet.token_secret), secrets_(secrets), fixed_(fleet.token) {}

    /// Returns the current token and then the earlier ones, newest first. If Secrets Manager is
    /// unavailable, returns the result of the last successful call.
    [[nodiscard]] Result<std::vector<std::string>, aws::Failure> list();

  private:
    [[nodiscard]] Result<std::vector<std::string>, aws::Failure> list_versions();
    [[nodiscard]] Result<std::vector<std::string>, aws::Failure> fetch();

    const std::string secret_;
    aws::Service& secrets_;
    const std::string fixed_;
    std::map<std::string, std::string> by_version_;  ///< A version's value never changes.
    std::vector<std::string> last_;
};

}  // namespace otento::cloud
