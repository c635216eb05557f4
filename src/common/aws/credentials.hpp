// Whose keys sign: looked for where the tools of AWS look, in their order.
// https://docs.aws.amazon.com/sdkref/latest/guide/standardized-credentials.html
//   1. AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_SESSION_TOKEN
//   2. the profile (AWS_PROFILE, "default") of AWS_SHARED_CREDENTIALS_FILE, ~/.aws/credentials
//   3. the endpoint that a container is told of: AWS_CONTAINER_CREDENTIALS_RELATIVE_URI, …_FULL_URI
#pragma once

#include <common/aws/http.hpp>
#include <common/base/clock.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <optional>
#include <string>

namespace otento::aws {

struct Credentials {
    std::string access_key_id;
    std::string secret_access_key;
    std::string session_token = {};
    uint64_t expires_s = UINT64_MAX;  ///< Unix time.
};

/// A variable's value; empty where it is not set, or set to nothing.
using Environment = std::function<std::optional<std::string>(const std::string& name)>;
[[nodiscard]] Environment process_environment();

/// The value of `key` in a section of a file of AWS's tools ("[name]", "key = value"); empty if it
/// has none.
[[nodiscard]] std::optional<std::string> profile_value(std::string_view file,
                                                       std::string_view section,
                                                       std::string_view key);

/// --region's default: AWS_REGION, AWS_DEFAULT_REGION, or the profile in ~/.aws/config.
[[nodiscard]] std::optional<std::string> find_region(const Environment& environment);

/// Finds credentials when they are first wanted, and anew shortly before they end. One thread.
class CredentialSource {
  public:
    /// @param clock, http  Outlive this.
    CredentialSource(Environment environment, const Clock& clock, Http& http)
        : environment_(std::move(environment)), clock_(clock), http_(http) {}

    /// An error says where was looked, or what is wrong there.
    [[nodiscard]] Result<Credentials, std::string> get();
    /// The service does not know them any more.
    void invalidate() noexcept { cached_.reset(); }

  private:
    [[nodiscard]] Result<Credentials, std::string> find();
    [[nodiscard]] Result<Credentials, std::string> fetch_from_container(const std::string& url);

    const Environment environment_;
    const Clock& clock_;
    Http& http_;
    std::optional<Credentials> cached_;
};

}  // namespace otento::aws
