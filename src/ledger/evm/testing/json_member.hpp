// Reads members of JSON objects in the conformance test data.
#pragma once

#include <common/base/hex.hpp>

#include <simdjson.h>

namespace otento::evm::testing {

/// Returns the bytes of the hexadecimal string member `key`.
[[nodiscard]] inline Bytes bytes(const simdjson::dom::element& object, const char* key) {
    return from_hex(object[key].get_string().value()).value();
}

}  // namespace otento::evm::testing
