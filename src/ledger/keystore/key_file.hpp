// One key in a file: Web3 Secret Storage, version 3, as geth writes it
// (docs/reference/goquorum-network.md#keystore). The key is encrypted with AES-128-CTR under a key
// derived from the password by scrypt or PBKDF2.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <ledger/config/error.hpp>

#include <string>
#include <string_view>

namespace otento::keystore {

/// geth's words for a password that does not fit.
inline constexpr std::string_view WRONG_PASSWORD = "could not decrypt key with given passphrase";

struct ScryptCost {
    uint64_t n = 262'144;
    uint32_t p = 1;
};
inline constexpr ScryptCost STANDARD_SCRYPT{};
inline constexpr ScryptCost LIGHT_SCRYPT{.n = 4096, .p = 6};  ///< --lightkdf

/// The address that the file names; the file's own name does not count.
/// @param name  Of the file, for messages, which name the place of what is wrong.
[[nodiscard]] Result<Address, config::Error> key_file_address(std::string_view json,
                                                              const std::string& name);

/// The secret key. WRONG_PASSWORD if the password does not fit. A file that asks for more memory or
/// time than any real one is refused.
[[nodiscard]] Result<Hash, config::Error> decrypt_key_file(std::string_view json,
                                                           std::string_view password,
                                                           const std::string& name);

/// A new document for a valid key, with fresh salt, IV and id.
[[nodiscard]] std::string encrypt_key_file(const Hash& secret_key, std::string_view password,
                                           ScryptCost cost);

}  // namespace otento::keystore
