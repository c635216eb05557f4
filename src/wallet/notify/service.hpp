// Runs the module's threads: one that collects activities, and one for each destination that has
// messages. A server that hangs therefore delays only its own messages.
#pragma once

#include <wallet/api/context.hpp>
#include <wallet/notify/collector.hpp>
#include <wallet/notify/slack_client.hpp>
#include <wallet/notify/webhooks.hpp>

#include <set>

namespace otento::notify {

/// Thread-safe.
class Service final : public api::Notifier {
  public:
    /// @param options  The result of check_options().
    explicit Service(Options options);
    ~Service() override { stop(); }

    /// Returns the service of a server that has the module's feature installed.
    [[nodiscard]] static Service& of(const api::Context& context);

    /// Makes the threads look for work now, and starts them on the first call.
    void wake(api::Context& context);
    void stop() override;

    [[nodiscard]] Outcome<std::optional<users::User>> match_chat_user(
        sql::Database& database, const std::string& chat_account) override;
    [[nodiscard]] Outcome<api::DeliveryCounts> count_deliveries(sql::Database& database) override;

    [[nodiscard]] const Options& options() const noexcept { return options_; }
    /// Returns the threads' latest error since the previous call, if there is one.
    [[nodiscard]] std::optional<Error> take_error();

  private:
    /// What the collecting thread remembers between its rounds.
    struct Progress {
        std::optional<uint64_t> change_count{};  ///< Its value when all entries were last handled.
        /// The index's last block when it had caught up. It has no value until then.
        std::optional<uint64_t> recovered_block{};
        std::optional<int64_t> announced_seq{};  ///< The last notification that pages know of.
        uint64_t cleanup_due_ms = 0;
    };
    void run_collector(api::Context& context);
    /// Does a bounded amount of each kind of work. Returns true if more is waiting.
    [[nodiscard]] Outcome<bool> run_round(api::Context& context, Progress& progress);
    /// Handles one batch of each of two queues. Returns true if more is waiting.
    [[nodiscard]] Outcome<bool> collect(api::Context& context, sql::Database& database,
                                        std::initializer_list<Queue> queues,
                                        Progress& progress) const;
    void start_delivery(api::Context& context, const std::string& destination);
    /// Sends a destination's messages until none is due.
    [[nodiscard]] Outcome<void> deliver(api::Context& context, const std::string& destination);
    void report(Error error);
    void pause(uint64_t ms);

    const Options options_;
    Inbox<bool> wakeup_{1};
    Inbox<bool> stopping_{1};  ///< Stays empty. Closing it ends all pauses.
    SlackClient slack_;
    std::atomic<bool> started_ = false;
    Guarded<std::set<std::string>> busy_destinations_;
    Guarded<std::optional<Error>> error_;
    /// The collector, the three fixed destinations and the webhooks.
    api::TaskPool threads_{{.threads_max = 4 + WEBHOOKS_MAX}};
};

}  // namespace otento::notify
