// The `otento account` subcommands, which manage key files with geth's prompts and output.
#pragma once

#include <common/base/result.hpp>
#include <ledger/config/options.hpp>
#include <ledger/keystore/key_folder.hpp>
#include <ledger/keystore/password.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::commands {

/// Creates, imports, lists and re-encrypts the accounts in a keystore folder. Passwords come from
/// the --password file or, without that flag, from prompts on standard input.
class AccountCommands {
  public:
    /// Selects the keystore folder from the flags and reads the password file, if there is one.
    [[nodiscard]] static Result<AccountCommands, std::string> open(
        const config::NodeOptions& options);

    /// Stores a new random key, and returns the line that shows its address.
    [[nodiscard]] Result<std::string, std::string> create();
    /// Stores the hexadecimal private key in `file`, and returns the line that shows its address.
    [[nodiscard]] Result<std::string, std::string> import_key(const std::string& file);
    /// Returns one line per account, with its position, address and key file.
    [[nodiscard]] std::string list() const;
    /// Changes the password of an account, which is given by its address or position in list().
    [[nodiscard]] Result<void, std::string> update(const std::string& account);

  private:
    [[nodiscard]] std::optional<keystore::Password> next_password(const char* prompt);
    [[nodiscard]] Result<std::string, std::string> new_password(const char* introduction);
    [[nodiscard]] Result<std::string, std::string> store(const Hash& secret);

    std::string folder_;
    keystore::ScryptCost cost_;
    /// The passwords from the --password file, one per line; empty if there is no such file.
    std::vector<keystore::Password> file_passwords_;
    size_t next_ = 0;  ///< The position of the next password in the file.
};

}  // namespace otento::commands
