// Runs the signer in a separate process, so that the process exposed to the network holds no keys.
#pragma once

#include <wallet/custody/policy.hpp>
#include <wallet/wallet_service/options.hpp>

#include <functional>
#include <memory>
#include <string>

namespace otento::wallet_service {

/// What a signer needs in order to serve requests.
struct SignerConfig {
    std::string master_key_path{};
    custody::PolicyOptions policy{};
    std::string socket{};  ///< The path of the Unix socket on which to listen.
};

/// Loads the master key and serves signing requests until a stop is requested. Calls `on_ready`
/// once the socket accepts connections.
[[nodiscard]] Status serve_signing_requests(const SignerConfig& config,
                                            const Environment& environment,
                                            const std::function<void()>& on_ready);

/// A signer that runs as a child process. It exits when this object is destroyed or the parent
/// dies.
class SignerProcess {
  public:
    /// Forks the signer and waits until it is ready. Call it before the process starts a second
    /// thread.
    [[nodiscard]] static Result<std::unique_ptr<SignerProcess>, std::string> start(
        const SignerConfig& config, const Environment& environment);
    explicit SignerProcess(int pid) : pid_(pid) {}
    SignerProcess(const SignerProcess&) = delete;
    SignerProcess& operator=(const SignerProcess&) = delete;
    ~SignerProcess();

    /// Returns false once the child process has exited.
    [[nodiscard]] bool is_running();

  private:
    int pid_;  ///< The child's process ID, or 0 after it has exited.
};

}  // namespace otento::wallet_service
