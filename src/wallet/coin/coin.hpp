// Encodes calls to the coin contract, and decodes its events and revert reasons. All amounts are in
// the smallest unit.
#pragma once

#include <wallet/coin/abi.hpp>
#include <wallet/messages/ids.hpp>

#include <optional>
#include <string>

namespace otento::coin {

/// Returns the data of the transaction that deploys the coin: bytecode and constructor arguments.
[[nodiscard]] Bytes creation_code(std::string_view name, std::string_view symbol,
                                  unsigned decimals);

/// Encodes a transfer. The contract accepts each `ref` only once, so a duplicate reverts.
[[nodiscard]] Bytes transfer(const Address& to, const uint256& value, const Hash& ref);
/// Encodes a bonus, which mints coins for `to` and reduces the sender's bonus allowance.
[[nodiscard]] Bytes give_bonus(const Address& to, const uint256& value, const Hash& category,
                               const Hash& message_hash);
/// Encodes a call that creates coins for `to`. The contract accepts each `ref` only once.
[[nodiscard]] Bytes mint(const Address& to, const uint256& value, const Hash& ref);
/// Encodes a call that lets `minter` mint up to `value` in total without the minter role.
[[nodiscard]] Bytes set_mint_allowance(const Address& minter, const uint256& value);
/// Encodes a call that destroys coins of `from`. The contract accepts each `ref` only once.
[[nodiscard]] Bytes burn(const Address& from, const uint256& value, const Hash& ref);
/// Encodes a call that sets the bonus allowance of each giver to the value at the same index.
[[nodiscard]] Bytes grant_allowances(const std::vector<Address>& givers,
                                     const std::vector<uint256>& values);
/// Encodes a call that starts a new allowance period, which expires all unused allowances.
[[nodiscard]] Bytes begin_period();
/// Encodes a call that pauses all coin movements, or resumes them if `on` is false.
[[nodiscard]] Bytes pause(bool on);

/// Encodes a read-only call that returns an account's balance.
[[nodiscard]] Bytes balance_of(const Address& account);
/// Encodes a read-only call that returns an account's remaining bonus allowance.
[[nodiscard]] Bytes bonus_allowance(const Address& account);
/// Encodes a read-only call that returns the amount that an account without the role may mint.
[[nodiscard]] Bytes mint_allowance(const Address& account);
/// Encodes a read-only call that returns the total supply.
[[nodiscard]] Bytes total_supply();
/// Encodes a read-only call that returns 1 if the coin is paused, and 0 otherwise.
[[nodiscard]] Bytes paused();

/// Packs text, such as a bonus category, into a bytes32 value. Longer text is truncated.
[[nodiscard]] Hash short_text(std::string_view text);
/// Returns the text in a bytes32 value, up to the first zero byte.
[[nodiscard]] std::string to_text(const Hash& word);

/// A decoded Transfer or Bonus event of the coin contract.
struct Event {
    enum class Kind { transfer, bonus } kind = Kind::transfer;
    Address from{};  ///< The sender. The zero address means that coins were minted.
    Address to{};    ///< The recipient. The zero address means that coins were burned.
    uint256 value{};
    Hash category{};
    Hash message_hash{};
};
/// Decodes a Transfer or Bonus log. Returns nothing for other events and for malformed logs.
[[nodiscard]] std::optional<Event> read_event(const std::vector<Hash>& topics, BytesView data);

/// Returns the first topics of the events that show what a transaction did. Every successful call
/// that changes the coin emits one of them. With `movements_only`, returns only those of Transfer
/// and Bonus.
[[nodiscard]] std::vector<Hash> event_topics(bool movements_only);
/// Returns the account whose allowance an AllowanceGranted log sets, or nothing for other logs.
[[nodiscard]] std::optional<Address> read_allowance_event(const std::vector<Hash>& topics);

/// Returns true if revert data says that the caller lacks a role, or a sufficient mint allowance.
[[nodiscard]] bool is_unauthorized(BytesView revert_data);
/// Turns the revert data of a failed contract call into a message for the user.
/// @param decimals  The coin's number of decimal places, used to format amounts.
[[nodiscard]] Message describe_revert(BytesView data, unsigned decimals);

}  // namespace otento::coin
