// The command line of `otento-wallet`. Both the program and the manual generator use it.
#pragma once

#include <common/cli/parser.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::apps {

/// The values of all `otento-wallet` flags, with their defaults. wallet_flags() describes each one.
struct WalletOptions {
    std::string directory{};
    std::string database{};
    std::vector<std::string> nodes{"http://127.0.0.1:8500"};
    std::string listen = "127.0.0.1:8600";
    std::string name = "Sun";
    std::string symbol = "SUN";
    uint32_t decimals = 2;
    std::string treasury_key{};
    std::string wrapping_key{};
    std::string signer_socket{};
    std::string user_daily_limit{};
    std::string total_daily_limit{};
    std::string contract{};
    uint64_t chain_id = 0;
    bool demo = false;
    bool init = false;
    std::string issuer{};
    std::string client{};
    std::string client_secret_file{};
    std::string chat_secret_file{};
    std::string url{};
    std::string groups_claim = "groups";
    std::string discovery{};
    std::string admin_group{};
    std::string auditor_group{};
    bool trust_provider_emails = false;
    std::string email_claim{};
    bool omits_empty_groups = false;
    uint32_t group_role_days = 30;
    std::vector<std::string> other_clients{};
    std::string colleague_addresses{};
    std::vector<std::string> first_admins{};
    std::vector<std::string> login_domains{};
    bool provisioned_only = false;
    uint32_t rate_limit = 1'000;
    uint32_t payroll_key_lines = 100;
    std::string chat_url{};
    std::string slack_token_file{};
    std::string slack_url = "https://slack.com/api/";
    std::string smtp_url{};
    std::string smtp_from{};
    std::string smtp_user{};
    std::string smtp_password_file{};
    std::string smtp_ca_file{};
    std::string smtp_token_url{};
    std::string smtp_client{};
    std::string smtp_scope = "https://outlook.office365.com/.default";
    bool smtp_allow_plaintext = false;
    bool webhooks_allow_private = false;
};

/// Returns the program's name and its table of subcommands.
[[nodiscard]] const cli::Program& wallet_program();
/// Returns the flag table. Parsing stores values in `options` and notices in `arguments`, so both
/// must outlive the table.
[[nodiscard]] std::vector<cli::Flag> wallet_flags(WalletOptions& options,
                                                  cli::Arguments& arguments);

}  // namespace otento::apps
