// Members of JSON objects in the conformance data.
#pragma once

#include <common/base/hex.hpp>

#include <simdjson.h>

namespace otento::evm::testing {

/// What `key` spells in hexadecimal.
[[nodiscard]] inline Bytes bytes(const simdjson::dom::element& object, const char* key) {
    return from_hex(object[key].get_string().value()).value();
}

}  // namespace otento::evm::testing
