// otento account: keys of accounts in the keystore folder, in geth's words.
#include <apps/shared/commands.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/node_key.hpp>
#include <ledger/keystore/key_folder.hpp>
#include <ledger/keystore/password.hpp>
#include <ledger/keystore/settings.hpp>

#include <fmt/core.h>
#include <termios.h>
#include <unistd.h>

#include <cstdio>

namespace otento::apps {
namespace {

/// Passwords: the lines of a file, or what somebody types.
class Passwords {
  public:
    /// Empty, or why the file cannot be read.
    std::string load(const std::string& path) {
        if (path.empty()) {
            return {};
        }
        auto lines = keystore::read_passwords(path);
        if (!lines) {
            return lines.error();
        }
        from_file_ = true;
        lines_ = *std::move(lines);
        return {};
    }

    /// The next line; the last one counts for all that follow, as with geth. Empty: nobody gave
    /// any.
    std::optional<keystore::Password> next(const char* prompt) {
        if (from_file_) {
            const size_t at = std::min(next_++, lines_.size() - 1);
            return lines_[at];
        }
        auto typed = ask(prompt);
        return typed ? std::optional(keystore::Password{.text = std::move(typed)}) : std::nullopt;
    }
    [[nodiscard]] bool from_file() const noexcept { return from_file_; }

  private:
    /// One line of standard input, unseen if that is a terminal.
    static std::optional<std::string> ask(const char* prompt) {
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
            out.pop_back();  // Of a file written by Windows; nobody can type it.
        }
        fmt::print(stderr, "\n");
        return nothing ? std::nullopt : std::optional(std::move(out));
    }

    std::vector<keystore::Password> lines_;
    size_t next_ = 0;
    bool from_file_ = false;
};

/// Asks twice when it is typed. Empty, and the reason is told, if there is none.
std::optional<std::string> new_password(Passwords& passwords, const char* introduction) {
    if (!passwords.from_file()) {
        fmt::print(stderr, "{}\n", introduction);
    }
    const auto password = passwords.next("Passphrase: ");
    if (!password) {
        fail("Failed to read passphrase: end of input; give --password FILE");
        return std::nullopt;
    }
    if (!password->text) {
        fail("Failed to read password file: " + password->why_no_text);
        return std::nullopt;
    }
    if (const std::string odd = keystore::password_hint(*password->text);
        passwords.from_file() && !odd.empty()) {
        fmt::print(stderr, "Look at the password file's line once more{}\n", odd);
    }
    if (!passwords.from_file()) {
        const auto again = passwords.next("Repeat passphrase: ");
        if (!again || again->text != password->text) {
            fail("Passphrases do not match");
            return std::nullopt;
        }
    }
    return password->text;
}

struct Job {
    std::string folder;
    keystore::ScryptCost cost;
    Passwords passwords;
};

int store(Job& job, const Hash& secret) {
    const auto password = new_password(job.passwords,
                                       "Your new account is locked with a password. Please give a "
                                       "password. Do not forget this password.");
    if (!password) {
        return 1;
    }
    const auto stored =
        keystore::store_key(job.folder, secret, *password, job.cost, SystemClock().unix_ns());
    if (!stored) {
        return fail("Could not create the account: " + stored.error());
    }
    fmt::print("Address: {{{}}}\n", to_hex(stored->address));
    return 0;
}

int list(const Job& job) {
    size_t index = 0;
    for (const keystore::StoredKey& key : keystore::list_keys(job.folder)) {
        fmt::print("Account #{}: {{{}}} keystore://{}\n", index++, to_hex(key.address),
                   printable(key.path));
    }
    return 0;
}

int import_key(Job& job, const std::string& file) {
    const auto secret = config::read_node_key(file);
    if (!secret) {
        return fail("Failed to load the private key: " + secret.error().message);
    }
    return store(job, *secret);
}

int update(Job& job, const std::string& which) {
    const auto key = keystore::find_key(job.folder, which);
    if (!key) {
        return fail("Could not update the account: " + key.error());
    }
    const auto old_password = job.passwords.next("Passphrase: ");
    const auto secret =
        old_password ? keystore::open_with(
                           *old_password,
                           [&](std::string_view form) { return keystore::unlock_key(*key, form); })
                     : Result<Hash, std::string>(Err(std::string("no passphrase given")));
    if (!secret) {
        return fail(fmt::format("Failed to unlock account {} ({})", to_hex0x(key->address),
                                secret.error()));
    }
    const auto password =
        new_password(job.passwords, "Please give a new password. Do not forget this password.");
    if (!password) {
        return 1;
    }
    const auto changed = keystore::change_password(*key, *secret, *password, job.cost);
    return changed ? 0 : fail("Could not update the account: " + changed.error());
}

}  // namespace

int run_account(const config::CommandLine& line) {
    const config::NodeOptions& options = line.options;
    if (options.datadir.empty() && options.keystore.empty()) {
        return fail("no data directory: give --datadir DIR or --keystore DIR");
    }
    Job job{.folder = keystore::key_folder(options),
            .cost = keystore::scrypt_cost(options),
            .passwords = {}};
    if (const std::string wrong = job.passwords.load(options.password_file); !wrong.empty()) {
        return fail(wrong);
    }
    const std::string_view name = line.command->name;
    if (name == "account new") {
        return store(job, crypto::generate_secret_key());
    }
    if (name == "account list") {
        return list(job);
    }
    return name == "account import" ? import_key(job, line.positional[0])
                                    : update(job, line.positional[0]);
}

}  // namespace otento::apps
