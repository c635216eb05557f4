#include <server/rpc/submission/submit.hpp>

#include <common/base/hex.hpp>
#include <common/base/rlp.hpp>
#include <server/rpc/errors.hpp>

#include <fmt/core.h>

namespace otento::rpc {
namespace {

/// Wei as ether with two digits, as geth prints it.
std::string ether(const uint256& wei) {
    constexpr uint64_t WEI_PER_CENT = 10'000'000'000'000'000;
    const auto [cents, rest] =
        divide(wei, WEI_PER_CENT);  // Rounded up: a cap is never shown as kept.
    const auto [whole, fraction] = divide(rest.is_zero() ? cents : cents + 1, 100);
    return fmt::format("{}.{:02}", whole.to_decimal(), fraction.low64());
}

/// Most that an encoded transaction can pay for gas; empty for what has no such fields. Reads three
/// numbers where a whole decoding would come again in the pool.
std::optional<std::pair<uint256, uint64_t>> price_and_gas(BytesView encoded) {
    constexpr uint8_t LIST_FROM = 0xc0;
    const bool typed = !encoded.empty() && encoded[0] < LIST_FROM;
    const bool two_prices = typed && encoded[0] >= static_cast<uint8_t>(types::TxType::dynamic_fee);
    rlp::Reader outer(typed ? encoded.subspan(1) : encoded);
    auto fields = outer.read_list();
    if (!fields) {
        return std::nullopt;
    }
    // Chain id (typed), nonce, tip (from EIP-1559 on), then price and gas.
    for (int i = 0; i < 1 + (typed ? 1 : 0) + (two_prices ? 1 : 0); ++i) {
        if (!fields->read_raw()) {
            return std::nullopt;
        }
    }
    const auto price = fields->read_uint256();
    const auto gas = price ? fields->read_uint64() : Result<uint64_t, rlp::Error>(0U);
    return price && gas ? std::optional(std::pair(*price, *gas)) : std::nullopt;
}

/// Returns true for a legacy transaction whose `v` includes no chain ID (EIP-155).
bool is_unprotected(BytesView encoded) {
    constexpr int FIELDS_BEFORE_V = 6;
    rlp::Reader outer(encoded);
    auto fields = outer.read_list();
    if (!fields) {
        return false;  // A typed transaction always has a chain ID.
    }
    for (int i = 0; i < FIELDS_BEFORE_V; ++i) {
        if (!fields->read_raw()) {
            return false;
        }
    }
    const auto v = fields->read_uint64();
    return v && (*v == 27 || *v == 28);
}

Result<void, Error> check_fee(BytesView encoded, const uint256& cap) {
    const auto paid = cap.is_zero() ? std::nullopt : price_and_gas(encoded);
    if (!paid) {
        return {};
    }
    uint256 fee;
    const bool overflow = mul_overflows(paid->first, paid->second, fee);
    if (overflow || fee > cap) {
        return Err(
            server_error(fmt::format("tx fee ({} ether) exceeds the configured cap ({} ether)",
                                     overflow ? "over 1e59" : ether(fee), ether(cap))));
    }
    return {};
}

}  // namespace

Result<void, Error> check_submission(const Backend& backend, BytesView encoded,
                                     const Options& options) {
    if (!options.allow_unprotected && is_unprotected(encoded)) {
        return Err(server_error("only replay-protected (EIP-155) transactions allowed over RPC"));
    }
    auto checked = check_fee(encoded, options.tx_fee_cap_wei);
    // The fee cap does not apply on a chain with free gas.
    return checked || backend.view()->config().free_gas ? Result<void, Error>() : checked;
}

void submit(Backend& backend, const Options& options, Bytes encoded, Reply reply) {
    if (const auto checked = check_submission(backend, encoded, options); !checked) {
        reply(Err(checked.error()));
        return;
    }
    backend.submit_transaction(std::move(encoded),
                               [reply = std::move(reply)](const SubmitAnswer& answer) {
                                   if (answer.accepted) {
                                       reply('"' + to_hex0x(answer.hash) + '"');
                                   } else {
                                       reply(Err(submit_error(answer.error, answer.code)));
                                   }
                               });
}

}  // namespace otento::rpc
