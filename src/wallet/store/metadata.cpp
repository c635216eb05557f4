#include <wallet/store/metadata.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/random.hpp>

#include <array>
#include <charconv>

namespace otento::store {
namespace {

// The metadata keys that describe the coin.
constexpr const char* COIN_CONTRACT_KEY = "contract";
constexpr const char* COIN_NAME_KEY = "name";
constexpr const char* COIN_SYMBOL_KEY = "symbol";
constexpr const char* COIN_DECIMALS_KEY = "places";
constexpr const char* COIN_CHAIN_ID_KEY = "chain";
constexpr const char* COIN_FIRST_BLOCK_KEY = "first";

uint64_t to_number(const std::string& text) {
    uint64_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
}

}  // namespace

Outcome<std::string> read_metadata(sql::Database& database, const std::string& name) {
    TRY(const auto rows, database.run("SELECT value FROM marks WHERE name = $1", {name}));
    return rows.empty() ? std::string() : rows[0].text();
}

Outcome<void> write_metadata(sql::Database& database, const std::string& name,
                             const std::string& value) {
    constexpr std::string_view UPSERT = R"(
        INSERT INTO marks(name, value) VALUES ($1, $2)
        ON CONFLICT (name) DO UPDATE SET value = excluded.value)";
    TRY_VOID(database.run(UPSERT, {name, value}));
    return {};
}

Outcome<std::string> init_metadata(sql::Database& database, const std::string& name,
                                   const std::string& value) {
    TRY_VOID(
        database.run("INSERT INTO marks(name, value) VALUES ($1, $2) ON CONFLICT (name) DO NOTHING",
                     {name, value}));
    return read_metadata(database, name);
}

Outcome<Coin> read_coin(sql::Database& database) {
    Coin out;
    TRY(const std::string contract, read_metadata(database, COIN_CONTRACT_KEY));
    const auto address = fixed_from_hex<20>(contract);
    if (!address) {
        return fail(WALLET_NOT_INITIALIZED, msg::coin_missing());
    }
    out.contract = *address;
    TRY(out.name, read_metadata(database, COIN_NAME_KEY));
    TRY(out.symbol, read_metadata(database, COIN_SYMBOL_KEY));
    TRY(const std::string decimals, read_metadata(database, COIN_DECIMALS_KEY));
    TRY(const std::string chain_id, read_metadata(database, COIN_CHAIN_ID_KEY));
    TRY(const std::string first_block, read_metadata(database, COIN_FIRST_BLOCK_KEY));
    TRY(out.reference_secret, read_metadata(database, SHARED_SECRET_KEY));
    out.decimals = static_cast<unsigned>(to_number(decimals));
    out.chain_id = to_number(chain_id);
    out.first_block = to_number(first_block);
    return out;
}

Outcome<void> write_coin(sql::Database& database, const Coin& coin) {
    TRY_VOID(write_metadata(database, COIN_NAME_KEY, coin.name));
    TRY_VOID(write_metadata(database, COIN_SYMBOL_KEY, coin.symbol));
    TRY_VOID(write_metadata(database, COIN_DECIMALS_KEY, std::to_string(coin.decimals)));
    TRY_VOID(write_metadata(database, COIN_CHAIN_ID_KEY, std::to_string(coin.chain_id)));
    TRY_VOID(write_metadata(database, COIN_FIRST_BLOCK_KEY, std::to_string(coin.first_block)));
    return write_metadata(database, COIN_CONTRACT_KEY, to_hex0x(coin.contract));
}

uint64_t now_ms() {
    return SystemClock().unix_ns() / NS_PER_MS;
}

std::string new_id() {
    std::array<uint8_t, 16> random{};
    secure_random(random);
    return to_hex(random);
}

}  // namespace otento::store
