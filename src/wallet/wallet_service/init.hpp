// The `init` subcommand, which creates the keys and deploys the coin contract.
#pragma once

#include <wallet/wallet_service/options.hpp>

#include <vector>

namespace otento::wallet_service {

/// The settings of `otento-wallet init`.
struct InitOptions {
    Storage storage{};
    std::vector<std::string> nodes{};  ///< The JSON-RPC URLs of the blockchain nodes.
    std::string name{};                ///< The coin's name.
    std::string symbol{};              ///< The coin's symbol, which is shown after amounts.
    unsigned decimals = 2;
    /// The KMS or PKCS#11 name of the treasury key. If empty, a key is generated and stored
    /// encrypted in the database.
    std::string treasury_key{};
    /// The KMS or PKCS#11 key that encrypts the master key. Empty leaves it unencrypted.
    std::string wrapping_key{};
    /// If true, `init` also creates twelve demo users with coins and bonus allowances.
    bool demo = false;
    /// If true, `init` succeeds when the coin is already deployed, so that several wallet instances
    /// can run it at startup.
    bool allow_existing = false;
};

/// Creates the database, master key and treasury account, deploys the coin and waits for its
/// receipt. After an interruption, running it again resumes the same deployment.
[[nodiscard]] Status init_wallet(const InitOptions& options, const Environment& environment);

}  // namespace otento::wallet_service
