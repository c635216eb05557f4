#include <wallet/custody/master_key.hpp>

#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/text/text_file.hpp>
#include <wallet/custody/device_key.hpp>

#include <fmt/format.h>

namespace otento::custody {

Result<std::string, std::string> make_master_key(const std::string& wrapping_key) {
    Hash key;
    secure_random(key.bytes);
    if (wrapping_key.empty()) {
        return to_hex(key);
    }
    TRY(const auto device, open_device_key(wrapping_key));
    TRY_VOID(device->prepare(DeviceKey::Use::seal));
    TRY(const Bytes sealed, device->seal(key));
    return fmt::format("{} {}", wrapping_key, to_hex(sealed));
}

Result<Hash, std::string> read_master_key(const std::string& path) {
    const auto line = text::read_first_line(path);
    if (!line) {
        return Err(std::string(line.error().message));
    }
    if (const auto key = fixed_from_hex<32>(*line)) {
        return *key;
    }
    const size_t space = line->find(' ');
    const auto sealed = space == std::string::npos
                            ? std::nullopt
                            : from_hex(std::string_view(*line).substr(space + 1));
    if (!sealed) {
        return Err(
            fmt::format("the master key file {} is invalid: expected 64 hexadecimal digits, or a "
                        "KMS or PKCS#11 key name followed by the encrypted key",
                        path));
    }
    TRY(const auto device, open_device_key(line->substr(0, space)));
    TRY(const Bytes key, device->open(*sealed));
    return key.size() == Hash::SIZE
               ? Result<Hash, std::string>(Hash::from(key))
               : Err(fmt::format("the master key file {} is corrupt; restore it from a backup",
                                 path));
}

}  // namespace otento::custody
