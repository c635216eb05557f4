#include <server/commands/accounts.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/node_key.hpp>
#include <ledger/keystore/settings.hpp>

#include <fmt/core.h>

#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

namespace otento::commands {

namespace {

/// Prints a prompt and reads one line of standard input, without echo if that is a terminal.
/// Returns nothing at the end of the input.
std::optional<std::string> read_hidden_line(const char* prompt) {
    fmt::print(stderr, "{}", prompt);
    termios before{};
    const bool terminal = tcgetattr(STDIN_FILENO, &before) == 0;
    if (terminal) {
        termios hidden = before;
        hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden);
    }
    std::string out;
    int c = std::getchar();
    const bool nothing = c == EOF;
    for (; c != EOF && c != '\n'; c = std::getchar()) {
        out += static_cast<char>(c);
    }
    if (terminal) {
        tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    } else if (out.ends_with('\r')) {
        out.pop_back();  // The input has Windows line endings.
    }
    fmt::print(stderr, "\n");
    return nothing ? std::nullopt : std::optional(std::move(out));
}

}  // namespace

Result<AccountCommands, std::string> AccountCommands::open(const config::NodeOptions& options) {
    if (options.datadir.empty() && options.keystore.empty()) {
        return Err(std::string("no data directory: give --datadir DIR or --keystore DIR"));
    }
    AccountCommands out;
    out.folder_ = keystore::key_folder(options);
    out.cost_ = keystore::scrypt_cost(options);
    if (!options.password_file.empty()) {
        TRY(out.file_passwords_, keystore::read_passwords(options.password_file));
    }
    return out;
}

/// Returns the next line of the password file, or prompts for a password. As in geth, the file's
/// last line is reused for all further passwords.
std::optional<keystore::Password> AccountCommands::next_password(const char* prompt) {
    if (!file_passwords_.empty()) {
        return file_passwords_[std::min(next_++, file_passwords_.size() - 1)];
    }
    auto typed = read_hidden_line(prompt);
    return typed ? std::optional(keystore::Password{.text = std::move(typed)}) : std::nullopt;
}

/// Returns the password for a new key file. A typed password must be entered twice.
Result<std::string, std::string> AccountCommands::new_password(const char* introduction) {
    const bool from_file = !file_passwords_.empty();
    if (!from_file) {
        fmt::print(stderr, "{}\n", introduction);
    }
    const auto password = next_password("Passphrase: ");
    if (!password) {
        return Err(std::string("Failed to read passphrase: end of input; give --password FILE"));
    }
    if (!password->text) {
        return Err("Failed to read password file: " + password->why_no_text);
    }
    if (!from_file) {
        const auto again = next_password("Repeat passphrase: ");
        if (!again || again->text != password->text) {
            return Err(std::string("Passphrases do not match"));
        }
    } else if (const std::string hint = keystore::password_hint(*password->text); !hint.empty()) {
        fmt::print(stderr, "Check that the password in the file is the intended one{}\n", hint);
    }
    return *password->text;
}

Result<std::string, std::string> AccountCommands::store(const Hash& secret) {
    TRY(const std::string password,
        new_password("Your new account is locked with a password. Please give a password. Do not "
                     "forget this password."));
    const auto stored =
        keystore::store_key(folder_, secret, password, cost_, SystemClock().unix_ns());
    if (!stored) {
        return Err("Could not create the account: " + stored.error());
    }
    // This is geth's format, without 0x. Scripts parse it.
    return fmt::format("Address: {{{}}}\n", to_hex(stored->address));
}

Result<std::string, std::string> AccountCommands::create() {
    return store(crypto::generate_secret_key());
}

Result<std::string, std::string> AccountCommands::import_key(const std::string& file) {
    const auto secret = config::read_node_key(file);
    if (!secret) {
        return Err("Failed to load the private key: " + secret.error().message);
    }
    return store(*secret);
}

std::string AccountCommands::list() const {
    std::string out;
    size_t index = 0;
    for (const keystore::StoredKey& key : keystore::list_keys(folder_)) {
        out += fmt::format("Account #{}: {{{}}} keystore://{}\n", index++, to_hex(key.address),
                           printable(key.path));
    }
    return out;
}

Result<void, std::string> AccountCommands::update(const std::string& account) {
    const auto key = keystore::find_key(folder_, account);
    if (!key) {
        return Err("Could not update the account: " + key.error());
    }
    const auto old_password = next_password("Passphrase: ");
    const auto unlock = [&](std::string_view form) { return keystore::unlock_key(*key, form); };
    const auto secret = old_password
                            ? keystore::open_with(*old_password, unlock)
                            : Result<Hash, std::string>(Err(std::string("no passphrase given")));
    if (!secret) {
        return Err(fmt::format("Failed to unlock account {} ({})", to_hex0x(key->address),
                               secret.error()));
    }
    TRY(const std::string password,
        new_password("Please give a new password. Do not forget this password."));
    if (const auto changed = keystore::change_password(*key, *secret, password, cost_); !changed) {
        return Err("Could not update the account: " + changed.error());
    }
    return {};
}

}  // namespace otento::commands
