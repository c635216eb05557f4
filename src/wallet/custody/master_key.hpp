// The master key, which encrypts all account keys. Its file has one line: the key in hexadecimal,
// or the name of a KMS or PKCS#11 key followed by the master key encrypted with it.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>

namespace otento::custody {

/// Generates a master key and returns the line to store in the master key file.
/// @param wrapping_key  The KMS or PKCS#11 key that encrypts it. Empty leaves it unencrypted.
[[nodiscard]] Result<std::string, std::string> make_master_key(const std::string& wrapping_key);
/// Reads the master key from a file, and decrypts it with the device key that the file names, if
/// any.
[[nodiscard]] Result<Hash, std::string> read_master_key(const std::string& path);

}  // namespace otento::custody
