// Finds AWS credentials in the same locations and in the same order as the AWS tools.
// https://docs.aws.amazon.com/sdkref/latest/guide/standardized-credentials.html
//   1. AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN.
//   2. The profile AWS_PROFILE (or "default") in AWS_SHARED_CREDENTIALS_FILE or ~/.aws/credentials.
//   3. That profile's credential_process, in the same file or in AWS_CONFIG_FILE or ~/.aws/config.
//   4. The container endpoint in AWS_CONTAINER_CREDENTIALS_RELATIVE_URI or …_FULL_URI, unless
//      AWS_PROFILE is set.
//   5. The AWS CLI, if it is installed. It supports SSO, assumed roles and EC2 instance roles.
#pragma once

#include <common/aws/http.hpp>
#include <common/base/clock.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace otento::aws {

struct Credentials {
    std::string access_key_id;
    std::string secret_access_key;
    std::string session_token = {};
    uint64_t expires_s = UINT64_MAX;  ///< Expiry time in Unix seconds. UINT64_MAX means never.
};

/// Looks up an environment variable. Returns nothing if the variable is unset or empty.
using Environment = std::function<std::optional<std::string>(const std::string& name)>;
/// Returns a lookup function for the environment variables of the current process.
[[nodiscard]] Environment process_environment();

/// Returns the value of `key` in `section` of an AWS configuration file, or nothing if it is
/// missing. `file` is the file's text, with lines of the form "[section]" and "key = value".
[[nodiscard]] std::optional<std::string> profile_value(std::string_view file,
                                                       std::string_view section,
                                                       std::string_view key);

/// Returns the default AWS region from AWS_REGION, AWS_DEFAULT_REGION or the profile in
/// ~/.aws/config, in that order. Returns nothing if none of them sets a region.
[[nodiscard]] std::optional<std::string> find_region(const Environment& environment);

/// Loads AWS credentials on first use, caches them, and reloads them five minutes before they
/// expire. Not thread-safe.
class CredentialSource {
  public:
    /// Creates a source with an empty cache. `clock` and `http` must outlive it.
    CredentialSource(Environment environment, const Clock& clock, Http& http)
        : environment_(std::move(environment)), clock_(clock), http_(http) {}

    /// Returns valid credentials. The error lists the locations that were searched, or explains
    /// what is wrong with one of them.
    [[nodiscard]] Result<Credentials, std::string> get();
    /// Discards the cached credentials. Call it when a service rejects them as expired.
    void invalidate() noexcept { cached_.reset(); }

  private:
    [[nodiscard]] Result<Credentials, std::string> find();
    /// @param name  Describes the program in an error.
    [[nodiscard]] Result<Credentials, std::string> run_program(std::vector<std::string> words,
                                                               std::string_view name);
    [[nodiscard]] Result<Credentials, std::string> fetch_from_container(const std::string& url);

    const Environment environment_;
    const Clock& clock_;
    Http& http_;
    std::optional<Credentials> cached_;
    /// Until this Unix time, valid credentials are not renewed by running a program again.
    uint64_t next_program_s_ = 0;
};

}  // namespace otento::aws
