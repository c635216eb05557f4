// The process that has the wallet's keys, so that the one which talks to everybody has none.
#pragma once

#include <wallet/custody/policy.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::apps {

/// Serves until stop_wanted().
/// @param ready  Called when wallets may ask.
[[nodiscard]] Result<void, std::string> serve_keys(const std::string& master_path,
                                                   const custody::PolicyOptions& policy,
                                                   const std::string& socket,
                                                   const std::function<void()>& ready);

/// A child, which ends with us, whatever ends us.
class SignerProcess {
  public:
    /// To be called before this process has a second thread; returns when it signs.
    [[nodiscard]] static Result<std::unique_ptr<SignerProcess>, std::string> start(
        const std::string& master_path, const custody::PolicyOptions& policy,
        const std::string& socket);
    explicit SignerProcess(int pid) : pid_(pid) {}
    SignerProcess(const SignerProcess&) = delete;
    SignerProcess& operator=(const SignerProcess&) = delete;
    ~SignerProcess();

    [[nodiscard]] bool runs();

  private:
    int pid_;  ///< 0: it has ended.
};

}  // namespace otento::apps
