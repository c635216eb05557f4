#include <apps/wallet/wallet_program.hpp>

#include <ledger/config/settings_file.hpp>

namespace otento::apps {
namespace {

using enum cli::ValueKind;

constexpr cli::Command WALLET_COMMANDS[] = {
    {"", "COMMAND", "",
     "Runs a company coin on an Otento cluster, with a web wallet and an API for payments and "
     "bonuses."},
    {"init", "", "", "Create the keys and deploy the coin contract to a running cluster"},
    {"serve", "", "", "Serve the web wallet and the API until stopped"},
    {"signer", "", "",
     "Run the transaction signer on its own, so that the wallet process holds no keys"},
};
constexpr cli::Program WALLET_PROGRAM{
    .name = "otento-wallet", .commands = WALLET_COMMANDS, .remarks = {}};

}  // namespace

const cli::Program& wallet_program() {
    return WALLET_PROGRAM;
}

std::vector<cli::Flag> wallet_flags(WalletOptions& options, cli::Arguments& arguments) {
    const auto read_settings = [&options, &arguments](std::string_view file) -> cli::Wrong {
        const auto flags = wallet_flags(options, arguments);
        const auto applied = config::apply_settings_file(
            {.flags = flags,
             .command = arguments.command == nullptr ? WALLET_COMMANDS[0] : *arguments.command,
             .notices = arguments.notices,
             .shared = true},
            std::string(file));
        return applied ? std::nullopt : cli::Wrong(applied.error().message);
    };
    return {
        {{"dir"},
         {path, options.directory},
         "Directory for the master key file and the SQLite database"},
        {.names = {"config"},
         .value = {path, read_settings},
         .help = "TOML file whose keys are the flag names of any subcommand; command-line flags "
                 "override it",
         .is_file = true},
        {{"database"},
         {text, options.database},
         "PostgreSQL URL (postgres://...), needed to run several wallet instances (default: "
         "wallet.db in --dir)"},
        {{"nodes"},
         {cli::ValueKind::words, options.nodes},
         "JSON-RPC URLs of the cluster's nodes or of their load balancer"},
        {{"demo"},
         {toggle, options.demo},
         "Demo mode: 'init' creates twelve fictional users, and 'serve' lets local visitors log in "
         "as any user"},
        {.names = {"init"},
         .value = {toggle, options.init},
         .help = "Run 'otento-wallet init' before serving if the coin is not deployed yet, so that "
                 "the same command line works for the first start and for restarts",
         .commands = {"serve"}},
        {.names = {"listen"},
         .value = {text, options.listen},
         .help = "HOST:PORT on which to serve the web pages and the API",
         .commands = {"serve"}},
        {.names = {"issuer"},
         .value = {text, options.issuer},
         .help = "Issuer URL of the OpenID Connect provider through which users log in",
         .commands = {"serve"}},
        {.names = {"client"},
         .value = {text, options.client},
         .help = "The wallet's OAuth client ID at the identity provider",
         .commands = {"serve"}},
        {.names = {"client-secret"},
         .value = {path, options.client_secret_file},
         .help = "File that contains the wallet's OAuth client secret",
         .commands = {"serve"}},
        {.names = {"chat-secret"},
         .value = {path, options.chat_secret_file},
         .help = "File that contains the chat service's signing secret; enables giving bonuses "
                 "from chat (default: the variable OTENTO_CHAT_SECRET)",
         .commands = {"serve"}},
        {.names = {"url"},
         .value = {text, options.url},
         .help =
             "Public URL of the wallet, for links in messages; after login, the identity provider "
             "redirects to URL/callback (default: http://HOST:PORT, taken from --listen)",
         .commands = {"serve"}},
        {.names = {"groups-claim"},
         .value = {text, options.groups_claim},
         .help = "Token claim that lists a user's groups; use 'cognito:groups' for Amazon Cognito",
         .commands = {"serve"}},
        {.names = {"discovery"},
         .value = {text, options.discovery},
         .help = "URL of the OpenID Connect discovery document, if it is not at the standard path "
                 "under --issuer",
         .commands = {"serve"}},
        {.names = {"admins"},
         .value = {text, options.admin_group},
         .help = "Identity provider group whose members are wallet administrators",
         .commands = {"serve"}},
        {.names = {"auditors"},
         .value = {text, options.auditor_group},
         .help = "Identity provider group whose members are auditors",
         .commands = {"serve"}},
        {.names = {"first-admins"},
         .value = {cli::ValueKind::words, options.first_admins},
         .help = "Email addresses of users who become administrators at their next login, for "
                 "identity providers that send no groups",
         .commands = {"serve"}},
        {.names = {"trust-provider-emails"},
         .value = {toggle, options.trust_provider_emails},
         .help = "Treat an email address as verified if the identity provider does not say whether "
                 "it is, as Entra does; set it only if users cannot choose their own address",
         .commands = {"serve"}},
        {.names = {"email-claim"},
         .value = {text, options.email_claim},
         .help = "Token claim that holds the address of a user without the claim email, such as "
                 "preferred_username; set it only if users cannot choose its value",
         .commands = {"serve"}},
        {.names = {"omits-empty-groups"},
         .value = {toggle, options.omits_empty_groups},
         .help = "Treat a login without the groups claim as being in no group; this always applies "
                 "to the claim cognito:groups",
         .commands = {"serve"}},
        {.names = {"group-role-days"},
         .value = {number, options.group_role_days},
         .help = "Number of days after which a role from a login's groups ends unless a newer "
                 "token confirms it; 0 means never",
         .commands = {"serve"}},
        {.names = {"other-clients"},
         .value = {cli::ValueKind::words, options.other_clients},
         .help = "OAuth client IDs of other applications whose tokens may use the API",
         .commands = {"serve"}},
        {.names = {"colleague-addresses"},
         .value = {text, options.colleague_addresses},
         .help =
             "Whether employees see their colleagues' ledger addresses, which reveal balances: "
             "show or hide (default: hide, but show for a wallet that an earlier release created)",
         .commands = {"serve"}},
        {.names = {"login-domains"},
         .value = {cli::ValueKind::words, options.login_domains},
         .help = "Admit only users with a verified email address in one of these domains (default: "
                 "all users of the identity provider)",
         .commands = {"serve"}},
        {.names = {"provisioned-only"},
         .value = {toggle, options.provisioned_only},
         .help =
             "Admit only users who were imported or already have an account, and administrators",
         .commands = {"serve"}},
        {.names = {"rate-limit"},
         .value = {number, options.rate_limit},
         .help = "Maximum number of API requests per second from one user, or from one address "
                 "without a login, averaged over ten "
                 "seconds; 0 means no limit",
         .commands = {"serve"}},
        {.names = {"chat-url"},
         .value = {text, options.chat_url},
         .help = "Base URL of the chat service's response URLs, if the service is not Slack "
                 "(default: Slack's hosts)",
         .commands = {"serve"}},
        {.names = {"slack-token"},
         .value = {path, options.slack_token_file},
         .help = "File that contains the Slack app's bot token; enables Slack messages and matches "
                 "users by email (default: the variable OTENTO_SLACK_TOKEN)",
         .commands = {"serve"}},
        {.names = {"slack-url"},
         .value = {text, options.slack_url},
         .help = "Base URL of Slack's Web API",
         .commands = {"serve"}},
        {.names = {"smtp-url"},
         .value = {text, options.smtp_url},
         .help = "Mail server for notifications: smtp://HOST:PORT, which requires STARTTLS unless "
                 "HOST is a loopback address, or smtps://HOST:PORT (default: no email)",
         .commands = {"serve"}},
        {.names = {"smtp-from"},
         .value = {text, options.smtp_from},
         .help = "Sender's address of the wallet's email",
         .commands = {"serve"}},
        {.names = {"smtp-user"},
         .value = {text, options.smtp_user},
         .help = "User name for the mail server (default: no login)",
         .commands = {"serve"}},
        {.names = {"smtp-password"},
         .value = {path, options.smtp_password_file},
         .help = "File that contains the password for the mail server (default: the variable "
                 "OTENTO_SMTP_PASSWORD)",
         .commands = {"serve"}},
        {.names = {"smtp-token-url"},
         .value = {text, options.smtp_token_url},
         .help = "OAuth token endpoint for the mail server; --smtp-password is then the client "
                 "secret (default: log in by password)",
         .commands = {"serve"}},
        {.names = {"smtp-client"},
         .value = {text, options.smtp_client},
         .help = "OAuth client ID for the mail server",
         .commands = {"serve"}},
        {.names = {"smtp-scope"},
         .value = {text, options.smtp_scope},
         .help = "OAuth scope for the mail server",
         .commands = {"serve"}},
        {.names = {"smtp-ca"},
         .value = {path, options.smtp_ca_file},
         .help = "CA certificate used to verify the mail server; it also makes a loopback server "
                 "require STARTTLS (default: the system's certificates)",
         .commands = {"serve"}},
        {.names = {"smtp-allow-plaintext"},
         .value = {toggle, options.smtp_allow_plaintext},
         .help = "Send email and the login to an smtp:// server without encryption",
         .commands = {"serve"}},
        {.names = {"webhooks-allow-private"},
         .value = {toggle, options.webhooks_allow_private},
         .help = "Let webhooks reach loopback, private and link-local addresses, and a loopback "
                 "address also over HTTP",
         .commands = {"serve"}},
        {.names = {"name"},
         .value = {text, options.name},
         .help = "Name of the coin to deploy",
         .commands = {"init", "serve"}},
        {.names = {"symbol"},
         .value = {text, options.symbol},
         .help = "Symbol of the coin to deploy, shown after amounts",
         .commands = {"init", "serve"}},
        {.names = {"treasury-key", "office-key"},
         .value = {text, options.treasury_key},
         .help =
             "External key that signs mints, burns and other administrator transactions: kms:KEY "
             "(key spec ECC_SECG_P256K1) or pkcs11:token=TOKEN;object=KEY?pin-source=FILE "
             "(default: a generated key, stored encrypted in the database)",
         .commands = {"init", "serve", "signer"}},
        {.names = {"master-key"},
         .value = {text, options.wrapping_key},
         .help = "External symmetric key that encrypts the master key file: kms:KEY or a pkcs11: "
                 "URI (default: the file is not encrypted)",
         .commands = {"init", "serve"}},
        {.names = {"user-daily-limit", "each-day"},
         .value = {text, options.user_daily_limit},
         .help = "Maximum amount that one user may pay and give as bonuses per UTC day (default: "
                 "no limit)",
         .commands = {"serve", "signer"}},
        {.names = {"total-daily-limit", "all-day"},
         .value = {text, options.total_daily_limit},
         .help = "Maximum total of all payments, bonuses, mints, burns and allowances per UTC day "
                 "(default: no limit)",
         .commands = {"serve", "signer"}},
        {.names = {"payroll-key-lines"},
         .value = {number, options.payroll_key_lines},
         .help = "Number of payroll lines from which the treasury key signs only the total, and "
                 "the payroll key signs the lines; 0 means that the treasury key signs every line",
         .commands = {"serve"}},
        {.names = {"signer"},
         .value = {path, options.signer_socket},
         .help = "Unix socket on which 'otento-wallet signer' listens (default: 'serve' starts its "
                 "own signer)",
         .commands = {"serve", "signer"}},
        {.names = {"contract"},
         .value = {text, options.contract},
         .help = "Address of the coin contract; the signer signs calls to this contract only",
         .commands = {"signer"}},
        {.names = {"chain-id", "chain"},
         .value = {number, options.chain_id},
         .help = "Chain ID for which the signer signs transactions",
         .commands = {"signer"}},
        {.names = {"decimals", "places"},
         .value = {number, options.decimals, [](uint32_t n) { return n <= 18; },
                   "the number of decimal places must be a number from 0 to 18"},
         .help = "Number of decimal places in the coin's amounts",
         .commands = {"init", "serve", "signer"}},
    };
}

}  // namespace otento::apps
