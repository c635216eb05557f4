// What all calls of the API share, and whoever waits for something to happen.
#pragma once

#include <common/base/inbox.hpp>
#include <common/net/http.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/custody/signer.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/payments/payments.hpp>
#include <wallet/sql/pool.hpp>

#include <atomic>
#include <functional>
#include <map>
#include <vector>

namespace otento::api {

struct Settings {
    std::string database{};
    std::vector<std::string> nodes{};           ///< URLs.
    std::shared_ptr<custody::Signer> signer{};  ///< Thread-safe.
    bool demo = false;                          ///< Everybody may log in as anybody.
    std::string chat_secret{};                  ///< Of the chat service; empty: there is none.
    std::string admins{};                       ///< The provider's groups for them.
    std::string auditors{};
    std::shared_ptr<identity::Provider> provider{};  ///< Null: nobody logs in by OpenID Connect.
    std::string secret{};  ///< Known to all wallets on a database, and to nobody else.
};

/// Thread-safe.
class Desk {
  public:
    Desk(Settings given, payments::Coin of)
        : settings(std::move(given)), coin(std::move(of)), databases(settings.database) {}

    /// Calls `look` now and after each change, until it says that it has answered, or for the last
    /// time when `within_ms` are over.
    using Look = std::function<bool(sql::Database& database, bool last)>;
    void wait(uint64_t within_ms, Look look);
    /// By the clerk: something has changed, or time has passed.
    void turn(sql::Database& database, bool changed);
    /// Lets time pass, until somebody new waits.
    void rest(uint32_t ms);

    /// Asks the ledger over a connection that stays open.
    template <typename Ask>
    auto ask_ledger(const Ask& ask) {
        auto ledger = ledgers_.with([](auto& free) {
            std::unique_ptr<coin::Ledger> out;
            if (!free.empty()) {
                out = std::move(free.back());
                free.pop_back();
            }
            return out;
        });
        if (!ledger) {
            ledger = std::make_unique<coin::Ledger>(settings.nodes);
        }
        auto answer = ask(*ledger);
        ledgers_.with([&](auto& free) { free.push_back(std::move(ledger)); });
        return answer;
    }

    const Settings settings;
    const payments::Coin coin;
    [[nodiscard]] custody::Signer& signer() const noexcept { return *settings.signer; }

    sql::Pool databases;
    /// When each kind of refusal was last told to auditors; see note() in routes.hpp.
    Guarded<std::map<std::string, uint64_t, std::less<>>> noted_ms;
    std::atomic<uint64_t> changes = 1;  ///< Counts them.

  private:
    struct Waiting {
        uint64_t until_ms = 0;
        Look look{};
        uint64_t look_ms =
            0;  ///< Then it looks, whatever we know of: another wallet may have done it.
    };
    Guarded<std::vector<Waiting>> waiting_;
    Guarded<std::vector<std::unique_ptr<coin::Ledger>>> ledgers_;
    Inbox<bool> bell_{1};
};

}  // namespace otento::api
