// The `serve` and `signer` subcommands.
#pragma once

#include <wallet/api/access_state.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/notify/options.hpp>
#include <wallet/wallet_service/options.hpp>

#include <vector>

namespace otento::wallet_service {

/// The limits on how many coins the signer lets move per day, as the operator typed them. An empty
/// value means no limit.
struct DailyLimits {
    std::string per_user{};  ///< The most that one user may pay and give as bonuses per UTC day.
    std::string total{};     ///< The most that all operations together may move per UTC day.
};

/// The settings of `otento-wallet serve`.
struct ServeOptions {
    Storage storage{};
    std::vector<std::string> nodes{};  ///< The JSON-RPC URLs of the blockchain nodes.
    std::string listen{};              ///< The HOST:PORT of the HTTP server.
    bool demo = false;  ///< If true, any visitor may log in as any user without a password.
    /// The socket of a separately run signer. If empty, the wallet starts its own signer process.
    std::string signer_socket{};
    /// The daily limits on the amounts signed. They apply only if the wallet starts its own signer
    /// process.
    DailyLimits limits{};
    /// The number of lines from which the payroll key pays a run. Zero means never.
    uint32_t payroll_key_lines = 0;
    /// The OpenID Connect settings. An empty issuer disables that login, and an empty public URL
    /// defaults to http:// followed by `listen`.
    identity::ProviderOptions provider{};
    /// The file that contains the OAuth client secret. Empty if the client has no secret.
    std::string client_secret_file{};
    /// The file that contains the secret with which the chat service signs commands. If it is
    /// empty, `chat_secret` applies.
    std::string chat_secret_file{};
    std::string admin_group{};    ///< The identity provider group whose members are administrators.
    std::string auditor_group{};  ///< The identity provider group whose members are auditors.
    api::AccessSettings access{};
    std::string chat_secret{};  ///< Without a secret, chat commands are disabled.
    notify::Options notifications{};
    /// The files whose first lines replace the secrets in `notifications`. Each may be empty.
    std::string smtp_password_file{};
    std::string slack_token_file{};
};
/// Serves the API and web pages until a stop is requested or the wallet's own signer exits. Call it
/// before the process starts a second thread, because it may fork the signer.
[[nodiscard]] Status serve_wallet(const ServeOptions& options, const Environment& environment);

/// The settings of `otento-wallet signer`, which does not read the wallet's tables.
struct SignerOptions {
    Storage storage{};
    std::string socket{};    ///< The path of the Unix socket on which to listen.
    std::string contract{};  ///< The address of the coin contract in hexadecimal.
    uint64_t chain_id = 0;
    /// The name of the treasury key in KMS or on a PKCS#11 token. Empty if that key is stored
    /// encrypted in the database.
    std::string treasury_key{};
    unsigned decimals = 2;
    DailyLimits limits{};
    /// The JSON-RPC URLs of the nodes from which the signer learns that a transaction has failed.
    std::vector<std::string> nodes{};
};
/// Runs a standalone signer until a stop is requested.
[[nodiscard]] Status run_signer(const SignerOptions& options, const Environment& environment);

}  // namespace otento::wallet_service
