#include <wallet/shop/services.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/payments/idempotency_key.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::shop {
namespace {

constexpr size_t ID_BYTES = 16;

}  // namespace

std::string derive_id(const store::Coin& coin, std::initializer_list<std::string_view> parts) {
    std::string text = "shop\n" + coin.reference_secret;
    for (const std::string_view part : parts) {
        text += fmt::format("\n{}\n{}", part.size(), part);
    }
    const Hash hash = crypto::keccak256(bytes_of(text));
    return to_hex(BytesView(hash).first(ID_BYTES));
}

Outcome<void> check_idempotency_key(std::string_view key) {
    TRY_VOID(payments::check_idempotency_key_size(key));
    if (!payments::is_storable_text(key)) {
        return Err(payments::idempotency_key_error());
    }
    return {};
}

Outcome<void> check_length(std::string_view name, std::string_view text, size_t max) {
    if (users::character_count(text) > max) {
        return fail(INVALID_REQUEST, msg::field_too_long({.max = max, .name = name}));
    }
    return {};
}

Outcome<void> check_amount(const uint256& amount) {
    if (amount.is_zero()) {
        return fail(INVALID_AMOUNT, msg::amount_zero());
    }
    return approvals::check_summable(amount);
}

std::optional<Payment::State> payment_state_from(std::string_view name) noexcept {
    using enum Payment::State;
    for (const Payment::State state : {sending, done, failed}) {
        if (name == to_string(state)) {
            return state;
        }
    }
    return std::nullopt;
}

Outcome<User> stored_user(sql::Database& database, const std::string& id) {
    TRY(auto user, users::find_user(database, id));
    if (!user) {
        return fail(INTERNAL_ERROR, msg::account_missing());
    }
    return *std::move(user);
}

}  // namespace otento::shop
