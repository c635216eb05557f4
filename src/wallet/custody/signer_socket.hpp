// A signer in a process of its own, over a local socket that only its user may open: JSON-RPC with
// the methods signer_makeKey and signer_sign.
#pragma once

#include <common/base/inbox.hpp>
#include <common/client/transport.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/net/ipc_server.hpp>
#include <wallet/custody/signer.hpp>

#include <memory>
#include <vector>

namespace otento::custody {

/// @param signer  Outlives the server, on whose thread it works.
[[nodiscard]] Result<std::unique_ptr<net::IpcServer>, std::string> serve_signer(
    const std::string& path, Signer& signer);
/// What the server answers to a message.
[[nodiscard]] std::string handle_signer_message(Signer& signer, const std::string& message);

/// The other side. Thread-safe.
class RemoteSigner final : public Signer {
  public:
    explicit RemoteSigner(std::string path) : path_(std::move(path)) {}

    [[nodiscard]] Result<NewKey, std::string> make_key(const std::string& owner) override;
    [[nodiscard]] Result<Bytes, SignError> sign(const SignRequest& request) override;

  private:
    /// @return  An answer without error.
    [[nodiscard]] Result<jsonrpc::Document, SignError> exchange(const std::string& call);

    const std::string path_;
    Guarded<std::vector<std::unique_ptr<client::Transport>>>
        idle_transports_;  ///< Between two calls.
};

}  // namespace otento::custody
