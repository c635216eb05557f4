#include <wallet/payments/payments.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

constexpr std::array<std::string_view, 8> KINDS{"transfer", "bonus",  "mint",  "burn",
                                                "grant",    "period", "pause", "resume"};
constexpr std::array<std::string_view, 3> STATES{"sending", "done", "failed"};
constexpr size_t NOTE_CHARACTERS_MAX = 280;
constexpr size_t ONCE_BYTES_MAX = 100;
constexpr uint64_t GAS = 300'000;
constexpr uint64_t GAS_FOR_EACH = 60'000;

constexpr std::string_view SELECT_PAYMENT =
    "SELECT id, person, kind, receiver, amount, category, note, state, failure, tx, block, "
    "created_ms FROM payments WHERE ";

template <typename T, size_t N>
T one_of(const std::array<std::string_view, N>& names, const std::string& text) {
    return static_cast<T>(std::ranges::find(names, text) - names.begin());
}

Payment payment_of(const sql::Row& row) {
    return {.id = row.text(0),
            .person = row.text(1),
            .kind = one_of<Kind>(KINDS, row.text(2)),
            .receiver = row.text(3),
            .amount = uint256::parse(row.text(4)).value_or(uint256{}),
            .category = row.text(5),
            .note = row.text(6),
            .state = one_of<Payment::State>(STATES, row.text(7)),
            .failure = row.text(8),
            .transaction = fixed_from_hex<32>(row.text(9)).value_or(Hash{}),
            .block = static_cast<uint64_t>(row.number(10)),
            .created_ms = static_cast<uint64_t>(row.number(11))};
}

bool is_official(Kind kind) {
    return kind != Kind::transfer && kind != Kind::bonus;
}

size_t characters_in(std::string_view text) {
    return static_cast<size_t>(std::ranges::count_if(
        text, [](char c) { return (static_cast<uint8_t>(c) & 0xc0) != 0x80; }));
}

/// What can be said against a wish without looking anywhere.
Outcome<void> check(const Person& who, const Wish& wish) {
    using enum Refusal::Kind;
    if (is_official(wish.kind) && who.role != Role::admin) {
        return Err(Refusal(forbidden, "only an administrator may do this"));
    }
    if (wish.once.empty() || wish.once.size() > ONCE_BYTES_MAX) {
        return Err(Refusal(wrong,
                           "a request that moves coins needs an Idempotency-Key of up to "
                           "100 characters"));
    }
    if (characters_in(wish.note) > NOTE_CHARACTERS_MAX) {
        return Err(Refusal(
            wrong, fmt::format("a message has {} characters at most", NOTE_CHARACTERS_MAX)));
    }
    if (wish.category.size() > 32) {
        return Err(Refusal(wrong, "a category has 32 bytes at most"));
    }
    if (wish.people.size() > size_t{GRANTED_AT_ONCE_MAX}) {
        return Err(Refusal(wrong, fmt::format("{} people at once at most", GRANTED_AT_ONCE_MAX)));
    }
    const bool moves = wish.kind == Kind::transfer || wish.kind == Kind::bonus ||
                       wish.kind == Kind::mint || wish.kind == Kind::burn;
    if (moves && wish.people.size() != 1) {
        return Err(Refusal(wrong, "say to whom"));
    }
    if (moves && wish.amount.is_zero()) {
        return Err(Refusal(wrong, "the amount must be more than nothing"));
    }
    if (wish.kind == Kind::bonus && wish.note.empty()) {
        return Err(Refusal(wrong, "a bonus needs a sentence that says what for"));
    }
    return {};
}

Outcome<std::vector<Address>> addresses_of(sql::Database& database, const Person& who,
                                           const Wish& wish) {
    std::vector<Address> out;
    for (const std::string& id : wish.people) {
        TRY(const auto person, find_person(database, id));
        if (!person || person->id == OFFICE || (!person->active && wish.kind != Kind::burn)) {
            return Err(Refusal(Refusal::Kind::absent, "that person has no account"));
        }
        if (person->id == who.id && !is_official(wish.kind)) {
            return Err(Refusal(Refusal::Kind::wrong, "choose somebody else: this is you"));
        }
        out.push_back(person->address);
    }
    return out;
}

Bytes call_of(const Wish& wish, const std::vector<Address>& people, const std::string& id) {
    const Hash ref = coin::short_text(id);
    switch (wish.kind) {
        case Kind::transfer:
            return coin::transfer(people[0], wish.amount, ref);
        case Kind::bonus:
            return coin::give_bonus(people[0], wish.amount, coin::short_text(wish.category),
                                    crypto::keccak256(bytes_of(wish.note)));
        case Kind::mint:
            return coin::mint(people[0], wish.amount, ref);
        case Kind::burn:
            return coin::burn(people[0], wish.amount, ref);
        case Kind::grant:
            return coin::grant_allowances(people, std::vector<uint256>(people.size(), wish.amount));
        case Kind::period:
            return coin::begin_period();
        case Kind::pause:
        case Kind::resume:
            return coin::pause(wish.kind == Kind::pause);
    }
    return {};
}

/// What has been promised to others and is not in a block yet.
Outcome<uint256> promised(sql::Database& database, const Person& who) {
    TRY(const auto rows, database.run("SELECT amount FROM payments WHERE state = 'sending' AND "
                                      "person = $1 AND kind = 'transfer'",
                                      {who.id}));
    uint256 out;
    for (const sql::Row& row : rows) {
        out = out + uint256::parse(row.text(0)).value_or(uint256{});
    }
    return out;
}

struct Signed {
    Bytes raw{};
    int64_t nonce = 0;
};

/// With the next nonce of whoever signs, which nobody else gets.
Outcome<Signed> sign_call(sql::Database& database, custody::Signer& signer,
                          const std::string& owner, Bytes data, uint64_t gas) {
    TRY(const auto rows, database.run("UPDATE people SET nonce = nonce + 1 WHERE id = $1 RETURNING "
                                      "nonce - 1, sealed_key",
                                      {owner}));
    if (rows.empty()) {
        return Err(Refusal(Refusal::Kind::trouble, "there is no key for this"));
    }
    const int64_t nonce = rows[0].number(0);
    auto raw = signer.sign({.owner = owner,
                            .kept = rows[0].text(1),
                            .nonce = static_cast<uint64_t>(nonce),
                            .gas = gas,
                            .data = std::move(data)});
    if (!raw) {
        return Err(
            Refusal(raw.error().forbidden ? Refusal::Kind::forbidden : Refusal::Kind::trouble,
                    raw.error().text));
    }
    return Signed{.raw = *std::move(raw), .nonce = nonce};
}

/// Tells one wish from another that came with the same key.
std::string fingerprint(const Wish& wish) {
    std::string text = fmt::format("{}\n{}\n{}\n{}\n", to_string(wish.kind),
                                   wish.amount.to_decimal(), wish.category, wish.note);
    for (const std::string& id : wish.people) {
        text += id + "\n";
    }
    return to_hex(crypto::keccak256(bytes_of(text)));
}

/// Until the transaction ends.
Outcome<void> lock_person(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run("UPDATE people SET nonce = nonce WHERE id = $1", {id}));
    return {};
}

}  // namespace

std::string_view to_string(Kind kind) noexcept {
    return KINDS[static_cast<size_t>(kind)];
}

std::string_view to_string(Payment::State state) noexcept {
    return STATES[static_cast<size_t>(state)];
}

Outcome<Payment> take_wish(sql::Database& database, custody::Signer& signer, const Coin& coin,
                           const Person& who, const Wish& wish, const uint256& balance) {
    TRY_VOID(check(who, wish));
    return sql::transact(database, [&]() -> Outcome<Payment> {
        // One wish of a person after the other, whatever other wallets do with this database.
        TRY_VOID(lock_person(database, who.id));
        if (wish.once_for_all) {
            TRY_VOID(lock_person(database, OFFICE));
        }
        TRY(const auto before, find_wish(database, who, wish));
        if (before) {
            return *before;
        }
        TRY(const auto people, addresses_of(database, who, wish));
        if (wish.kind == Kind::transfer) {
            TRY(const uint256 gone, promised(database, who));
            if (gone + wish.amount > balance) {
                return Err(Refusal(Refusal::Kind::wrong,
                                   fmt::format("you have {} {}",
                                               money::format_amount(
                                                   balance - std::min(gone, balance), coin.places),
                                               coin.symbol)));
            }
        }
        Payment out{.id = new_id(),
                    .person = who.id,
                    .kind = wish.kind,
                    .receiver = wish.people.size() == 1 ? wish.people[0] : "",
                    .amount = wish.amount,
                    .category = wish.category,
                    .note = wish.note,
                    .created_ms = now_ms()};
        const std::string owner = is_official(wish.kind) ? OFFICE : who.id;
        TRY(const Signed made, sign_call(database, signer, owner, call_of(wish, people, out.id),
                                         GAS + GAS_FOR_EACH * people.size()));
        out.transaction = crypto::keccak256(made.raw);
        TRY_VOID(database.run(
            "INSERT INTO payments(id, person, once, wish, kind, receiver, amount, category, note, "
            "signer, nonce, raw, tx, state, failure, block, created_ms) VALUES ($1, $2, $3, $4, "
            "$5, "
            "$6, $7, $8, $9, $10, $11, $12, $13, 'sending', '', 0, $14)",
            {out.id, who.id, wish.once, fingerprint(wish), std::string(to_string(wish.kind)),
             out.receiver, wish.amount.to_decimal(), wish.category, wish.note, owner, made.nonce,
             to_hex0x(made.raw), to_hex0x(out.transaction), static_cast<int64_t>(out.created_ms)}));
        return out;
    });
}

Outcome<std::optional<Payment>> find_wish(sql::Database& database, const Person& who,
                                          const Wish& wish) {
    TRY(auto rows, database.run("SELECT id, wish FROM payments WHERE person = $1 AND once = $2",
                                {who.id, wish.once}));
    if (!rows.empty() && rows[0].text(1) != fingerprint(wish)) {
        return Err(
            Refusal(Refusal::Kind::conflict, "this Idempotency-Key was used for another request"));
    }
    if (rows.empty() && wish.once_for_all) {
        TRY(rows, database.run(
                      "SELECT id FROM payments WHERE signer = 'office' AND once = $1 AND wish = $2",
                      {wish.once, fingerprint(wish)}));
    }
    return rows.empty() ? std::optional<Payment>{} : find_payment(database, rows[0].text(0));
}

Outcome<std::optional<Payment>> find_payment(sql::Database& database, const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_PAYMENT) + "id = $1", {id}));
    return rows.empty() ? std::nullopt : std::optional(payment_of(rows[0]));
}

Outcome<std::vector<OpenPayment>> open_payments(sql::Database& database, int64_t most) {
    TRY(const auto rows, database.run("SELECT id, raw, tx, signer FROM payments WHERE state = "
                                      "'sending' ORDER BY created_ms, nonce LIMIT $1",
                                      {most}));
    std::vector<OpenPayment> out;
    for (const sql::Row& row : rows) {
        out.push_back({.id = row.text(0),
                       .raw = row.text(1),
                       .transaction = fixed_from_hex<32>(row.text(2)).value_or(Hash{}),
                       .signer = row.text(3)});
    }
    return out;
}

Outcome<void> note_trouble(sql::Database& database, const std::string& id,
                           const std::string& trouble) {
    TRY_VOID(database.run(
        "UPDATE payments SET failure = $2 WHERE id = $1 AND state = 'sending' AND failure <> $2",
        {id, trouble}));
    return {};
}

Outcome<void> close_payment(sql::Database& database, const std::string& id, uint64_t block,
                            const std::string& failure) {
    TRY_VOID(database.run(
        "UPDATE payments SET state = $2, failure = $3, block = $4 WHERE id = $1 AND state = "
        "'sending'",
        {id, std::string(failure.empty() ? "done" : "failed"), failure,
         static_cast<int64_t>(block)}));
    return {};
}

}  // namespace otento::payments
