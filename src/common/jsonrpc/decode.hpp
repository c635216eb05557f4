// Scalars of requests (docs/reference/json-rpc-protocol.md#scalars). Errors are causes in geth's
// words, for "invalid argument N: …".
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/uint256.hpp>
#include <common/jsonrpc/json.hpp>

namespace otento::jsonrpc {

/// Why a value could not be decoded.
struct Cause {
    std::string text;
};

[[nodiscard]] inline Err<Cause> cause(std::string text) {
    return Err(Cause{std::move(text)});
}

/// Returns the member `name` of an object in a request, or nothing. As in Go's encoding/json, keys
/// match in any letter case, and the last matching member counts.
[[nodiscard]] std::optional<Value> find_field(Value object, std::string_view name) noexcept;

/// `0x` and digits without leading zeros; at most 64 or 256 bits. As in geth, "" is 0.
[[nodiscard]] Result<uint64_t, Cause> decode_quantity64(Value value);
[[nodiscard]] Result<uint256, Cause> decode_quantity(Value value);
/// A JSON number, as older clients send where geth has an integer, or a quantity.
/// @param wanted  The cause if it is neither.
[[nodiscard]] Result<uint64_t, Cause> decode_number64(Value value, std::string_view wanted);
/// The height of a block, either way.
[[nodiscard]] inline Result<uint64_t, Cause> decode_height(Value value) {
    return decode_number64(value, "expected a block number");
}
[[nodiscard]] inline Result<uint64_t, Cause> decode_raft_id(Value value) {
    return decode_number64(value, "expected a Raft ID");
}
/// `0x` and an even number of digits. As in geth, "" is no data.
[[nodiscard]] Result<Bytes, Cause> decode_data(Value value);
[[nodiscard]] Result<Hash, Cause> decode_hash(Value value);
[[nodiscard]] Result<Address, Cause> decode_address(Value value);
[[nodiscard]] Result<bool, Cause> decode_bool(Value value);
[[nodiscard]] Result<std::string, Cause> decode_text(Value value);
/// Up to 32 bytes, prefix and zero padding optional: storage keys.
[[nodiscard]] Result<Hash, Cause> decode_storage_key(Value value);

// The same from text: for keys of objects.
[[nodiscard]] Result<Hash, Cause> hash_from(std::string_view text);
[[nodiscard]] Result<Address, Cause> address_from(std::string_view text);
[[nodiscard]] Result<uint64_t, Cause> quantity64_from(std::string_view text);

/// A block parameter (docs/reference/json-rpc-protocol.md#block-parameters).
struct BlockParam {
    enum class Tag : uint8_t { number, hash, earliest, latest, safe, finalized, pending };
    Tag tag = Tag::latest;
    uint64_t number = 0;
    Hash hash = {};
    bool require_canonical = false;
};

/// Quantity or name.
[[nodiscard]] Result<BlockParam, Cause> decode_block_number(Value value);
/// Quantity, name, bare hash, or an EIP-1898 object.
[[nodiscard]] Result<BlockParam, Cause> decode_block(Value value);

}  // namespace otento::jsonrpc
