#include <wallet/sql/row.hpp>

#include <common/base/assert.hpp>
#include <common/base/hex.hpp>

#include <algorithm>

namespace otento::sql {

const Value& Row::at(std::string_view name) const {
    if (name.empty()) {
        return values_.at(0);
    }
    const auto found = std::ranges::find(*names_, name);
    ASSERT(found != names_->end() && std::find(found + 1, names_->end(), name) == names_->end());
    return values_[static_cast<size_t>(found - names_->begin())];
}

std::string Row::text(std::string_view name) const {
    const Value& value = at(name);
    const auto* text = std::get_if<std::string>(&value);
    return text == nullptr ? std::to_string(std::get<int64_t>(value)) : *text;
}

int64_t Row::number(std::string_view name) const {
    const auto* number = std::get_if<int64_t>(&at(name));
    return number == nullptr ? 0 : *number;
}

uint256 Row::amount(std::string_view name) const {
    return uint256::parse(text(name)).value_or(uint256{});
}

Address Row::address(std::string_view name) const {
    return fixed_from_hex<20>(text(name)).value_or(Address{});
}

Hash Row::hash(std::string_view name) const {
    return fixed_from_hex<32>(text(name)).value_or(Hash{});
}

}  // namespace otento::sql
