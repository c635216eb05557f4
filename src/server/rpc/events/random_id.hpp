// Generates unguessable IDs for filters and subscriptions.
#pragma once

#include <common/base/hex.hpp>
#include <common/base/random.hpp>

#include <array>
#include <string>

namespace otento::rpc {

[[nodiscard]] inline std::string random_id() {
    std::array<uint8_t, 16> bytes{};
    secure_random(bytes);
    bytes[0] |=
        0x80;  // Some clients, such as web3j, store an ID as a number and drop leading zeros.
    return "0x" + to_hex(bytes);
}

}  // namespace otento::rpc
