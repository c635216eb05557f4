#include <wallet/payments/schema.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/random.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::payments {
namespace {

constexpr std::string_view VERSION = "1";

// Amounts are decimal numbers of the smallest unit, addresses and hashes hexadecimal with 0x.
constexpr std::string_view TABLES[] = {
    "CREATE TABLE IF NOT EXISTS marks(name TEXT PRIMARY KEY, value TEXT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS people(id TEXT PRIMARY KEY, issuer TEXT NOT NULL, subject TEXT NOT "
    "NULL, name TEXT NOT NULL, email TEXT NOT NULL, role TEXT NOT NULL, active BIGINT NOT NULL, "
    "address TEXT NOT NULL UNIQUE, sealed_key TEXT NOT NULL, nonce BIGINT NOT NULL, created_ms "
    "BIGINT NOT NULL, UNIQUE(issuer, subject))",
    "CREATE TABLE IF NOT EXISTS proven_emails(email TEXT PRIMARY KEY, person TEXT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS sessions(hash TEXT PRIMARY KEY, person TEXT NOT NULL, csrf TEXT "
    "NOT "
    "NULL, expires_ms BIGINT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS payments(id TEXT PRIMARY KEY, person TEXT NOT NULL, once TEXT NOT "
    "NULL, wish TEXT NOT NULL, kind TEXT NOT NULL, receiver TEXT NOT NULL, amount TEXT NOT NULL, "
    "category TEXT NOT NULL, note TEXT NOT NULL, signer TEXT NOT NULL, nonce BIGINT NOT NULL, raw "
    "TEXT NOT NULL, tx TEXT NOT NULL UNIQUE, state TEXT NOT NULL, failure TEXT NOT NULL, block "
    "BIGINT NOT NULL, created_ms BIGINT NOT NULL, UNIQUE(person, once))",
    "CREATE INDEX IF NOT EXISTS payments_open ON payments(state, created_ms)",
    "CREATE INDEX IF NOT EXISTS payments_official ON payments(once) WHERE signer = 'office'",
    "CREATE TABLE IF NOT EXISTS entries(block BIGINT NOT NULL, position BIGINT NOT NULL, tx TEXT "
    "NOT "
    "NULL, kind TEXT NOT NULL, sender TEXT NOT NULL, receiver TEXT NOT NULL, amount TEXT NOT NULL, "
    "category TEXT NOT NULL, at_ms BIGINT NOT NULL, PRIMARY KEY(block, position))",
    "CREATE INDEX IF NOT EXISTS entries_sender ON entries(sender, block)",
    "CREATE INDEX IF NOT EXISTS entries_receiver ON entries(receiver, block)",
    "CREATE INDEX IF NOT EXISTS entries_kind ON entries(kind, block)",
    "CREATE TABLE IF NOT EXISTS tokens(hash TEXT PRIMARY KEY, person TEXT NOT NULL, name TEXT NOT "
    "NULL, scopes TEXT NOT NULL, created_ms BIGINT NOT NULL, UNIQUE(person, name))",
    "CREATE TABLE IF NOT EXISTS incidents(hour BIGINT NOT NULL, what TEXT NOT NULL, person TEXT "
    "NOT "
    "NULL, count BIGINT NOT NULL, last_ms BIGINT NOT NULL, PRIMARY KEY(hour, what, person))",
    "CREATE TABLE IF NOT EXISTS chats(account TEXT PRIMARY KEY, person TEXT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS proposals(id TEXT PRIMARY KEY, person TEXT NOT NULL, kind TEXT NOT "
    "NULL, receiver TEXT NOT NULL, amount TEXT NOT NULL, at_ms BIGINT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS deeds(id TEXT PRIMARY KEY, person TEXT NOT NULL, deed TEXT "
    "NOT NULL, at_ms BIGINT NOT NULL)",
};

uint64_t to_number(const std::string& text) {
    uint64_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
}

sql::DbResult<void> make_tables(sql::Database& database) {
    return sql::transact(database, [&]() -> sql::DbResult<void> {
        for (const std::string_view table : TABLES) {
            TRY_VOID(database.run(table));
        }
        return {};
    });
}

}  // namespace

Outcome<void> prepare_tables(sql::Database& database) {
    auto made = make_tables(database);
    if (!made && made.error().already_exists) {
        made = make_tables(database);  // Another wallet made them at the same time.
    }
    TRY_VOID(std::move(made));
    TRY(const std::string version, read_metadata(database, "version"));
    if (!version.empty() && version != VERSION) {
        return Err(Error(Error::Kind::trouble, "the database is that of a later release"));
    }
    return version.empty() ? write_metadata(database, "version", std::string(VERSION))
                           : Outcome<void>{};
}

Outcome<std::string> read_metadata(sql::Database& database, const std::string& name) {
    TRY(const auto rows, database.run("SELECT value FROM marks WHERE name = $1", {name}));
    return rows.empty() ? std::string() : rows[0].text(0);
}

Outcome<void> write_metadata(sql::Database& database, const std::string& name,
                             const std::string& value) {
    TRY_VOID(
        database.run("INSERT INTO marks(name, value) VALUES ($1, $2) ON CONFLICT (name) DO "
                     "UPDATE SET value = excluded.value",
                     {name, value}));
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
    TRY(const std::string contract, read_metadata(database, "contract"));
    const auto address = fixed_from_hex<20>(contract);
    if (!address) {
        return Err(
            Error(Error::Kind::absent, "there is no coin yet: 'otento-wallet init' makes one"));
    }
    out.contract = *address;
    TRY(out.name, read_metadata(database, "name"));
    TRY(out.symbol, read_metadata(database, "symbol"));
    TRY(const std::string decimals, read_metadata(database, "places"));
    TRY(const std::string chain_id, read_metadata(database, "chain"));
    TRY(const std::string first_block, read_metadata(database, "first"));
    out.decimals = static_cast<unsigned>(to_number(decimals));
    out.chain_id = to_number(chain_id);
    out.first_block = to_number(first_block);
    return out;
}

Outcome<void> write_coin(sql::Database& database, const Coin& coin) {
    TRY_VOID(write_metadata(database, "name", coin.name));
    TRY_VOID(write_metadata(database, "symbol", coin.symbol));
    TRY_VOID(write_metadata(database, "places", std::to_string(coin.decimals)));
    TRY_VOID(write_metadata(database, "chain", std::to_string(coin.chain_id)));
    TRY_VOID(write_metadata(database, "first", std::to_string(coin.first_block)));
    return write_metadata(database, "contract", to_hex0x(coin.contract));
}

uint64_t now_ms() {
    return SystemClock().unix_ns() / NS_PER_MS;
}

std::string new_id() {
    std::array<uint8_t, 16> random{};
    secure_random(random);
    return to_hex(random);
}

}  // namespace otento::payments
