// Handlers that create payments and bonuses, and stream changes.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/store/events.hpp>

#include <charconv>

namespace otento::endpoints {
namespace {

using payments::Payment;

struct Subscribe : Input {
    std::string since = optional("since",
                                 "The field 'changes' of /api/me; the stream reports "
                                 "payment and balance changes made since then");
    std::string feed = optional("feed", "1 to get the event 'feed' for new public bonuses");
    std::string notifications =
        optional("notifications", "1 to get the event 'notification' for your new notifications");
};

Outcome<api::Sent<>> get_live(Request& request, const Subscribe& in) {
    std::string last = request.header("last-event-id");
    last = last.empty() ? in.since : last;
    uint64_t known = request.context.change_count;
    std::from_chars(last.data(), last.data() + last.size(), known);
    request.context.live.subscribe({.account = request.caller().address,
                                    .known = known,
                                    .feed = in.feed == "1",
                                    .respond = request.send.respond,
                                    .notifications = in.notifications == "1"},
                                   store::now_ms());
    return api::Sent<>{};
}

struct Pay : Input {
    std::string to = required("to", "The recipient's user ID");
    uint256 coins = amount("amount", api::AMOUNT_FIELD);
};
struct Transfer : Pay {
    std::string message = optional("message", "A private message to the recipient");
};
struct SingleBonus : Pay {
    std::string message = required("message", "The reason for the bonus, which all users can read");
    std::string category = optional("category", "Up to 32 bytes, such as 'teamwork'");
};

api::PaymentIntake::Done send_payment(const Request& request) {
    return [send = request.send](const Outcome<payments::Accepted>& result) {
        result ? static_cast<void>(send(result->payments[0])) : send.reject(result.error());
    };
}

Outcome<api::Sent<Payment>> post_transfer(Request& request, const Transfer& in) {
    TRY_VOID(request.context.intake.pay(request.caller(),
                                        {.users = {in.to},
                                         .amount = in.coins,
                                         .note = in.message,
                                         .idempotency_key = request.idempotency_key()},
                                        send_payment(request)));
    return api::Sent<Payment>{};
}

Outcome<api::Sent<Payment>> post_bonus(Request& request, const SingleBonus& in) {
    TRY_VOID(request.context.intake.give_bonus({.giver = request.caller(),
                                                .recipients = {in.to},
                                                .amount = in.coins,
                                                .category = in.category,
                                                .message = in.message,
                                                .idempotency_key = request.idempotency_key(),
                                                .fails_in_ledger = true},
                                               send_payment(request)));
    return api::Sent<Payment>{};
}

}  // namespace

void add_payment_routes(api::Routes& routes) {
    routes.post("/api/payments", Access::user, "pay", post_transfer, "Pay another user",
                {.key = Key::required, .scope = "pay", .uses_intake = true});
    routes.post("/api/bonuses", Access::user, "giveBonus", post_bonus,
                "Give another user a bonus from your allowance",
                {.details = "If the allowance is too small, the payment fails.",
                 .key = Key::required,
                 .scope = "bonus",
                 .uses_intake = true});
    routes.get("/api/live", Access::user, "live", get_live,
               "Subscribe to changes of payments and balances, with an EventSource",
               {.is_background = true, .content_type = "text/event-stream"});
}

}  // namespace otento::endpoints
