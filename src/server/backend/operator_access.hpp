// Who may ask at the operators' port (--authrpc): tokens, client certificates, or both.
#pragma once

#include <common/jwt/authorizer.hpp>
#include <common/net/tls_terminator.hpp>
#include <ledger/config/options.hpp>
#include <server/rpc/operator_guard.hpp>

#include <memory>
#include <string>

namespace otento::backend {

struct OperatorAccess {
    std::shared_ptr<net::TlsTerminator> tls;      ///< Null: plain HTTP.
    std::unique_ptr<jwt::Authorizer> authorizer;  ///< Null: the certificate is enough.
    std::string summary;                          ///< What to bring, for the log.
    bool requires_certificate = false;
};

/// Reads what the options name. Where they name no way to prove who asks, a secret of our own is
/// made at `secret_path` and kept there, as geth does it.
/// @param clock  Outlives the result.
[[nodiscard]] Result<OperatorAccess, std::string> open_operator_access(
    const config::OperatorPortOptions& options, const std::string& secret_path, const Clock& clock);

/// Returns the guard that --rpc.operator-token selects for the HTTP and WebSocket ports.
/// @param access  Verifies the tokens, and must outlive the result.
[[nodiscard]] rpc::OperatorGuard operator_guard(const config::OperatorPortOptions& options,
                                                const OperatorAccess& access);

}  // namespace otento::backend
