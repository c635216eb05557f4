// The key under which all others are sealed. It lies in a file, in one line: as it is, or sealed by
// a key that stays on its device.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>

namespace otento::custody {

/// @param guard  Name of a device's key (device_key.hpp) that seals it; empty: nobody does.
/// @return       The line.
[[nodiscard]] Result<std::string, std::string> make_master_key(const std::string& wrapping_key);
/// Of a file.
[[nodiscard]] Result<Hash, std::string> read_master_key(const std::string& path);

}  // namespace otento::custody
