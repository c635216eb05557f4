#include <wallet/notify/service.hpp>

#include <common/base/clock.hpp>
#include <wallet/notify/error_codes.hpp>
#include <wallet/notify/message_sender.hpp>
#include <wallet/users/user_emails.hpp>

#include <algorithm>

namespace otento::notify {
namespace {

/// How often the collector checks in memory whether the index has advanced.
constexpr std::chrono::milliseconds COLLECTOR_TICK{200};
/// While it is behind, the collector rests for this multiple of each round's duration.
constexpr uint64_t REST_FACTOR = 3;
constexpr uint64_t REST_MAX_MS = 500;
/// The rest while a payroll is being sent, whose payments matter more than its notifications.
constexpr uint64_t BULK_REST_MS = 1'000;
constexpr uint64_t ERROR_PAUSE_MS = 1'000;
constexpr uint64_t CLEANUP_INTERVAL_MS = 60'000;
/// The most notifications that one round reports to open pages.
constexpr int64_t ANNOUNCED_AT_ONCE_MAX = 2'000;
/// The pause after a bulk message, which leaves the database to payments.
constexpr uint64_t BULK_PAUSE_MS = 20;
/// The same for Slack, whose users.lookupByEmail allows about 50 calls per minute.
constexpr uint64_t SLACK_BULK_PAUSE_MS = 1'300;

}  // namespace

Service::Service(Options options)
    : options_(std::move(options)), slack_(options_.slack, [this] { return stopping_.closed(); }) {}

Service& Service::of(const api::Context& context) {
    ASSERT(context.settings.notifier != nullptr);
    return static_cast<Service&>(*context.settings.notifier);
}

void Service::wake(api::Context& context) {
    if (!started_.exchange(true)) {
        static_cast<void>(threads_.try_post([this, &context] { run_collector(context); }));
    }
    static_cast<void>(wakeup_.try_push(true));
}

void Service::stop() {
    stopping_.close();
    wakeup_.close();
    threads_.stop();
}

void Service::pause(uint64_t ms) {
    static_cast<void>(stopping_.wait_for(std::chrono::milliseconds(ms)));
}

void Service::report(Error error) {
    error_.with([&](auto& latest) { latest = std::move(error); });
}

std::optional<Error> Service::take_error() {
    return error_.with([](auto& latest) { return std::exchange(latest, std::nullopt); });
}

void Service::run_collector(api::Context& context) {
    Progress progress;
    bool has_more = false;
    while (!stopping_.closed()) {
        const bool woken = has_more || !wakeup_.wait_for(COLLECTOR_TICK).empty();
        const payments::IndexStatus index = context.outbox.status();
        if (index.recovering) {
            progress.recovered_block.reset();
        } else if (!progress.recovered_block) {
            progress.recovered_block = index.indexed;
            progress.change_count.reset();
        }
        if (!woken && (index.recovering || progress.change_count == context.change_count.load())) {
            continue;
        }
        const uint64_t began_ns = SystemClock().monotonic_ns();
        const auto round = run_round(context, progress);
        const uint64_t elapsed_ms = (SystemClock().monotonic_ns() - began_ns) / 1'000'000;
        if (!round) {
            report(round.error());
        }
        has_more = round && *round;
        const uint64_t rest_ms = context.outbox.is_sending_bulk()
                                     ? BULK_REST_MS
                                     : std::min(REST_FACTOR * elapsed_ms, REST_MAX_MS);
        pause(round ? rest_ms : ERROR_PAUSE_MS);
    }
}

Outcome<bool> Service::collect(api::Context& context, sql::Database& database,
                               std::initializer_list<Queue> queues, Progress& progress) const {
    bool has_more = false;
    for (const Queue queue : queues) {
        TRY(const Batch batch, read_batch(database, queue, progress.recovered_block.value_or(0)));
        TRY_VOID(store_batch(database, batch, options_, context.coin));
        has_more = has_more || batch.has_more;
        if (batch.rewound) {
            progress.recovered_block.reset();
            break;
        }
    }
    return has_more;
}

Outcome<bool> Service::run_round(api::Context& context, Progress& progress) {
    TRY(const auto database, context.database_pool.acquire());
    bool has_more = false;
    const uint64_t change_count = context.change_count;
    if (progress.recovered_block && progress.change_count != change_count) {
        TRY(has_more, collect(context, *database, {Queue::bonuses, Queue::transfers}, progress));
        progress.change_count = has_more ? std::nullopt : std::optional(change_count);
    }
    TRY(PendingWork work, read_pending_work(*database));
    if (work.has_events) {
        TRY_VOID(collect(context, *database, {Queue::single_events, Queue::bulk_events}, progress));
        TRY(work, read_pending_work(*database));
    }
    for (const std::string& destination : work.due_destinations) {
        start_delivery(context, destination);
    }
    // This includes the notifications that other instances have stored.
    const int64_t announced = progress.announced_seq.value_or(work.last_seq);
    const int64_t last = std::min(work.last_seq, announced + ANNOUNCED_AT_ONCE_MAX);
    if (last > announced) {
        TRY(const auto accounts, list_notified_accounts(*database, announced, last));
        context.notified(accounts);
    }
    progress.announced_seq = last;
    if (const uint64_t now = store::now_ms(); now >= progress.cleanup_due_ms) {
        TRY(const bool more_expired, delete_expired(*database, now));
        progress.cleanup_due_ms = more_expired ? 0 : now + CLEANUP_INTERVAL_MS;
        has_more = has_more || more_expired;
    }
    return has_more || work.has_events || last < work.last_seq;
}

void Service::start_delivery(api::Context& context, const std::string& destination) {
    const bool is_slack = destination == SLACK_DESTINATION || destination == CHANNEL_DESTINATION;
    if ((destination == EMAIL_DESTINATION && options_.smtp.url.empty()) ||
        (is_slack && options_.slack.token.empty()) ||
        !busy_destinations_.with([&](auto& busy) { return busy.insert(destination).second; })) {
        return;
    }
    // Only a pool that has stopped rejects the task.
    static_cast<void>(threads_.try_post([this, &context, destination] {
        if (const auto delivered = deliver(context, destination); !delivered) {
            report(delivered.error());
        }
        busy_destinations_.with([&](auto& busy) { busy.erase(destination); });
    }));
}

Outcome<void> Service::deliver(api::Context& context, const std::string& destination) {
    TRY(const auto database, context.database_pool.acquire());
    Transport transport([this] { return stopping_.closed(); });
    const MessageSender sender{*database, options_, context.coin, slack_, transport};
    const auto claim = [&] { return claim_delivery(*database, destination); };
    TRY(auto delivery, sql::transact(*database, claim));
    while (delivery) {
        TRY(Attempt attempt, sender.send(*delivery));
        if (stopping_.closed() && attempt.status == Attempt::Status::unavailable) {
            attempt = {Attempt::Status::deferred};
        }
        if (!attempt.error.empty()) {
            report(Error(DELIVERY_FAILED, attempt.error));
        }
        const bool rests = delivery->bulk;
        // One commit stores the result and claims the next message.
        const auto advance = [&]() -> Outcome<std::optional<Delivery>> {
            TRY_VOID(record_attempt(*database, *delivery, attempt));
            return stopping_.closed() ? std::optional<Delivery>{} : claim();
        };
        TRY(delivery, sql::transact(*database, advance));
        if (rests && delivery && delivery->bulk) {
            pause(destination == SLACK_DESTINATION ? SLACK_BULK_PAUSE_MS : BULK_PAUSE_MS);
        }
    }
    return {};
}

Outcome<std::optional<users::User>> Service::match_chat_user(sql::Database& database,
                                                             const std::string& chat_account) {
    if (options_.slack.token.empty()) {
        return std::optional<users::User>{};
    }
    const auto email = slack_.find_email(chat_account);
    if (!email) {
        return fail(SLACK_UNAVAILABLE, email.error().error);
    }
    auto payee = users::find_payee(database, *email);
    if (!payee && payee.error().code == DATABASE_ERROR) {
        return Err(std::move(payee).error());
    }
    // A former address may belong to another person by now.
    return payee && !payee->is_former_address ? std::optional(std::move(payee->user))
                                              : std::nullopt;
}

Outcome<api::DeliveryCounts> Service::count_deliveries(sql::Database& database) {
    TRY(const OutboxStatus status, read_outbox_status(database, ""));
    return status.counts;
}

}  // namespace otento::notify
