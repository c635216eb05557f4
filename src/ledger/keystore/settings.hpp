// What a command line says about accounts.
#pragma once

#include <ledger/config/options.hpp>
#include <ledger/keystore/key_file.hpp>

#include <string>

namespace otento::keystore {

/// The folder of --keystore, or `<datadir>/keystore`.
[[nodiscard]] std::string key_folder(const config::NodeOptions& options);
/// Of new key files: --lightkdf, or the standard.
[[nodiscard]] ScryptCost scrypt_cost(const config::NodeOptions& options) noexcept;

}  // namespace otento::keystore
