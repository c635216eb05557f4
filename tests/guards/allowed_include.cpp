// evm may use crypto.
#include <common/crypto/keccak.hpp>
