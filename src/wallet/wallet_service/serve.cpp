#include <wallet/wallet_service/serve.hpp>

#include <common/base/file_limit.hpp>
#include <common/base/hex.hpp>
#include <common/text/text_file.hpp>
#include <wallet/api/server.hpp>
#include <wallet/chat/feature.hpp>
#include <wallet/custody/device_key.hpp>
#include <wallet/custody/signer_socket.hpp>
#include <wallet/directory/feature.hpp>
#include <wallet/endpoints/feature.hpp>
#include <wallet/history/feature.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/notify/feature.hpp>
#include <wallet/payroll/feature.hpp>
#include <wallet/shop/feature.hpp>
#include <wallet/social/feature.hpp>
#include <wallet/sql/postgres.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/treasury/feature.hpp>
#include <wallet/wallet_service/signer_process.hpp>

#include <fmt/core.h>

#include <unistd.h>

namespace otento::wallet_service {
namespace {

/// Returns the first line of a file, or `fallback` if `path` is empty.
Result<std::string, std::string> read_secret(const std::string& path,
                                             const std::string& fallback = {}) {
    if (path.empty()) {
        return fallback;
    }
    auto line = text::read_first_line(path);
    return line ? Result<std::string, std::string>(*std::move(line))
                : Err(std::string(line.error().message));
}

Result<notify::Options, std::string> load_notify_options(const ServeOptions& options) {
    notify::Options out = options.notifications;
    TRY(out.smtp.password, read_secret(options.smtp_password_file, out.smtp.password));
    TRY(out.slack.token, read_secret(options.slack_token_file, out.slack.token));
    return notify::check_options(std::move(out));
}

/// Returns the OpenID Connect client, or null if no issuer is configured.
Result<std::shared_ptr<identity::Provider>, std::string> make_provider(
    const ServeOptions& options) {
    static const SystemClock CLOCK;
    identity::ProviderOptions provider = options.provider;
    if (provider.issuer.empty()) {
        return std::shared_ptr<identity::Provider>{};
    }
    if (options.demo) {
        return Err(std::string("--issuer cannot be combined with --demo; remove one of them"));
    }
    if (provider.client.empty()) {
        return Err(std::string("--issuer requires --client, the wallet's OAuth client ID"));
    }
    TRY(provider.secret, read_secret(options.client_secret_file));
    if (provider.public_url.empty()) {
        provider.public_url = "http://" + options.listen;
    }
    return std::make_shared<identity::Provider>(std::move(provider), CLOCK);
}

/// Parses the value of a daily limit flag. Empty text yields zero, which means no limit.
Result<uint256, std::string> parse_limit(std::string_view flag, const std::string& text,
                                         unsigned decimals) {
    if (text.empty()) {
        return uint256{};
    }
    const auto limit = money::parse_amount(text, decimals);
    if (!limit) {
        return Err(fmt::format("invalid {}: {}", flag, limit.error()));
    }
    return *limit;
}

/// Returns where the signer stores its daily totals: in the PostgreSQL database, which all
/// instances share, or else in a SQLite file beside the wallet's.
std::string totals_location(const Storage& storage) {
    const std::string database = storage.database_location();
    return sql::is_postgres(database) ? database : database + "-signer";
}

Result<custody::PolicyOptions, std::string> add_limits(const DailyLimits& limits,
                                                       custody::PolicyOptions policy) {
    TRY(policy.user_daily_limit,
        parse_limit("--user-daily-limit", limits.per_user, policy.decimals));
    TRY(policy.total_daily_limit,
        parse_limit("--total-daily-limit", limits.total, policy.decimals));
    return policy;
}

/// Builds the signing policy from the stored coin. Closes the database before returning, so that
/// the forked signer does not inherit the connection.
Result<custody::PolicyOptions, std::string> load_policy(const ServeOptions& options) {
    TRY(const auto database, sql::open_database(options.storage.database_location()));
    TRY_VOID(with_message(users::prepare_tables(*database)));
    TRY(const store::Coin coin, with_message(store::read_coin(*database)));
    TRY(const std::string key, with_message(users::read_treasury_key(*database)));
    return add_limits(options.limits, {.contract = coin.contract,
                                       .chain_id = coin.chain_id,
                                       .treasury_key = custody::is_device_key(key) ? key : "",
                                       .decimals = coin.decimals,
                                       .totals_database = totals_location(options.storage),
                                       .nodes = options.nodes});
}

}  // namespace

Status serve_wallet(const ServeOptions& options, const Environment& environment) {
    const Storage& storage = options.storage;
    if (storage.database.empty() && !text::file_exists(storage.database_location())) {
        return Err(fmt::format("there is no wallet in {}; run 'otento-wallet init' to create one",
                               storage.directory));
    }
    TRY(auto notifications, load_notify_options(options));
    std::unique_ptr<SignerProcess> child;
    std::string socket = options.signer_socket;
    if (socket.empty()) {
        TRY(const auto policy, load_policy(options));
        socket = fmt::format("{}/signer-{}", storage.directory, ::getpid());
        TRY(child,
            SignerProcess::start(
                {.master_key_path = storage.master_key_path(), .policy = policy, .socket = socket},
                environment));
    }
    TRY(auto provider, make_provider(options));
    TRY(std::string chat_secret, read_secret(options.chat_secret_file, options.chat_secret));
    const api::Settings settings{.database = storage.database_location(),
                                 .nodes = options.nodes,
                                 .signer = std::make_shared<custody::RemoteSigner>(socket),
                                 .demo = options.demo,
                                 .chat_secret = std::move(chat_secret),
                                 .admin_group = options.admin_group,
                                 .auditor_group = options.auditor_group,
                                 .provider = std::move(provider),
                                 .access = options.access,
                                 .payroll_key_lines = options.payroll_key_lines,
                                 .notifier = notify::make_notifier(std::move(notifications))};
    raise_file_limit();  // Each open page holds a connection.
    api::install_features({endpoints::feature(), history::feature(), payroll::feature(),
                           chat::feature(), social::feature(), treasury::feature(), shop::feature(),
                           directory::feature(), notify::feature()});
    TRY(const auto server, api::Server::open(options.listen, settings));
    environment.print(fmt::format("the wallet is listening on http://{}", options.listen));
    const auto should_stop = [&] {
        return environment.stop_requested() || (child && !child->is_running());
    };
    server->run(should_stop, environment.log);
    if (!environment.stop_requested()) {
        return Err(std::string("the signer process exited unexpectedly; restart the wallet"));
    }
    return {};
}

Status run_signer(const SignerOptions& options, const Environment& environment) {
    const auto contract = fixed_from_hex<20>(options.contract);
    if (!contract || options.chain_id == 0 || options.socket.empty()) {
        return Err(std::string(
            "the signer requires three flags: --contract and --chain-id ('otento-wallet init' "
            "prints both values), and --signer (the path of the socket to listen on)"));
    }
    TRY(const auto policy,
        add_limits(options.limits, {.contract = *contract,
                                    .chain_id = options.chain_id,
                                    .treasury_key = options.treasury_key,
                                    .decimals = options.decimals,
                                    .totals_database = totals_location(options.storage),
                                    .nodes = options.nodes}));
    const SignerConfig config{.master_key_path = options.storage.master_key_path(),
                              .policy = policy,
                              .socket = options.socket};
    return serve_signing_requests(config, environment, [&] {
        environment.print(fmt::format("the signer is listening on {}", options.socket));
    });
}

}  // namespace otento::wallet_service
