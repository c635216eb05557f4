// Checks the Idempotency-Key header of a request that moves coins.
#pragma once

#include <wallet/messages/error.hpp>

#include <string_view>

namespace otento::payments {

inline constexpr size_t IDEMPOTENCY_KEY_BYTES_MAX = 100;

[[nodiscard]] inline Error idempotency_key_error() {
    return {IDEMPOTENCY_KEY_REQUIRED, msg::idempotency_key_required()};
}

/// Fails with IDEMPOTENCY_KEY_REQUIRED unless the key has 1 to 100 bytes.
[[nodiscard]] inline Outcome<void> check_idempotency_key_size(std::string_view key) {
    if (key.empty() || key.size() > IDEMPOTENCY_KEY_BYTES_MAX) {
        return Err(idempotency_key_error());
    }
    return {};
}

}  // namespace otento::payments
