// The inputs of the wallet's subcommands.
#pragma once

#include <common/base/result.hpp>
#include <wallet/messages/error.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace otento::wallet_service {

/// The result of a subcommand. The error is a message for the operator.
using Status = Result<void, std::string>;

/// The process services that the subcommands use. The program supplies them, and tests fake them.
struct Environment {
    /// Returns true once the process has been asked to stop.
    std::function<bool()> stop_requested{};
    /// Sleeps for this many milliseconds. Returns false if the process has been asked to stop.
    std::function<bool(uint32_t ms)> sleep_ms{};
    /// Writes one line to standard output.
    std::function<void(std::string_view line)> print{};
    /// Writes one line to the log.
    std::function<void(std::string_view line)> log{};
};

/// Where the wallet keeps its data.
struct Storage {
    std::string directory{};  ///< The directory that holds the master key file.
    /// A PostgreSQL URL or the path of a SQLite file. Empty means wallet.db in `directory`.
    std::string database{};

    /// Returns the location to pass to sql::open_database().
    [[nodiscard]] std::string database_location() const {
        return database.empty() ? directory + "/wallet.db" : database;
    }
    /// Returns the path of the master key file.
    [[nodiscard]] std::string master_key_path() const { return directory + "/master.key"; }
};

/// Converts the error of a service call into its message.
template <typename T>
[[nodiscard]] Result<T, std::string> with_message(Outcome<T> outcome) {
    if (!outcome) {
        return Err(outcome.error().text.english());
    }
    if constexpr (std::is_void_v<T>) {
        return {};
    } else {
        return *std::move(outcome);
    }
}

}  // namespace otento::wallet_service
