// The state that all API handlers share, including responses that wait for a change.
#pragma once

#include <common/base/inbox.hpp>
#include <common/net/http.hpp>
#include <wallet/api/access_state.hpp>
#include <wallet/api/live_streams.hpp>
#include <wallet/api/notifier.hpp>
#include <wallet/api/payment_intake.hpp>
#include <wallet/coin/node_client.hpp>
#include <wallet/custody/signer.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/payments/payments.hpp>
#include <wallet/payments/reconciliation.hpp>
#include <wallet/sql/pool.hpp>
#include <wallet/users/rejections.hpp>
#include <wallet/users/user_text_cache.hpp>

#include <atomic>
#include <functional>
#include <map>
#include <vector>

namespace otento::api {

/// The configuration of the API server.
struct Settings {
    std::string database{};            ///< A PostgreSQL URL or the path of a SQLite file.
    std::vector<std::string> nodes{};  ///< The JSON-RPC URLs of the blockchain nodes.
    /// Creates account keys and signs transactions. It must be thread-safe.
    std::shared_ptr<custody::Signer> signer{};
    bool demo = false;  ///< If true, any visitor may log in as any user without a password.
    /// The secret with which the chat service signs commands. Empty disables chat commands.
    std::string chat_secret{};
    std::string admin_group{};    ///< The identity provider group whose members are administrators.
    std::string auditor_group{};  ///< The identity provider group whose members are auditors.
    /// The OpenID Connect provider. Null if none is configured.
    std::shared_ptr<identity::Provider> provider{};
    /// The HMAC secret that all wallet instances on the database share. Server::open() sets it.
    std::string shared_secret{};
    AccessSettings access{};
    /// The number of lines from which the payroll key pays a run. Zero means never.
    uint32_t payroll_key_lines = 0;
    /// Sends notifications, and matches chat accounts by their email addresses. May be null.
    std::shared_ptr<Notifier> notifier{};
};

/// The progress of the background job that compares all balances with the ledger.
struct BalanceCheck {
    std::string after{};  ///< The last address that was compared, or empty at the start of a pass.
    std::vector<payments::Account> mismatches{};
};

/// Holds the settings, connection pools and deferred responses of the API server. Thread-safe.
class Context {
  public:
    Context(Settings server_settings, store::Coin deployed_coin)
        : settings(std::move(server_settings)),
          coin(std::move(deployed_coin)),
          database_pool(settings.database) {}
    ~Context();

    /// A callback that sends a delayed HTTP response if it is ready, and returns true if it has
    /// sent it. It must send the response when `timed_out` is true, because it is not called again.
    using PollFunction = std::function<bool(sql::Database& database, bool timed_out)>;
    /// Delays an HTTP response. The server calls `poll` soon, then periodically and whenever
    /// a payment finishes or a contract event arrives, until it returns true or `timeout_ms` has
    /// passed.
    void defer(uint64_t timeout_ms, PollFunction poll);
    /// Checks whether delayed HTTP responses can be sent: those whose next check is due, or all of
    /// them if `changed` is true. The server calls this in a loop.
    void poll_waiters(sql::Database& database, bool changed);
    /// Blocks the thread that sends delayed responses for `ms` milliseconds, or until it is woken.
    void wait_for_work(uint32_t ms);
    void wake_responder() { static_cast<void>(wakeup_.try_push(true)); }

    /// Makes the sender look for new payments now. Call it after storing payments whose
    /// result no response waits for.
    void wake_worker() { outbox.notify_sender({.scan = true}); }

    /// Tells the open pages of these accounts that they have a new notification.
    void notified(std::span<const Address> accounts);

    /// Makes the server run all background jobs (jobs.hpp) soon.
    void wake_jobs() {
        jobs_woken_ = true;
        static_cast<void>(job_wakeup_.try_push(true));
    }
    /// Makes the server run one job next, and returns its error, or WALLET_OVERLOADED if it has not
    /// run in time. With this, a GET leaves a write to the job and still sees its result.
    [[nodiscard]] Outcome<void> await_job(std::string_view name, uint64_t wait_ms);
    /// Like await_job(), for a request that may also respond with data that is not current.
    void try_await_job(std::string_view name) { static_cast<void>(await_job(name, 1'000)); }
    /// The job that await_job() asks for, and where the caller waits for its result.
    using JobRequest = std::pair<std::string_view, std::shared_ptr<Inbox<Outcome<void>>>>;
    [[nodiscard]] std::vector<JobRequest> take_job_requests() { return job_requests_.drain(); }
    /// Blocks the thread of the background jobs for up to `ms` milliseconds. Returns true if
    /// wake_jobs() was called.
    [[nodiscard]] bool wait_for_jobs(uint64_t ms) {
        static_cast<void>(job_wakeup_.wait_for(std::chrono::milliseconds(ms)));
        return jobs_woken_.exchange(false);
    }
    /// Ends the background jobs after their current run.
    void stop_jobs() { job_wakeup_.close(); }
    [[nodiscard]] bool jobs_stopped() const { return job_wakeup_.closed(); }

    /// Calls `action` with a node client from a pool of open connections, and returns its result.
    template <typename Action>
    auto with_node(const Action& action) {
        auto node = idle_nodes_.with([](auto& idle) {
            std::unique_ptr<coin::NodeClient> out;
            if (!idle.empty()) {
                out = std::move(idle.back());
                idle.pop_back();
            }
            return out;
        });
        if (!node) {
            node = std::make_unique<coin::NodeClient>(settings.nodes, NODE_TIMEOUT_MS);
        }
        auto result = action(*node);
        idle_nodes_.with([&](auto& idle) { idle.push_back(std::move(node)); });
        return result;
    }

    /// Calls read-only functions of the coin contract at the latest block.
    [[nodiscard]] Outcome<std::vector<uint256>> call_coin(const std::vector<Bytes>& calls) {
        return with_code(CHAIN_UNAVAILABLE, with_node([&](coin::NodeClient& node) {
                             return node.call(coin.contract, calls);
                         }));
    }

    const Settings settings;
    const store::Coin coin;
    [[nodiscard]] custody::Signer& signer() const noexcept { return *settings.signer; }

    sql::Pool database_pool;
    AccessState access;
    /// The first block whose events the pages have not been told about (see Subscription::known).
    std::atomic<uint64_t> change_count = 0;
    /// When a user last sent a request. Background jobs that can wait take less time afterwards.
    std::atomic<uint64_t> last_request_ms = 0;
    payments::Outbox outbox;
    PaymentIntake intake{*this};
    LiveStreams live;
    Guarded<BalanceCheck> balance_check;
    users::UserTextCache user_texts;

  private:
    /// How long a request waits for one node.
    static constexpr uint32_t NODE_TIMEOUT_MS = 5'000;

    static constexpr size_t JOB_REQUESTS_MAX = 100;

    /// An HTTP request whose response is delayed until a condition holds or a deadline passes.
    struct Waiter {
        uint64_t deadline_ms = 0;
        PollFunction poll{};
        /// The time at which to check again whether the response is ready. This catches changes by
        /// other wallet instances, which send no notification.
        uint64_t next_poll_ms = 0;
    };
    Guarded<std::vector<Waiter>> waiters_;
    Guarded<std::vector<std::unique_ptr<coin::NodeClient>>> idle_nodes_;
    Inbox<bool> wakeup_{1};
    Inbox<bool> job_wakeup_{1};
    std::atomic<bool> jobs_woken_ = false;
    Inbox<JobRequest> job_requests_{JOB_REQUESTS_MAX};
};

}  // namespace otento::api
