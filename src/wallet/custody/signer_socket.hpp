// The server and client for a signer that runs in a separate process. They use JSON-RPC
// (signer_makeKey, signer_sign and signer_signAll) over a Unix socket that only its owner may open.
#pragma once

#include <common/base/inbox.hpp>
#include <common/client/transport.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/net/ipc_server.hpp>
#include <wallet/custody/signer.hpp>

#include <memory>
#include <vector>

namespace otento::custody {

/// Starts serving `signer` on the Unix socket at `path`. The signer is called on the server's
/// thread and must outlive the server.
[[nodiscard]] Result<std::unique_ptr<net::IpcServer>, std::string> serve_signer(
    const std::string& path, Signer& signer);
/// Executes one JSON-RPC request against `signer` and returns the response text.
[[nodiscard]] std::string handle_signer_message(Signer& signer, const std::string& message);

/// A signer that forwards each request to a signer process over a Unix socket. Thread-safe.
class RemoteSigner final : public Signer {
  public:
    explicit RemoteSigner(std::string path) : path_(std::move(path)) {}

    [[nodiscard]] Result<NewKey, std::string> make_key(const std::string& owner) override;
    [[nodiscard]] Result<Bytes, SignError> sign(const SignRequest& request) override;
    [[nodiscard]] std::vector<Result<Bytes, SignError>> sign_all(
        std::span<const SignRequest> requests) override;

  private:
    /// Sends a request and returns the parsed response. A JSON-RPC error becomes a SignError.
    [[nodiscard]] Result<jsonrpc::Document, SignError> exchange(const std::string& call);

    const std::string path_;
    Guarded<std::vector<std::unique_ptr<client::Transport>>> idle_transports_;
};

}  // namespace otento::custody
