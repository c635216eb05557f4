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
class Context {
  public:
    Context(Settings result, payments::Coin of)
        : settings(std::move(result)), coin(std::move(of)), database_pool(settings.database) {}

    /// Calls `look` now and after each change, until it says that it has answered, or for the last
    /// time when `within_ms` are over.
    using PollFunction = std::function<bool(sql::Database& database, bool last)>;
    void defer(uint64_t within_ms, PollFunction poll);
    /// By the clerk: something has changed, or time has passed.
    void poll_waiters(sql::Database& database, bool changed);
    /// Lets time pass, until somebody new waits.
    void wait_for_work(uint32_t ms);

    /// Asks the ledger over a connection that stays open.
    template <typename Ask>
    auto with_node(const Ask& call) {
        auto node = ledgers_.with([](auto& free) {
            std::unique_ptr<coin::NodeClient> out;
            if (!free.empty()) {
                out = std::move(free.back());
                free.pop_back();
            }
            return out;
        });
        if (!node) {
            node = std::make_unique<coin::NodeClient>(settings.nodes);
        }
        auto answer = call(*node);
        ledgers_.with([&](auto& free) { free.push_back(std::move(node)); });
        return answer;
    }

    const Settings settings;
    const payments::Coin coin;
    [[nodiscard]] custody::Signer& signer() const noexcept { return *settings.signer; }

    sql::Pool database_pool;
    /// When each kind of refusal was last told to auditors; see note() in routes.hpp.
    Guarded<std::map<std::string, uint64_t, std::less<>>> noted_ms;
    std::atomic<uint64_t> change_count = 1;  ///< Counts them.

  private:
    struct Waiting {
        uint64_t until_ms = 0;
        PollFunction poll{};
        uint64_t look_ms =
            0;  ///< Then it looks, whatever we know of: another wallet may have done it.
    };
    Guarded<std::vector<Waiting>> waiting_;
    Guarded<std::vector<std::unique_ptr<coin::NodeClient>>> ledgers_;
    Inbox<bool> bell_{1};
};

}  // namespace otento::api
