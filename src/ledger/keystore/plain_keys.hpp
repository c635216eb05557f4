// Reads unencrypted private keys in the format of the accounts.json that `otento devnet` writes.
#pragma once

#include <common/base/bytes.hpp>
#include <ledger/config/json_input.hpp>

#include <map>

namespace otento::keystore {

/// Returns the keys in `list`, a JSON array of objects with a `privateKey`, by their addresses. An
/// error gives the position in the file and never includes a key.
[[nodiscard]] Result<std::map<Address, Hash>, config::Error> read_plain_keys(
    const config::JsonInput& list);

}  // namespace otento::keystore
