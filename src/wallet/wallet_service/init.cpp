#include <wallet/wallet_service/init.hpp>

#include <common/base/hex.hpp>
#include <common/jwt/sign.hpp>
#include <common/text/text_file.hpp>
#include <wallet/accounts/logins.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/custody/master_key.hpp>
#include <wallet/payments/worker.hpp>
#include <wallet/payroll/payroll_key.hpp>
#include <wallet/store/schema.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::wallet_service {
namespace {

constexpr uint64_t DEPLOYMENT_GAS = 5'000'000;
constexpr int DEPLOYMENT_TIMEOUT_S = 60;
constexpr uint32_t RECEIPT_POLL_MS = 50;
constexpr int POLLS_PER_SECOND = 1'000 / RECEIPT_POLL_MS;

/// The fictional users of demo mode. Each name is also stored as that user's subject.
constexpr std::pair<const char*, users::Role> DEMO_USERS[] = {
    {"Aoi (office)", users::Role::admin}, {"Botan (audit)", users::Role::auditor},
    {"Chidori", users::Role::user},       {"Daichi", users::Role::user},
    {"Emi", users::Role::user},           {"Fuyu", users::Role::user},
    {"Genki", users::Role::user},         {"Hikari", users::Role::user},
    {"Izumi", users::Role::user},         {"Juri", users::Role::user},
    {"Kaze", users::Role::user},          {"Lila", users::Role::user},
};

/// Deploys the coin contract from the treasury account and records it in the database.
class CoinDeployer {
  public:
    CoinDeployer(const InitOptions& options, const Environment& environment,
                 sql::Database& database, const Hash& master)
        : options_(options),
          environment_(environment),
          database_(database),
          master_(master),
          signer_(master, {.treasury_key = options.treasury_key}, clock_),
          node_(options.nodes) {}

    Status run() {
        // Of several instances that initialize one database, only the first master key may be used.
        const std::string own = to_hex(jwt::hmac_sha256(master_, bytes_of("master key check")));
        TRY(const std::string first,
            with_message(store::init_metadata(database_, store::FIRST_MASTER_KEY_KEY, own)));
        if (first != own) {
            return Err(users::master_key_mismatch().text.english());
        }
        TRY_VOID(with_message(accounts::register_user(
            database_, signer_,
            {.issuer = users::TREASURY_ID, .subject = users::TREASURY_ID, .name = "Office"})));
        store::Coin coin{
            .name = options_.name, .symbol = options_.symbol, .decimals = options_.decimals};
        TRY(coin.chain_id, with_message(with_code(CHAIN_UNAVAILABLE, node_.chain_id())));
        TRY(const std::string raw, signed_deployment(coin));
        const Hash hash =
            types::transaction_hash(*types::decode_transaction(from_hex(raw).value_or(Bytes{})));
        TRY(const coin::Receipt receipt, await_receipt(raw, hash));
        if (!receipt.succeeded) {
            return Err(
                std::string("the transaction that deploys the coin contract failed; check that the "
                            "chain allows the treasury account to deploy contracts"));
        }
        coin.contract = receipt.contract;
        coin.first_block = receipt.block;
        custody::LocalSigner signer(master_,
                                    {.contract = coin.contract,
                                     .chain_id = coin.chain_id,
                                     .treasury_key = options_.treasury_key,
                                     .decimals = coin.decimals},
                                    clock_);
        TRY_VOID(with_message(payroll::create_payroll_account(database_, signer)));
        TRY_VOID(with_message(store::write_coin(database_, coin)));
        environment_.print(fmt::format("deployed {} ({}): contract {}, chain ID {}, block {}",
                                       coin.name, coin.symbol, to_hex0x(coin.contract),
                                       coin.chain_id, coin.first_block));
        TRY(coin, with_message(store::read_coin(database_)));
        return options_.demo ? create_demo_users(signer, coin) : Status{};
    }

  private:
    /// Returns the signed deployment transaction. It is signed once and stored, so that a restart
    /// or another instance sends the same bytes.
    Result<std::string, std::string> signed_deployment(const store::Coin& coin) {
        TRY(std::string raw, with_message(store::read_metadata(database_, store::DEPLOYMENT_KEY)));
        if (!raw.empty()) {
            return raw;
        }
        return with_message(sql::transact(database_, [&]() -> Outcome<std::string> {
            // A second instance waits for this row lock and then finds the first one's transaction.
            TRY(const std::string stored_key, users::reserve_deployment_nonce(database_));
            TRY(std::string signed_already, store::read_metadata(database_, store::DEPLOYMENT_KEY));
            if (!signed_already.empty()) {
                return signed_already;
            }
            types::Transaction transaction;
            transaction.chain_id = coin.chain_id;
            transaction.gas_limit = DEPLOYMENT_GAS;
            transaction.data = coin::creation_code(coin.name, coin.symbol, coin.decimals);
            const auto encoded =
                signer_.sign_unchecked(users::TREASURY_ID, stored_key, std::move(transaction));
            if (!encoded) {
                return fail(SIGNER_UNAVAILABLE, encoded.error());
            }
            std::string signed_bytes = to_hex0x(*encoded);
            TRY_VOID(store::write_metadata(database_, store::DEPLOYMENT_KEY, signed_bytes));
            return signed_bytes;
        }));
    }

    /// Sends the deployment transaction once a second until it has a receipt or the timeout passes.
    Result<coin::Receipt, std::string> await_receipt(const std::string& raw, const Hash& hash) {
        std::string reason = "the deployment transaction is not in a block yet";
        for (int attempt = 0; attempt < DEPLOYMENT_TIMEOUT_S * POLLS_PER_SECOND; ++attempt) {
            if (attempt % POLLS_PER_SECOND == 0) {
                TRY(const auto rejections,
                    with_message(with_code(CHAIN_UNAVAILABLE, node_.send({&raw, 1}))));
                reason = rejections[0].empty() ? reason : rejections[0];
            }
            TRY(const auto receipts,
                with_message(with_code(CHAIN_UNAVAILABLE, node_.receipts({&hash, 1}))));
            if (receipts[0]) {
                return *receipts[0];
            }
            if (!environment_.sleep_ms(RECEIPT_POLL_MS)) {
                break;
            }
        }
        return Err(fmt::format(
            "the coin deployment is not confirmed: {}; run the same command again to resume",
            reason));
    }

    /// Creates the demo users, gives each 1000 coins and an allowance, and waits for the payments.
    Status create_demo_users(custody::Signer& signer, const store::Coin& coin) {
        std::vector<std::string> ids;
        users::User admin;
        for (const auto& [name, role] : DEMO_USERS) {
            TRY(const users::User user,
                with_message(accounts::register_user(
                    database_, signer,
                    {.issuer = "demo", .subject = name, .name = name, .role = role})));
            ids.push_back(user.id);
            admin = role == users::Role::admin ? user : admin;
        }
        uint256 amount(1'000);
        for (unsigned i = 0; i < coin.decimals; ++i) {
            amount = amount * uint256(10);
        }
        for (const std::string& id : ids) {
            TRY_VOID(
                with_message(payments::create_payment(database_, signer, coin, admin,
                                                      {.kind = payments::Kind::mint,
                                                       .users = {id},
                                                       .amount = amount,
                                                       .idempotency_key = "first coins of " + id},
                                                      uint256{})));
        }
        TRY_VOID(with_message(payments::create_payment(database_, signer, coin, admin,
                                                       {.kind = payments::Kind::grant,
                                                        .users = ids,
                                                        .amount = amount,
                                                        .idempotency_key = "first allowances"},
                                                       uint256{})));
        payments::PaymentWorker worker({database_, node_, signer, coin});
        for (bool has_pending = true; has_pending && environment_.sleep_ms(10);) {
            TRY(has_pending, with_message(worker.step()));
        }
        environment_.print(
            fmt::format("created {} demo users with 1000 {} each", ids.size(), coin.symbol));
        return {};
    }

    const InitOptions& options_;
    const Environment& environment_;
    sql::Database& database_;
    const Hash master_;
    const SystemClock clock_;
    custody::LocalSigner signer_;
    coin::NodeClient node_;
};

/// Creates the master key file if it is missing. A master key that a device key encrypts is also
/// stored in the database, so that instances on other machines or new disks can recover it.
Status prepare_master_key(const InitOptions& options, sql::Database& database) {
    const std::string path = options.storage.master_key_path();
    if (text::file_exists(path)) {
        return {};
    }
    TRY(std::string line, with_message(store::read_metadata(database, store::WRAPPED_MASTER_KEY)));
    if (line.empty()) {
        if (with_message(store::read_metadata(database, store::DEPLOYMENT_KEY)).value_or("") !=
            "") {
            return Err(
                fmt::format("the master key file {} is missing, and the account keys cannot be "
                            "decrypted without it; restore it from a backup",
                            path));
        }
        TRY(line, custody::make_master_key(options.wrapping_key));
        if (!options.wrapping_key.empty()) {
            TRY(line,
                with_message(store::init_metadata(database, store::WRAPPED_MASTER_KEY, line)));
        }
    }
    const auto written = text::write_text_file(path, line + "\n", true);
    return written ? Status{} : Err(std::string(written.error().message));
}

}  // namespace

Status init_wallet(const InitOptions& options, const Environment& environment) {
    std::error_code error;
    std::filesystem::create_directories(options.storage.directory, error);
    if (error) {
        return Err(fmt::format("cannot create the directory {}: {}", options.storage.directory,
                               error.message()));
    }

    TRY(const auto database, sql::open_database(options.storage.database_location()));
    TRY_VOID(with_message(users::prepare_tables(*database)));
    const auto coin = store::read_coin(*database);
    if (coin && !options.allow_existing) {
        return Err(
            fmt::format("the wallet in {} is already initialized: its coin {} is deployed at "
                        "contract address {}; run 'otento-wallet serve' to start the wallet",
                        options.storage.directory, coin->name, to_hex0x(coin->contract)));
    }
    TRY_VOID(prepare_master_key(options, *database));
    if (coin) {
        return {};
    }
    TRY(const Hash master, custody::read_master_key(options.storage.master_key_path()));
    return CoinDeployer(options, environment, *database, master).run();
}

}  // namespace otento::wallet_service
