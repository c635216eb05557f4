#include <ledger/config/genesis_values.hpp>

#include <common/base/hex.hpp>
#include <ledger/config/spelling.hpp>

#include <fmt/core.h>

namespace otento::config {
namespace {

/// A value as a message quotes it.
std::string quoted(const JsonInput& value) {
    constexpr size_t BYTES_MAX = 100;
    const std::string_view text = value.text();
    return text.size() <= BYTES_MAX ? fmt::format("\"{}\"", text)
                                    : fmt::format("a string of {} characters", text.size());
}

Error no_number(const JsonInput& value) {
    // JavaScript and jq write large numbers this way.
    const bool exponent =
        value.kind() == JsonKind::number && value.text().find_first_of("eE.") != std::string::npos;
    return value.error(fmt::format("{} is not a decimal or 0x-prefixed number below 2^256{}",
                                   quoted(value),
                                   exponent ? ": write the integer in quotes, with all its digits"
                                            : spelling_hint(value.text())));
}

}  // namespace

Result<uint256, Error> number_of(const JsonInput& value) {
    if (value.kind() != JsonKind::number && !value.is_string()) {
        return Err(value.error(fmt::format("expected a number, got {}", describe(value.kind()))));
    }
    // "0x" alone is 0 in geth's HexOrDecimal too.
    const std::string_view text = value.text();
    const auto parsed = text.empty() || text == "0x" ? uint256{} : uint256::parse(text);
    if (!parsed) {
        return Err(no_number(value));
    }
    return *parsed;
}

Result<uint64_t, Error> number64_of(const JsonInput& value) {
    TRY(const auto wide, number_of(value));
    if (!wide.fits_u64()) {
        return Err(value.error(fmt::format("{} is above 2^64 - 1", quoted(value))));
    }
    return wide.low64();
}

Result<bool, Error> boolean_of(const JsonInput& value) {
    TRY_VOID(value.want(JsonKind::boolean));
    return value.text() == "true";
}

Result<Bytes, Error> data_of(const JsonInput& value) {
    TRY_VOID(value.want(JsonKind::string));
    const std::string_view text = value.text();
    const bool prefixed = text.empty() || text.starts_with("0x") || text.starts_with("0X");
    auto bytes = prefixed ? from_hex(text) : std::nullopt;
    if (!bytes) {
        return Err(value.error("expected 0x and an even number of hexadecimal digits" +
                               spelling_hint(text)));
    }
    return *std::move(bytes);
}

Result<Hash, Error> hash_of(const JsonInput& value) {
    const auto parsed = fixed_from_hex<32>(value.text());
    if (!value.is_string() || !parsed) {
        return Err(value.error("expected 32 bytes in hex" + spelling_hint(value.text())));
    }
    return *parsed;
}

Result<Address, Error> address_of(const JsonInput& value) {
    const auto parsed = fixed_from_hex<20>(value.text());
    if (!value.is_string() || !parsed) {
        return Err(
            value.error("expected an address of 20 bytes in hex" + spelling_hint(value.text())));
    }
    return *parsed;
}

std::optional<Hash> parse_slot(std::string_view text) {
    if (text.starts_with("0x") || text.starts_with("0X")) {
        text.remove_prefix(2);
    }
    if (text.size() > 64) {
        return std::nullopt;
    }
    Hash out;
    size_t place = 64 - text.size();  // Of a digit, from the left.
    for (const char c : text) {
        const int digit = hex_digit(c);
        if (digit < 0) {
            return std::nullopt;
        }
        out[place / 2] |= static_cast<uint8_t>(place % 2 == 0 ? digit << 4 : digit);
        ++place;
    }
    return out;
}

Result<void, Error> GenesisNotices::add_unsupported(const JsonInput& value, std::string_view what) {
    if (unsupported_ == UnsupportedRules::reject) {
        return Err(value.error(what));
    }
    add(value, what);
    return {};
}

void GenesisNotices::add(const JsonInput& value, std::string_view what) {
    if (out_ != nullptr && said_.insert(fmt::format("{}: {}", value.key(), what)).second) {
        out_->push_back(value.error(what).message);
    }
}

}  // namespace otento::config
