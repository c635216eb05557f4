// What is asked of the contract, what it tells, and why it refuses.
#pragma once

#include <wallet/coin/abi.hpp>

#include <optional>
#include <string>

namespace otento::coin {

/// Code and arguments that make the contract.
[[nodiscard]] Bytes creation_code(std::string_view name, std::string_view symbol,
                                  unsigned decimals);

/// @param ref  Counts once: the same transfer sent again is refused.
[[nodiscard]] Bytes transfer(const Address& to, const uint256& value, const Hash& ref);
[[nodiscard]] Bytes give_bonus(const Address& to, const uint256& value, const Hash& category,
                               const Hash& message_hash);
[[nodiscard]] Bytes mint(const Address& to, const uint256& value, const Hash& ref);
[[nodiscard]] Bytes burn(const Address& from, const uint256& value, const Hash& ref);
[[nodiscard]] Bytes grant_allowances(const std::vector<Address>& givers,
                                     const std::vector<uint256>& values);
[[nodiscard]] Bytes begin_period();
[[nodiscard]] Bytes pause(bool on);

// Questions; the answer is a word.
[[nodiscard]] Bytes balance_of(const Address& account);
[[nodiscard]] Bytes bonus_allowance(const Address& account);
[[nodiscard]] Bytes total_supply();
[[nodiscard]] Bytes paused();

/// The first 32 bytes of a short text, as categories are told apart.
[[nodiscard]] Hash short_text(std::string_view text);
[[nodiscard]] std::string to_text(const Hash& word);

struct Event {
    enum class Kind { transfer, bonus } kind = Kind::transfer;
    Address from{};  ///< Zero: coins were made.
    Address to{};    ///< Zero: they were destroyed.
    uint256 value{};
    Hash category{};
    Hash message_hash{};
};
/// Empty for events that move nothing.
[[nodiscard]] std::optional<Event> read_event(const std::vector<Hash>& topics, BytesView data);

/// What the contract says when it refuses, as a sentence for whoever asked.
/// @param data    Of the refused call.
/// @param places  Decimal places of the coin.
[[nodiscard]] std::string describe_revert(BytesView data, unsigned decimals);

}  // namespace otento::coin
