// otento-wallet serve and signer: pages and API, and the process beside them that has the keys.
#include <apps/shared/stop_signal.hpp>
#include <apps/wallet/signer_process.hpp>
#include <apps/wallet/wallet_commands.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/text/text_file.hpp>
#include <wallet/api/server.hpp>
#include <wallet/custody/device_key.hpp>
#include <wallet/custody/signer_socket.hpp>
#include <wallet/money/amount.hpp>

#include <fmt/core.h>

#include <unistd.h>

namespace otento::apps {
namespace {

using Done = Result<void, std::string>;

/// Of a file; empty if none is named.
Result<std::string, std::string> secret_in(const std::string& path) {
    if (path.empty()) {
        return std::string();
    }
    auto line = text::read_first_line(path);
    return line ? Result<std::string, std::string>(*std::move(line))
                : Err(std::string(line.error().message));
}

/// Null: nobody logs in that way.
Result<std::shared_ptr<identity::Provider>, std::string> provider_of(const WalletOptions& options) {
    static const SystemClock CLOCK;
    if (options.issuer.empty()) {
        return std::shared_ptr<identity::Provider>{};
    }
    if (options.client.empty() || options.demo) {
        return Err(std::string(options.demo ? "--issuer and --demo exclude each other"
                                            : "--issuer needs --client"));
    }
    TRY(std::string secret, secret_in(options.secret_file));
    return std::make_shared<identity::Provider>(
        identity::ProviderOptions{
            .issuer = options.issuer,
            .client = options.client,
            .secret = std::move(secret),
            .public_url = options.url.empty() ? "http://" + options.listen : options.url,
            .groups_claim = options.groups_claim,
            .discovery = options.discovery},
        CLOCK);
}

/// Nothing typed is no limit.
Result<uint256, std::string> limit_of(const std::string& typed, unsigned decimals) {
    return typed.empty() ? Result<uint256, std::string>(uint256{})
                         : money::parse_amount(typed, decimals);
}

Result<custody::PolicyOptions, std::string> add_limits(const WalletOptions& options,
                                                       custody::PolicyOptions policy) {
    TRY(policy.user_daily_limit, limit_of(options.user_daily_limit, policy.decimals));
    TRY(policy.total_daily_limit, limit_of(options.total_daily_limit, policy.decimals));
    return policy;
}

/// What this wallet's database says that there is to sign. Nothing of it stays open.
Result<custody::PolicyOptions, std::string> policy_of(const WalletOptions& options) {
    TRY(const auto database, sql::open_database(database_of(options)));
    const auto ready = payments::prepare_tables(*database);
    const auto coin = ready ? payments::read_coin(*database) : Err(ready.error());
    const auto office = database->run("SELECT sealed_key FROM people WHERE id = $1",
                                      {std::string(payments::TREASURY_ID)});
    if (!coin || !office || office->empty()) {
        return Err(coin ? std::string("the wallet's database has no office")
                        : std::string(coin.error().text));
    }
    const std::string key = office->front().text(0);
    return add_limits(options, {.contract = coin->contract,
                                .chain_id = coin->chain_id,
                                .treasury_key = custody::is_device_key(key) ? key : "",
                                .decimals = coin->decimals});
}

}  // namespace

std::string database_of(const WalletOptions& options) {
    return options.database.empty() ? options.folder + "/wallet.db" : options.database;
}

std::string master_key_of(const WalletOptions& options) {
    return options.folder + "/master.key";
}

Done serve_wallet(const WalletOptions& options) {
    if (options.init) {
        TRY_VOID(ensure_wallet(options));
    }
    if (options.database.empty() && !text::file_exists(database_of(options))) {
        return Err(fmt::format("there is no wallet in {}: 'otento-wallet init' makes one",
                               options.folder));
    }
    listen_to_stop_signals();
    std::unique_ptr<SignerProcess> own;
    std::string socket = options.signer;
    if (socket.empty()) {
        TRY(const auto policy, policy_of(options));
        socket = fmt::format("{}/signer-{}", options.folder, ::getpid());
        TRY(own, SignerProcess::start(master_key_of(options), policy, socket));
    }
    TRY(auto provider, provider_of(options));
    TRY(std::string chat_secret, secret_in(options.chat_secret_file));
    TRY(const auto portal,
        api::Server::open(options.listen,
                          {.database = database_of(options),
                           .nodes = options.nodes,
                           .signer = std::make_shared<custody::RemoteSigner>(socket),
                           .demo = options.demo,
                           .chat_secret = std::move(chat_secret),
                           .admins = options.admins,
                           .auditors = options.auditors,
                           .provider = std::move(provider)}));
    fmt::print("the wallet is at http://{}\n", options.listen);
    std::fflush(stdout);
    const auto ends = [&own] { return stop_wanted() || (own && !own->runs()); };
    portal->run(ends, [](std::string_view text) { fmt::print(stderr, "{}\n", printable(text)); });
    return stop_wanted() ? Done{}
                         : Err(std::string("the process that signs has ended: start the wallet "
                                           "again"));
}

Done run_signer(const WalletOptions& options) {
    const auto contract = fixed_from_hex<20>(options.contract);
    if (!contract || options.chain_id == 0 || options.signer.empty()) {
        return Err(std::string(
            "a signer needs --contract and --chain, which 'otento-wallet init' prints, and the "
            "socket that wallets ask: --signer PATH"));
    }
    listen_to_stop_signals();
    TRY(const auto policy, add_limits(options, {.contract = *contract,
                                                .chain_id = options.chain_id,
                                                .treasury_key = options.treasury_key,
                                                .decimals = options.decimals}));
    return serve_keys(master_key_of(options), policy, options.signer, [&options] {
        fmt::print("signing at {}\n", options.signer);
        std::fflush(stdout);
    });
}

}  // namespace otento::apps
