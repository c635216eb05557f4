#include <ledger/execution/validate.hpp>

#include <ledger/evm/fork_rules.hpp>

#include <algorithm>

namespace otento::execution {

using evm::Fork;

namespace {

constexpr uint64_t TX_CREATE_COST = 32000;           // Yellow Paper G_txcreate, EIP-2
constexpr uint64_t ZERO_BYTE_COST = 4;               // G_txdatazero
constexpr uint64_t NONZERO_BYTE_COST_FRONTIER = 68;  // G_txdatanonzero
constexpr uint64_t NONZERO_BYTE_COST_ISTANBUL = 16;  // EIP-2028
constexpr uint64_t ACCESS_LIST_ADDRESS_COST = 2400;  // EIP-2930
constexpr uint64_t ACCESS_LIST_STORAGE_COST = 1900;  // EIP-2930
constexpr uint64_t FLOOR_TOKEN_COST = 10;            // EIP-7623
constexpr uint64_t TOKENS_PER_NONZERO_BYTE = 4;      // EIP-7623

uint64_t count_zeros(BytesView data) noexcept {
    constexpr uint64_t LOW_BITS = 0x7f7f7f7f7f7f7f7f;
    uint64_t out = 0;
    for (; data.size() >= 8; data = data.subspan(8)) {
        const auto word = load_le<uint64_t>(data.data());
        // Leaves the top bit of each byte that is zero.
        out += static_cast<uint64_t>(
            std::popcount(~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS)));
    }
    return out + static_cast<uint64_t>(std::ranges::count(data, uint8_t{0}));
}

}  // namespace

IntrinsicGas intrinsic_gas(const types::Transaction& tx, Fork fork) noexcept {
    const uint64_t size = tx.data.size();
    const uint64_t zeros = count_zeros(tx.data);
    const uint64_t nonzeros = size - zeros;

    IntrinsicGas out;
    out.gas = TX_BASE_COST + zeros * ZERO_BYTE_COST +
              nonzeros * (fork >= Fork::istanbul ? NONZERO_BYTE_COST_ISTANBUL
                                                 : NONZERO_BYTE_COST_FRONTIER);
    if (tx.is_creation() && fork >= Fork::homestead) {
        out.gas += TX_CREATE_COST + evm::initcode_gas(evm::fork_rules(fork), size);
    }
    for (const auto& entry : tx.access_list) {
        out.gas += ACCESS_LIST_ADDRESS_COST + ACCESS_LIST_STORAGE_COST * entry.storage_keys.size();
    }
    out.gas += AUTHORIZATION_COST * tx.authorization_list.size();
    if (fork >= Fork::prague) {
        out.floor = TX_BASE_COST + FLOOR_TOKEN_COST * (zeros + TOKENS_PER_NONZERO_BYTE * nonzeros);
    }
    return out;
}

IntrinsicGas intrinsic_gas(const types::Transaction& tx, const Rules& rules) noexcept {
    IntrinsicGas out = intrinsic_gas(tx, rules.fork());
    if (tx.is_creation() && !rules.homestead() && rules.at_least(Fork::homestead)) {
        out.gas -= TX_CREATE_COST;
    }
    return out;
}

}  // namespace otento::execution
