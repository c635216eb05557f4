// Two accounts and a slot that tests write to.
#pragma once

#include <common/base/hex.hpp>

namespace otento::state::testing {

using namespace literals;

inline const Address A = "0x00000000000000000000000000000000000000aa"_address;
inline const Address B = "0x00000000000000000000000000000000000000bb"_address;
inline const Hash ONE = "0x0000000000000000000000000000000000000000000000000000000000000001"_hash;

}  // namespace otento::state::testing
