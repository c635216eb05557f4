// Gives the load balancer its TLS certificate, and replaces it when the operator's files change.
#pragma once

#include <fleet/haproxy/haproxy.hpp>

#include <string>

namespace otento::machine {

/// Copies a certificate and its key into the single file that HAProxy reads. Not thread-safe.
class BalancerCertificate {
  public:
    struct Files {
        std::string certificate{};  ///< Empty if the load balancer does not use TLS.
        std::string key{};
        std::string folder{};  ///< The directory that receives the copy.
    };
    explicit BalancerCertificate(Files files);

    /// Returns the path of the copy, or an empty string without TLS.
    [[nodiscard]] const std::string& path() const noexcept { return path_; }

    /// Returns an error unless the operator's files hold a certificate and its unencrypted key.
    [[nodiscard]] Result<void, std::string> check() const;
    /// Writes the copy before HAProxy starts. If the operator's files are invalid, it keeps an
    /// earlier copy, and fails only if there is none.
    [[nodiscard]] Result<void, std::string> install() const;
    /// Loads changed files into the running HAProxy. Returns a message for the log, or an empty
    /// string if there is nothing new to report.
    [[nodiscard]] std::string renew(const haproxy::Haproxy& balancer);

  private:
    [[nodiscard]] std::string combined() const;

    Files files_;
    std::string path_;
    std::string reported_error_;  ///< The last error of renew(), so that it is logged only once.
};

}  // namespace otento::machine
