// Values of a genesis document: geth's HexOrDecimal numbers, hashes, addresses and data. Errors
// name the place.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>
#include <ledger/config/json_input.hpp>

#include <set>

namespace otento::config {

/// A JSON number, or a string of decimal or 0x-prefixed hexadecimal digits; an empty string is 0.
[[nodiscard]] Result<uint256, Error> number_of(const JsonInput& value);
[[nodiscard]] Result<uint64_t, Error> number64_of(const JsonInput& value);
[[nodiscard]] Result<bool, Error> boolean_of(const JsonInput& value);
/// 0x and an even number of digits.
[[nodiscard]] Result<Bytes, Error> data_of(const JsonInput& value);
/// Exactly 32 and 20 bytes, 0x optional.
[[nodiscard]] Result<Hash, Error> hash_of(const JsonInput& value);
[[nodiscard]] Result<Address, Error> address_of(const JsonInput& value);

/// Up to 32 bytes of hex, 0x optional, padded on the left: storage keys and values.
[[nodiscard]] std::optional<Hash> parse_slot(std::string_view text);

/// What to do with a key that would give the chain other rules in GoQuorum than it has in Otento.
enum class UnsupportedRules : uint8_t { report, reject };

/// What was ignored in a document, for the operator's eyes.
class GenesisNotices {
  public:
    /// @param out  May be null.
    explicit GenesisNotices(std::vector<std::string>* out,
                            UnsupportedRules unsupported = UnsupportedRules::report)
        : out_(out), unsupported_(unsupported) {}

    /// One line with the place of `value`. What many accounts have in common is said once.
    void add(const JsonInput& value, std::string_view what);
    /// Reports a rule that Otento does not apply, or returns an error if such rules are rejected.
    [[nodiscard]] Result<void, Error> add_unsupported(const JsonInput& value,
                                                      std::string_view what);

  private:
    std::vector<std::string>* out_;
    UnsupportedRules unsupported_;
    std::set<std::string, std::less<>> said_;
};

}  // namespace otento::config
