// otento-wallet init: makes the coin on a running ledger.
#include <apps/shared/stop_signal.hpp>
#include <apps/wallet/wallet_commands.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/text/text_file.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/custody/master_key.hpp>
#include <wallet/payments/worker.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::apps {
namespace {

using payments::Error;
using payments::Outcome;
using Done = Result<void, std::string>;

constexpr uint64_t DEPLOYMENT_GAS = 5'000'000;
constexpr int DEPLOYED_WITHIN_S = 60;
// What the database keeps of it: signed bytes, so that those sent again are the same.
constexpr const char* DEPLOYMENT = "deployment";
constexpr const char* MASTER_KEY = "master key";

// Invented: they exist in demonstrations only.
constexpr std::pair<const char*, payments::Role> DEMO_PEOPLE[] = {
    {"Aoi (office)", payments::Role::admin}, {"Botan (audit)", payments::Role::auditor},
    {"Chidori", payments::Role::user},       {"Daichi", payments::Role::user},
    {"Emi", payments::Role::user},           {"Fuyu", payments::Role::user},
    {"Genki", payments::Role::user},         {"Hikari", payments::Role::user},
    {"Izumi", payments::Role::user},         {"Juri", payments::Role::user},
    {"Kaze", payments::Role::user},          {"Lila", payments::Role::user},
};

template <typename T>
Result<T, std::string> plain(Outcome<T> outcome) {
    if (!outcome) {
        return Err(std::move(outcome.error().text));
    }
    if constexpr (std::is_void_v<T>) {
        return {};
    } else {
        return *std::move(outcome);
    }
}

class Founder {
  public:
    Founder(const WalletOptions& options, sql::Database& database, const Hash& master)
        : options_(options),
          database_(database),
          master_(master),
          signer_(master, {.treasury_key = options.treasury_key}, clock_),
          node_(options.nodes) {}

    Done run() {
        TRY_VOID(plain(payments::register_user(database_, signer_,
                                               {.issuer = payments::TREASURY_ID,
                                                .subject = payments::TREASURY_ID,
                                                .name = "Office"})));
        payments::Coin coin{
            .name = options_.name, .symbol = options_.symbol, .decimals = options_.decimals};
        TRY(coin.chain_id, node_.chain_id());
        TRY(const std::string raw, deployment(coin));
        const Hash hash =
            types::transaction_hash(*types::decode_transaction(from_hex(raw).value_or(Bytes{})));
        TRY(const coin::Receipt receipt, await(raw, hash));
        if (!receipt.succeeded) {
            return Err(std::string("the ledger refused the contract"));
        }
        coin.contract = receipt.contract;
        coin.first_block = receipt.block;
        TRY_VOID(plain(payments::write_coin(database_, coin)));
        fmt::print("{} ({}) is at {}, on chain {} from block {}\n", printable(coin.name),
                   printable(coin.symbol), to_hex0x(coin.contract), coin.chain_id,
                   coin.first_block);
        return options_.demo ? invent_people(coin) : Done{};
    }

  private:
    /// Signed once, and the same after any break.
    Result<std::string, std::string> deployment(const payments::Coin& coin) {
        TRY(std::string raw, plain(payments::read_metadata(database_, DEPLOYMENT)));
        if (!raw.empty()) {
            return raw;
        }
        return plain(sql::transact(database_, [&]() -> Outcome<std::string> {
            // Whoever comes second waits here, and finds what the first one has signed.
            TRY(const auto rows,
                database_.run("UPDATE people SET nonce = 1 WHERE id = $1 RETURNING sealed_key",
                              {std::string(payments::TREASURY_ID)}));
            TRY(std::string signed_already, payments::read_metadata(database_, DEPLOYMENT));
            if (!signed_already.empty()) {
                return signed_already;
            }
            types::Transaction transaction;
            transaction.chain_id = coin.chain_id;
            transaction.gas_limit = DEPLOYMENT_GAS;
            transaction.data = coin::creation_code(coin.name, coin.symbol, coin.decimals);
            const auto made = signer_.sign_unchecked(payments::TREASURY_ID, rows[0].text(0),
                                                     std::move(transaction));
            if (!made) {
                return Err(Error(Error::Kind::trouble, made.error()));
            }
            std::string signed_bytes = to_hex0x(*made);
            TRY_VOID(payments::write_metadata(database_, DEPLOYMENT, signed_bytes));
            return signed_bytes;
        }));
    }

    Result<coin::Receipt, std::string> await(const std::string& raw, const Hash& hash) {
        std::string why = "it is in no block yet";
        for (int tries = 0; tries < DEPLOYED_WITHIN_S * 20; ++tries) {
            if (tries % 20 == 0) {
                TRY(const auto refusals, node_.send({&raw, 1}));
                why = refusals[0].empty() ? why : refusals[0];
            }
            TRY(const auto receipts, node_.receipts({&hash, 1}));
            if (receipts[0]) {
                return *receipts[0];
            }
            if (!pause_ms(50)) {
                break;
            }
        }
        return Err(fmt::format("the contract was sent, but {}; the same command goes on", why));
    }

    Done invent_people(const payments::Coin& coin) {
        custody::LocalSigner signer(master_,
                             {.contract = coin.contract,
                              .chain_id = coin.chain_id,
                              .treasury_key = options_.treasury_key,
                              .decimals = coin.decimals},
                             clock_);
        std::vector<std::string> ids;
        payments::User admin;
        for (const auto& [name, role] : DEMO_PEOPLE) {
            TRY(const payments::User user,
                plain(payments::register_user(
                    database_, signer,
                    {.issuer = "demo", .subject = name, .name = name, .role = role})));
            ids.push_back(user.id);
            admin = role == payments::Role::admin ? user : admin;
        }
        uint256 each(1'000);
        for (unsigned i = 0; i < coin.decimals; ++i) {
            each = each * uint256(10);
        }
        for (const std::string& id : ids) {
            TRY_VOID(plain(payments::create_payment(database_, signer, coin, admin,
                                                    {.kind = payments::Kind::mint,
                                                     .users = {id},
                                                     .amount = each,
                                                     .idempotency_key = "first coins of " + id},
                                                    uint256{})));
        }
        TRY_VOID(plain(payments::create_payment(database_, signer, coin, admin,
                                                {.kind = payments::Kind::grant,
                                                 .users = ids,
                                                 .amount = each,
                                                 .idempotency_key = "first allowances"},
                                                uint256{})));
        payments::PaymentWorker worker(database_, node_, coin);
        for (bool has_pending = true; has_pending && pause_ms(10);) {
            TRY(const auto work, plain(worker.step()));
            has_pending = work.has_pending;
        }
        fmt::print("{} invented people have 1000 {} each\n", ids.size(), printable(coin.symbol));
        return {};
    }

    const WalletOptions& options_;
    sql::Database& database_;
    const Hash master_;
    const SystemClock clock_;
    custody::LocalSigner signer_;
    coin::NodeClient node_;
};

/// Made once. Without it no key of the database opens. Sealed by a device it is in the database,
/// too, for wallets on other machines and on new disks.
Done prepare_master_key(const WalletOptions& options, sql::Database& database) {
    const std::string path = master_key_of(options);
    if (text::file_exists(path)) {
        return {};
    }
    TRY(std::string line, plain(payments::read_metadata(database, MASTER_KEY)));
    if (line.empty()) {
        if (plain(payments::read_metadata(database, DEPLOYMENT)).value_or("") != "") {
            return Err(
                fmt::format("{} is missing, and no other one opens this wallet's keys: "
                            "bring it back",
                            path));
        }
        TRY(line, custody::make_master_key(options.master_guard));
        if (!options.master_guard.empty()) {
            TRY(line, plain(payments::init_metadata(database, MASTER_KEY, line)));
        }
    }
    const auto written = text::write_text_file(path, line + "\n", true);
    return written ? Done{} : Err(std::string(written.error().message));
}

Done found(const WalletOptions& options, bool again) {
    std::error_code error;
    std::filesystem::create_directories(options.folder, error);
    if (error) {
        return Err(fmt::format("{} cannot be made: {}", options.folder, error.message()));
    }
    listen_to_stop_signals();
    TRY(const auto database, sql::open_database(database_of(options)));
    TRY_VOID(plain(payments::prepare_tables(*database)));
    const auto coin = payments::read_coin(*database);
    if (coin && !again) {
        return Err(fmt::format("{} has a coin already: {} at {}", options.folder, coin->name,
                               to_hex0x(coin->contract)));
    }
    TRY_VOID(prepare_master_key(options, *database));
    if (coin) {
        return {};
    }
    TRY(const Hash master, custody::read_master_key(master_key_of(options)));
    return Founder(options, *database, master).run();
}

}  // namespace

Done init_wallet(const WalletOptions& options) {
    return found(options, false);
}

Done ensure_wallet(const WalletOptions& options) {
    return found(options, true);
}

}  // namespace otento::apps
