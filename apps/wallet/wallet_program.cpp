#include <apps/wallet/wallet_program.hpp>

#include <ledger/config/settings_file.hpp>

namespace otento::apps {
namespace {

using enum cli::ValueKind;

constexpr cli::Command WALLET_COMMANDS[] = {
    {"", "COMMAND", "", "The company's coin: pays, gives bonuses, and shows who did."},
    {"init", "", "", "Make the coin on a running ledger, and the key that officials use"},
    {"serve", "", "", "Serve pages and API until told to stop"},
    {"signer", "", "", "Have the keys and sign, for wallets that run as another user"},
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
        {{"dir"}, {path, options.folder}, "Where database and master key live"},
        {.names = {"config"},
         .value = {path, read_settings},
         .help = "TOML file with flags of all subcommands by their names; flags win over it",
         .is_file = true},
        {{"database"},
         {text, options.database},
         "postgres://… for wallets that run more than once (default: wallet.db in --dir)"},
        {{"nodes"},
         {cli::ValueKind::words, options.nodes},
         "URLs of the ledger's nodes, or of their balancer"},
        {{"demo"},
         {toggle, options.demo},
         "Everybody may log in as anybody, on this machine only; 'init' invents a dozen people"},
        {.names = {"init"},
         .value = {toggle, options.init},
         .help = "Makes the coin first, if there is none, as 'init' does: one command for every "
                 "start",
         .commands = {"serve"}},
        {.names = {"listen"},
         .value = {text, options.listen},
         .help = "HOST:PORT for people and programs",
         .commands = {"serve"}},
        {.names = {"issuer"},
         .value = {text, options.issuer},
         .help = "URL of the OpenID Connect provider where people log in",
         .commands = {"serve"}},
        {.names = {"client"},
         .value = {text, options.client},
         .help = "What the provider calls this wallet",
         .commands = {"serve"}},
        {.names = {"client-secret"},
         .value = {path, options.secret_file},
         .help = "File with the secret that the provider gave for it",
         .commands = {"serve"}},
        {.names = {"chat-secret"},
         .value = {path, options.chat_secret_file},
         .help = "File with the secret by which a chat service signs, for bonuses from there",
         .commands = {"serve"}},
        {.names = {"url"},
         .value = {text, options.url},
         .help = "How people reach this wallet; the provider sends them back to URL/callback",
         .commands = {"serve"}},
        {.names = {"groups-claim"},
         .value = {text, options.groups_claim},
         .help = "Claim that holds somebody's groups; 'cognito:groups' with Cognito",
         .commands = {"serve"}},
        {.names = {"discovery"},
         .value = {text, options.discovery},
         .help = "URL of the provider's description, if it is not below --issuer",
         .commands = {"serve"}},
        {.names = {"admins"},
         .value = {text, options.admins},
         .help = "The group of administrators",
         .commands = {"serve"}},
        {.names = {"auditors"},
         .value = {text, options.auditors},
         .help = "The group of auditors",
         .commands = {"serve"}},
        {.names = {"name"},
         .value = {text, options.name},
         .help = "Of the coin",
         .commands = {"init", "serve"}},
        {.names = {"symbol"},
         .value = {text, options.symbol},
         .help = "What stands behind amounts",
         .commands = {"init", "serve"}},
        {.names = {"office-key"},
         .value = {text, options.treasury_key},
         .help = "Key that signs what officials do and stays where it is: kms:KEY, of the kind "
                 "ECC_SECG_P256K1, or pkcs11:token=TOKEN;object=KEY?pin-source=FILE",
         .commands = {"init", "serve", "signer"}},
        {.names = {"master-key"},
         .value = {text, options.master_guard},
         .help = "Key, named likewise, that seals the master key; it encrypts and decrypts",
         .commands = {"init", "serve"}},
        {.names = {"each-day"},
         .value = {text, options.user_daily_limit},
         .help = "Amount that one person may pay and give a day, by UTC (default: any)",
         .commands = {"serve", "signer"}},
        {.names = {"all-day"},
         .value = {text, options.total_daily_limit},
         .help = "The same of all together, coins that the office makes included",
         .commands = {"serve", "signer"}},
        {.names = {"signer"},
         .value = {path, options.signer},
         .help = "Socket of 'otento-wallet signer' (default: 'serve' starts one of its own)",
         .commands = {"serve", "signer"}},
        {.names = {"contract"},
         .value = {text, options.contract},
         .help = "The coin's, whose calls alone are signed",
         .commands = {"signer"}},
        {.names = {"chain"},
         .value = {number, options.chain_id},
         .help = "Chain id of the ledger",
         .commands = {"signer"}},
        {.names = {"places"},
         .value = {number, options.decimals, [](uint32_t n) { return n <= 18; },
                   "must be a number from 0 to 18"},
         .help = "Decimal places of an amount",
         .commands = {"init", "serve", "signer"}},
    };
}

}  // namespace otento::apps
