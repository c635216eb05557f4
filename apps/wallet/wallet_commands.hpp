// The subcommands of `otento-wallet`.
#pragma once

#include <common/base/result.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::apps {

struct WalletOptions {
    std::string folder{};
    std::string database{};  ///< Empty: a file in the folder.
    std::vector<std::string> nodes{"http://127.0.0.1:8500"};
    std::string listen = "127.0.0.1:8600";
    std::string name = "Sun";
    std::string symbol = "SUN";
    uint32_t decimals = 2;
    std::string treasury_key{};  ///< Of a device; empty: one is made and sealed in the database.
    std::string master_guard{};  ///< A device's key that seals the master key; empty: nobody does.
    std::string signer{};        ///< Socket of a signer that somebody else runs; empty: our own.
    std::string user_daily_limit{};   ///< What one person may pay a day; empty: everything.
    std::string total_daily_limit{};  ///< The same of all together.
    std::string contract{};           ///< For `signer`, which reads no database.
    uint64_t chain_id = 0;
    bool demo = false;
    bool init = false;  ///< For `serve`: the coin is made first, if there is none.
    std::string issuer{};
    std::string client{};
    std::string secret_file{};
    std::string chat_secret_file{};
    std::string url{};  ///< Empty: http:// and what it listens on.
    std::string groups_claim = "groups";
    std::string discovery{};
    std::string admins{};
    std::string auditors{};
};

/// Makes the coin and the official's key. Refused if there is one.
[[nodiscard]] Result<void, std::string> init_wallet(const WalletOptions& options);
/// The same, where it is right if there is one, for wallets that may start together.
[[nodiscard]] Result<void, std::string> ensure_wallet(const WalletOptions& options);
[[nodiscard]] Result<void, std::string> serve_wallet(const WalletOptions& options);
/// Has the keys, and signs for wallets of this user or group until told to stop.
[[nodiscard]] Result<void, std::string> run_signer(const WalletOptions& options);

[[nodiscard]] std::string database_of(const WalletOptions& options);
[[nodiscard]] std::string master_key_of(const WalletOptions& options);

}  // namespace otento::apps
