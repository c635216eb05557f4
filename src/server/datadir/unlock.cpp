#include <server/datadir/unlock.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <ledger/keystore/password.hpp>
#include <ledger/keystore/settings.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::datadir {
Result<void, std::string> unlock_accounts(const config::NodeOptions& options,
                                          keystore::Accounts& accounts) {
    if (options.unlock.empty()) {
        return {};
    }
    if (options.password_file.empty()) {
        return Err(std::string(
            "--unlock needs --password FILE: the node does not prompt for passwords at startup"));
    }
    TRY(const auto passwords, keystore::read_passwords(options.password_file));
    for (size_t i = 0; i < options.unlock.size(); ++i) {
        const std::string& account = options.unlock[i];
        TRY(const keystore::StoredKey key,
            keystore::find_key(keystore::key_folder(options), account));
        const keystore::Password& password = passwords[std::min(i, passwords.size() - 1)];
        if (const auto unlocked = accounts.unlock(key.address, password, 0); !unlocked) {
            return Err(fmt::format("Failed to unlock account {} ({})", account, unlocked.error()));
        }
        logger::info("start", "  account {}: unlocked", to_hex0x(key.address));
    }
    if (options.http.enabled && !options.allow_insecure_unlock) {
        logger::info("start",
                     "  unlocked accounts sign only for IPC and operator port clients; add "
                     "--allow-insecure-unlock to allow HTTP and WebSocket clients too");
    }
    return {};
}

}  // namespace otento::datadir
