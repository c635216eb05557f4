#include <wallet/api/payment_engine.hpp>

#include <wallet/api/features.hpp>
#include <wallet/payments/sender.hpp>

#include <fmt/format.h>

#include <thread>

namespace otento::api {
namespace {

/// The longest time between two checks for deferred responses that are due.
constexpr uint32_t RESPONSE_TICK_MS = 50;
constexpr size_t LOG_LINES_QUEUED_MAX = 100;

class PaymentEngine {
  public:
    explicit PaymentEngine(Context& context) : context_(context) {}

    void run(const EngineConnections& connections, const std::function<bool()>& stop_requested,
             const std::function<void(std::string_view)>& log) {
        const std::jthread indexer([&] { run_indexer(*connections.indexer); });
        const std::jthread sender([&] { run_sender(*connections.sender); });
        const std::jthread intake([&] { run_intake(); });
        const std::jthread jobs([&] {
            std::vector<Job> all;
            for (const Feature& feature : features()) {
                all.insert(all.end(), feature.jobs.begin(), feature.jobs.end());
            }
            run_jobs(context_, all, [&](std::string_view line) { queue_log(std::string(line)); });
        });
        run_responses(*connections.responses, stop_requested, log);
        stopping_ = true;
        context_.stop_jobs();
        context_.outbox.to_sender.close();
        context_.outbox.to_indexer.close();
    }

  private:
    void queue_log(std::string line) { static_cast<void>(log_lines_.try_push(std::move(line))); }

    /// Logs a thread's error if it differs from `last`, which is its previous one.
    void report(std::string_view activity, std::string error, std::string& last) {
        if (error != last) {
            queue_log(error.empty() ? fmt::format("the wallet is {} again", activity) : error);
            last = std::move(error);
        }
    }

    void run_indexer(sql::Database& database) {
        coin::NodeClient node(context_.settings.nodes);
        payments::Indexer indexer(database, node, context_.coin, context_.outbox);
        std::string last_error;
        while (!stopping_) {
            const auto changes = indexer.step();
            report("reading the ledger", changes ? "" : changes.error().text.english(), last_error);
            if (changes) {
                if (changes->bonus) {
                    follow_bonuses(database);
                }
                context_.change_count = changes->next_block;
                context_.intake.confirm(*changes);
                context_.live.publish(*changes, store::now_ms());
                if (!changes->confirmed.empty()) {
                    notify_changed();
                }
                if (!changes->notice.empty()) {
                    queue_log(changes->notice);
                }
            }
            if (!indexer_started_.exchange(true)) {
                indexer_started_.notify_all();
            }
            indexer.wait();
        }
        indexer_started_ = true;
        indexer_started_.notify_all();
    }

    void follow_bonuses(sql::Database& database) {
        for (const Feature& feature : features()) {
            // The feature's background job repeats the work after an error, and logs that.
            static_cast<void>(feature.after_bonuses != nullptr && feature.after_bonuses(database));
        }
    }

    void run_sender(sql::Database& database) {
        coin::NodeClient node(context_.settings.nodes);
        payments::Sender sender({database, node, context_.signer(), context_.coin},
                                context_.outbox);
        std::string last_error;
        while (!stopping_) {
            const auto finished = sender.step();
            report("sending payments", finished ? "" : finished.error().text.english(), last_error);
            if (finished && !finished->empty()) {
                context_.intake.mark_changed(*finished);
                notify_changed();
            }
            sender.wait();
        }
    }

    void run_intake() {
        // Whether a bonus may be accepted depends on whether the index is behind.
        indexer_started_.wait(false);
        while (!stopping_) {
            context_.intake.store_queued();
        }
    }

    void notify_changed() {
        changed_ = true;
        context_.wake_responder();
    }

    void run_responses(sql::Database& database, const std::function<bool()>& stop_requested,
                       const std::function<void(std::string_view)>& log) {
        uint64_t streams_due_ms = 0;
        uint64_t rested_ms = 0;
        while (!stop_requested()) {
            context_.intake.poll(database);
            const uint64_t began_ms = store::now_ms();
            // Changes come with every block. Slow polls must not take most of a processor.
            const bool changed = began_ms >= rested_ms && changed_.exchange(false);
            context_.poll_waiters(database, changed);
            if (changed) {
                rested_ms = began_ms + 5 * (std::max(store::now_ms(), began_ms + 1) - began_ms - 1);
            }
            if (began_ms >= streams_due_ms) {
                context_.live.respond_due(began_ms);
                streams_due_ms = began_ms + RESPONSE_TICK_MS;
            }
            for (const std::string& line : log_lines_.drain()) {
                log(line);
            }
            context_.wait_for_work(RESPONSE_TICK_MS);
        }
    }

    Context& context_;
    std::atomic<bool> stopping_ = false;
    std::atomic<bool> indexer_started_ = false;
    std::atomic<bool> changed_ = false;  ///< True if a payment has finished since the last poll.
    Inbox<std::string> log_lines_{LOG_LINES_QUEUED_MAX};
};

}  // namespace

sql::DbResult<EngineConnections> EngineConnections::open(sql::Pool& pool) {
    TRY(auto indexer, pool.acquire());
    TRY(auto sender, pool.acquire());
    TRY(auto responses, pool.acquire());
    return EngineConnections{std::move(indexer), std::move(sender), std::move(responses)};
}

void run_payment_engine(Context& context, const EngineConnections& connections,
                        const std::function<bool()>& stop_requested,
                        const std::function<void(std::string_view)>& log) {
    // Everything that the indexer writes can be read from the ledger again.
    const auto set_durable = [&](bool durable) {
        if (const auto set = connections.indexer->set_durable(durable); !set) {
            log(set.error().text.english());
        }
    };
    set_durable(false);
    PaymentEngine(context).run(connections, stop_requested, log);
    set_durable(true);
}

}  // namespace otento::api
