#include <wallet/coin/coin.hpp>

#include <common/base/hex.hpp>
#include <wallet/coin/artifact.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::coin {
namespace {

constexpr std::string_view TRANSFER_EVENT = "Transfer(address,address,uint256)";
constexpr std::string_view BONUS_EVENT = "Bonus(address,address,bytes32,uint256,bytes32)";
constexpr std::string_view ALLOWANCE_EVENT = "AllowanceGranted(uint64,address,uint256)";

uint256 word(const Address& address) {
    return uint256::from(address);
}
uint256 word(const Hash& hash) {
    return uint256::from(hash);
}

bool is_error(BytesView revert_data, std::string_view signature) {
    return revert_data.size() >= 4 &&
           std::ranges::equal(revert_data.first(4), selector_of(signature));
}

std::string format_units(const uint256& value, unsigned decimals) {
    std::string out = value.to_decimal();
    if (decimals != 0) {
        out.insert(0, out.size() <= decimals ? decimals + 1 - out.size() : 0, '0');
        out.insert(out.size() - decimals, ".");
    }
    return out;
}

}  // namespace

Bytes creation_code(std::string_view name, std::string_view symbol, unsigned decimals) {
    Bytes out = from_hex(bytecode_hex()).value_or(Bytes{});
    append(out, encode_arguments({name, symbol, uint256(decimals)}));
    return out;
}

Bytes transfer(const Address& to, const uint256& value, const Hash& ref) {
    return encode_call("transferWithRef(address,uint256,bytes32)", {word(to), value, word(ref)});
}

Bytes give_bonus(const Address& to, const uint256& value, const Hash& category,
                 const Hash& message_hash) {
    return encode_call("giveBonus(address,uint256,bytes32,bytes32)",
                       {word(to), value, word(category), word(message_hash)});
}

Bytes mint(const Address& to, const uint256& value, const Hash& ref) {
    return encode_call("mint(address,uint256,bytes32)", {word(to), value, word(ref)});
}

Bytes set_mint_allowance(const Address& minter, const uint256& value) {
    return encode_call("setMintAllowance(address,uint256)", {word(minter), value});
}

Bytes burn(const Address& from, const uint256& value, const Hash& ref) {
    return encode_call("burn(address,uint256,bytes32)", {word(from), value, word(ref)});
}

Bytes grant_allowances(const std::vector<Address>& givers, const std::vector<uint256>& values) {
    Words addresses;
    std::ranges::transform(givers, std::back_inserter(addresses),
                           [](const Address& address) { return word(address); });
    return encode_call("grantAllowances(address[],uint256[])", {addresses, values});
}

Bytes begin_period() {
    return encode_call("beginPeriod()", {});
}

Bytes pause(bool on) {
    return encode_call(on ? "pause()" : "unpause()", {});
}

Bytes balance_of(const Address& account) {
    return encode_call("balanceOf(address)", {word(account)});
}

Bytes bonus_allowance(const Address& account) {
    return encode_call("bonusAllowance(address)", {word(account)});
}

Bytes mint_allowance(const Address& account) {
    return encode_call("mintAllowance(address)", {word(account)});
}

Bytes total_supply() {
    return encode_call("totalSupply()", {});
}

Bytes paused() {
    return encode_call("paused()", {});
}

Hash short_text(std::string_view text) {
    Hash out;
    std::copy_n(text.begin(), std::min(text.size(), out.size()), out.bytes.begin());
    return out;
}

std::string to_text(const Hash& word) {
    return std::string(word.begin(), std::find(word.begin(), word.end(), 0));
}

std::optional<Event> read_event(const std::vector<Hash>& topics, BytesView data) {
    static const Hash TRANSFER = topic_of(TRANSFER_EVENT);
    static const Hash BONUS = topic_of(BONUS_EVENT);
    const auto value = word_at(data, 0);
    if (topics.size() < 3 || !value || (topics[0] != TRANSFER && topics[0] != BONUS)) {
        return std::nullopt;
    }
    Event out{.from = uint256::from(topics[1]).to_address(),
              .to = uint256::from(topics[2]).to_address(),
              .value = *value};
    if (topics[0] == BONUS) {
        const auto message = word_at(data, 1);
        if (topics.size() != 4 || !message) {
            return std::nullopt;
        }
        out.kind = Event::Kind::bonus;
        out.category = topics[3];
        out.message_hash = message->to_be();
    }
    return out;
}

std::vector<Hash> event_topics(bool movements_only) {
    std::vector<Hash> out{topic_of(TRANSFER_EVENT), topic_of(BONUS_EVENT)};
    if (!movements_only) {
        out.insert(out.end(), {topic_of(ALLOWANCE_EVENT), topic_of("PeriodBegun(uint64)"),
                               topic_of("Paused(address)"), topic_of("Unpaused(address)"),
                               topic_of("MintAllowanceSet(address,uint256)")});
    }
    return out;
}

std::optional<Address> read_allowance_event(const std::vector<Hash>& topics) {
    static const Hash GRANTED = topic_of(ALLOWANCE_EVENT);
    return topics.size() == 3 && topics[0] == GRANTED
               ? std::optional(uint256::from(topics[2]).to_address())
               : std::nullopt;
}

bool is_unauthorized(BytesView revert_data) {
    return is_error(revert_data, "AccessControlUnauthorizedAccount(address,bytes32)");
}

Message describe_revert(BytesView data, unsigned decimals) {
    const BytesView arguments = data.subspan(std::min<size_t>(4, data.size()));
    const auto argument = [&](size_t index) {
        return format_units(word_at(arguments, index).value_or(uint256{}), decimals);
    };
    const auto is = [&](std::string_view signature) { return is_error(data, signature); };
    if (is("ERC20InsufficientBalance(address,uint256,uint256)")) {
        return msg::revert_balance({.balance = argument(1), .needed = argument(2)});
    }
    if (is("AllowanceExceeded(address,uint256,uint256)")) {
        return msg::revert_allowance({.left = argument(1), .needed = argument(2)});
    }
    if (is("ReferenceUsed(bytes32)")) {
        return msg::revert_duplicate();
    }
    if (is("BonusToOneself(address)")) {
        return msg::self_bonus();
    }
    if (is("EnforcedPause()")) {
        return msg::revert_paused();
    }
    if (is("ExpectedPause()")) {
        return msg::revert_not_paused();
    }
    if (is_unauthorized(data)) {
        return msg::revert_role();
    }
    return data.empty() ? msg::revert_without_reason()
                        : msg::revert_unknown({.data = to_hex0x(data)});
}

}  // namespace otento::coin
