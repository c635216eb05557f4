// otento-wallet: runs a company coin with a web wallet and an API.
#include <apps/shared/run_main.hpp>
#include <apps/wallet/wallet_program.hpp>

#include <apps/shared/stop_signal.hpp>
#include <common/base/printable.hpp>
#include <common/cli/help.hpp>
#include <common/cli/parser.hpp>
#include <common/cli/read_arguments.hpp>
#include <common/cli/version.hpp>
#include <wallet/wallet_service/init.hpp>
#include <wallet/wallet_service/serve.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::apps {
namespace {

wallet_service::Storage storage_of(const WalletOptions& options) {
    return {.directory = options.directory, .database = options.database};
}

wallet_service::DailyLimits limits_of(const WalletOptions& options) {
    return {.per_user = options.user_daily_limit, .total = options.total_daily_limit};
}

wallet_service::InitOptions init_options(const WalletOptions& options, bool allow_existing) {
    return {.storage = storage_of(options),
            .nodes = options.nodes,
            .name = options.name,
            .symbol = options.symbol,
            .decimals = options.decimals,
            .treasury_key = options.treasury_key,
            .wrapping_key = options.wrapping_key,
            .demo = options.demo,
            .allow_existing = allow_existing};
}

std::string environment_variable(const char* name) {
    const char* const value = std::getenv(name);
    return value == nullptr ? "" : value;
}

notify::Options notify_options(const WalletOptions& options) {
    return {.public_url = options.url.empty() ? "http://" + options.listen : options.url,
            .smtp = {.url = options.smtp_url,
                     .from = options.smtp_from,
                     .user = options.smtp_user,
                     .password = environment_variable("OTENTO_SMTP_PASSWORD"),
                     .ca_file = options.smtp_ca_file,
                     .allow_plaintext = options.smtp_allow_plaintext,
                     .token_url = options.smtp_token_url,
                     .client = options.smtp_client,
                     .scope = options.smtp_scope},
            .slack = {.token = environment_variable("OTENTO_SLACK_TOKEN"),
                      .api_url = options.slack_url},
            .allow_private_webhooks = options.webhooks_allow_private};
}

wallet_service::ServeOptions serve_options(const WalletOptions& options,
                                           api::AccessSettings access) {
    return {.storage = storage_of(options),
            .nodes = options.nodes,
            .listen = options.listen,
            .demo = options.demo,
            .signer_socket = options.signer_socket,
            .limits = limits_of(options),
            .payroll_key_lines = options.payroll_key_lines,
            .provider = {.issuer = options.issuer,
                         .client = options.client,
                         .public_url = options.url,
                         .groups_claim = options.groups_claim,
                         .discovery = options.discovery,
                         .trust_emails = options.trust_provider_emails,
                         .email_claim = options.email_claim,
                         .omits_empty_groups = options.omits_empty_groups,
                         .other_clients = options.other_clients},
            .client_secret_file = options.client_secret_file,
            .chat_secret_file = options.chat_secret_file,
            .admin_group = options.admin_group,
            .auditor_group = options.auditor_group,
            .access = std::move(access),
            .chat_secret = environment_variable("OTENTO_CHAT_SECRET"),
            .notifications = notify_options(options),
            .smtp_password_file = options.smtp_password_file,
            .slack_token_file = options.slack_token_file};
}

wallet_service::SignerOptions signer_options(const WalletOptions& options) {
    return {.storage = storage_of(options),
            .socket = options.signer_socket,
            .contract = options.contract,
            .chain_id = options.chain_id,
            .treasury_key = options.treasury_key,
            .decimals = options.decimals,
            .limits = limits_of(options),
            .nodes = options.nodes};
}

void print_line(std::string_view line) {
    fmt::print("{}\n", printable(line));
    std::fflush(stdout);
}

void log_line(std::string_view line) {
    fmt::print(stderr, "{}\n", printable(line));
}

wallet_service::Status run_subcommand(std::string_view name, const WalletOptions& options) {
    listen_to_stop_signals();
    const wallet_service::Environment environment{
        .stop_requested = stop_wanted, .sleep_ms = pause_ms, .print = print_line, .log = log_line};
    if (name == "init") {
        return init_wallet(init_options(options, false), environment);
    }
    if (name == "signer") {
        return run_signer(signer_options(options), environment);
    }
    TRY(auto access,
        api::check_access_settings({.login = {.first_admins = options.first_admins,
                                              .domains = options.login_domains,
                                              .provisioned_only = options.provisioned_only,
                                              .group_role_days = options.group_role_days},
                                    .rate_limit = options.rate_limit,
                                    .chat_url = options.chat_url,
                                    .colleague_addresses = options.colleague_addresses}));
    if (options.init) {
        TRY_VOID(init_wallet(init_options(options, true), environment));
    }
    return serve_wallet(serve_options(options, std::move(access)), environment);
}

int run_wallet(std::span<const std::string> words) {
    WalletOptions options;
    const char* const home = std::getenv("HOME");
    options.directory = std::string(home == nullptr ? "." : home) + "/.otento-wallet";
    cli::Arguments arguments;
    const cli::Program& program = wallet_program();
    const std::vector<cli::Flag> flags = wallet_flags(options, arguments);
    const auto parsed = cli::parse(program, flags, words, arguments);
    const cli::Command& command =
        arguments.command == nullptr ? program.commands[0] : *arguments.command;
    if (arguments.help || (parsed && command.name.empty() && !arguments.version)) {
        fmt::print("{}", cli::help_text(program, flags, command));
        return 0;
    }
    if (!parsed) {
        return cli::misused(parsed.error());
    }
    if (arguments.version) {
        fmt::print("{}", cli::version_text());
        return 0;
    }
    for (const std::string& notice : arguments.notices) {
        fmt::print(stderr, "{}\n", printable(notice));
    }
    const auto done = run_subcommand(command.name, options);
    if (!done) {
        fmt::print(stderr, "error: {}\n", printable(done.error()));
        return 1;
    }
    return 0;
}

}  // namespace
}  // namespace otento::apps

int main(int argc, char** argv) {
    return otento::apps::run_main(argc, argv, otento::apps::run_wallet);
}
