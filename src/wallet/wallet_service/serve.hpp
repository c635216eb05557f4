// The `serve` and `signer` subcommands.
#pragma once

#include <wallet/identity/provider.hpp>
#include <wallet/wallet_service/options.hpp>

#include <vector>

namespace otento::wallet_service {

/// The signer's daily limits as the operator typed them. Empty means no limit.
struct DailyLimits {
    std::string per_user{};  ///< The most that one user may pay and give as bonuses per UTC day.
    std::string total{};  ///< The most that all payments, bonuses and mints may total per UTC day.
};

/// The settings of `otento-wallet serve`.
struct ServeOptions {
    Storage storage{};
    std::vector<std::string> nodes{};  ///< The JSON-RPC URLs of the blockchain nodes.
    std::string listen{};              ///< The HOST:PORT of the HTTP server.
    bool demo = false;  ///< If true, any visitor may log in as any user without a password.
    /// The socket of a separately run signer. If empty, the wallet starts its own signer process.
    std::string signer_socket{};
    DailyLimits limits{};  ///< Applies only to a signer process that the wallet starts itself.
    /// The OpenID Connect settings. An empty issuer disables that login, and an empty public URL
    /// defaults to http:// followed by `listen`.
    identity::ProviderOptions provider{};
    std::string client_secret_file{};  ///< The file with the OAuth client secret. May be empty.
    std::string chat_secret_file{};    ///< The file with the chat signing secret. May be empty.
    std::string admin_group{};    ///< The identity provider group whose members are administrators.
    std::string auditor_group{};  ///< The identity provider group whose members are auditors.
};
/// Serves the API and web pages until a stop is requested or the wallet's own signer exits. Call it
/// before the process starts a second thread, because it may fork the signer.
[[nodiscard]] Status serve_wallet(const ServeOptions& options, const Environment& environment);

/// The settings of `otento-wallet signer`, which does not read the database.
struct SignerOptions {
    Storage storage{};
    std::string socket{};    ///< The path of the Unix socket on which to listen.
    std::string contract{};  ///< The address of the coin contract in hexadecimal.
    uint64_t chain_id = 0;
    std::string treasury_key{};  ///< The KMS or PKCS#11 name of the treasury key, if it has one.
    unsigned decimals = 2;
    DailyLimits limits{};
};
/// Runs a standalone signer until a stop is requested.
[[nodiscard]] Status run_signer(const SignerOptions& options, const Environment& environment);

}  // namespace otento::wallet_service
