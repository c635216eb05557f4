#include <ledger/keystore/settings.hpp>

namespace otento::keystore {

std::string key_folder(const config::NodeOptions& options) {
    return options.keystore.empty() ? options.datadir + "/keystore" : options.keystore;
}

ScryptCost scrypt_cost(const config::NodeOptions& options) noexcept {
    return options.light_kdf ? LIGHT_SCRYPT : STANDARD_SCRYPT;
}

}  // namespace otento::keystore
