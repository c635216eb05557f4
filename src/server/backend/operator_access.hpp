// Authentication for the operator port (--authrpc): JSON Web Tokens, client certificates, or both.
#pragma once

#include <common/jwt/authorizer.hpp>
#include <common/net/tls_terminator.hpp>
#include <ledger/config/options.hpp>
#include <server/rpc/dispatch/operator_guard.hpp>

#include <memory>
#include <string>

namespace otento::backend {

/// The means by which the node authenticates operators.
struct OperatorAccess {
    std::shared_ptr<net::TlsTerminator> tls;  ///< Terminates TLS; null if the port uses plain HTTP.
    /// Verifies operators' JWTs; null if a client certificate alone authenticates an operator.
    std::unique_ptr<jwt::Authorizer> authorizer;
    std::string summary;  ///< Describes the required credentials, for the startup log.
    bool requires_certificate = false;
};

/// Reads a JWT secret in geth's format: 32 bytes in hexadecimal.
[[nodiscard]] Result<Hash, std::string> read_jwt_secret(const std::string& path);

/// Loads the certificates, keys and secrets that the options name. If they name no authentication
/// method, it uses the JWT secret at `secret_path` and creates it if necessary, as geth does.
/// @param clock  Must outlive the result.
[[nodiscard]] Result<OperatorAccess, std::string> open_operator_access(
    const config::OperatorPortOptions& options, const std::string& secret_path, const Clock& clock);

/// Returns the guard that --rpc.operator-token selects for the HTTP and WebSocket ports.
/// @param access  Verifies the tokens, and must outlive the result.
[[nodiscard]] rpc::OperatorGuard operator_guard(const config::OperatorPortOptions& options,
                                                const OperatorAccess& access);

}  // namespace otento::backend
