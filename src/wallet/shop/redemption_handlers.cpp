// Handlers that redeem rewards, and that let administrators fulfill, refund and export redemptions.
#include <wallet/shop/handlers.hpp>
#include <wallet/shop/redemption_export.hpp>
#include <wallet/shop/redemptions.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

struct ShownRedemption : Redemption {
    bool shows_refund = false;  ///< True if `state` and `failure` describe the refund.
};

void describe(Output& out, const ShownRedemption& one) {
    const RedemptionPayment& payment = one.shows_refund && one.refund ? *one.refund : one.payment;
    const bool refund_failed = one.refund && one.refund->state == Payment::State::failed;
    out.type("Redemption").field("id", one.position.id).object("reward", [&] {
        out.type("RedeemedReward")
            .field("id", one.reward_id)
            .field("name", one.reward_name)
            .field("emoji", one.reward_emoji);
    });
    out.field("user", one.user)
        .field("price", one.price)
        .field("note", one.note)
        .field("atMs", one.position.created_ms);
    out.field("status", api::OneOf{to_string(one.status()), REDEMPTION_STATUS_NAMES});
    out.field("reason", refund_failed ? "" : one.reason);
    out.field("refundFailure", refund_failed ? one.refund->failure : Message());
    api::payment_state_fields(out, payment.state, payment.failure)
        .field("transaction", payment.transaction);
}

api::Sent<ShownRedemption> await_redemption(const Request& request, const Redemption& redemption,
                                            bool shows_refund) {
    return request.await<ShownRedemption>(
        [&context = request.context, id = redemption.position.id,
         shows_refund](sql::Database& database) -> Outcome<ShownRedemption> {
            TRY(Redemption current, settle_redemption(services_for(context, database), id));
            return ShownRedemption{std::move(current), shows_refund};
        });
}

struct OrderFields : api::Input {
    RewardOrder order{
        .reward_id = required("reward", "The reward's ID"),
        .price =
            amount("price", "The price that you have seen; the request fails if it has changed"),
        .note = optional("note", "Up to 280 characters for the administrators, such as a size")};
};

Outcome<api::Sent<ShownRedemption>> post_redemption(Request& request, const OrderFields& in) {
    TRY(const Redemption redemption, spend_coins(request, [&](const Spending& spending) {
            return redeem(services_for(request), spending, in.order);
        }));
    return await_redemption(request, redemption, false);
}

/// Returns the page that `read` returns. If one of its rows is out of date, a job first updates it.
Outcome<Page<ShownRedemption>> settled_page(
    const Request& request, const std::function<Outcome<Page<Redemption>>()>& read) {
    TRY(Page<Redemption> page, read());
    if (const auto stale = std::ranges::find_if_not(page.items, &Redemption::is_settled);
        stale != page.items.end()) {
        const bool has_finished = stale->stored_status == RedemptionStatus::paying ||
                                  stale->stored_status == RedemptionStatus::refunding;
        request.context.try_await_job(has_finished ? REDEMPTION_JOB : RESTORE_JOB);
        TRY(page, read());
    }
    return Page<ShownRedemption>{api::views_of<ShownRedemption>(std::move(page.items)),
                                 std::move(page.next)};
}

Outcome<Page<ShownRedemption>> get_own_redemptions(Request& request, const api::Paging& in) {
    TRY(const PageQuery query, page_query(in));
    return settled_page(
        request, [&] { return list_own_redemptions(request.database, request.caller(), query); });
}

struct StatusPage : api::Paging {
    std::optional<RedemptionStatus> status = redemption_status_from(
        choice("status", "Selects the redemptions with this status", REDEMPTION_STATUS_NAMES));
};

Outcome<Page<ShownRedemption>> get_all_redemptions(Request& request, const StatusPage& in) {
    TRY(const PageQuery query, page_query(in));
    TRY(auto page, settled_page(request, [&] {
            return list_redemptions(request.database, in.status, query);
        }));
    std::erase_if(page.items,
                  [&](const Redemption& one) { return in.status && one.status() != *in.status; });
    return page;
}

struct RedemptionId : api::Input {
    std::string id = required("id", "The redemption's ID");
};

Outcome<ShownRedemption> post_fulfillment(Request& request, const RedemptionId& in) {
    TRY_VOID(check_index_recovered(request.context));
    TRY(Redemption redemption, fulfill_redemption(request.admin_context(), in.id));
    request.context.wake_jobs();
    return ShownRedemption{std::move(redemption)};
}

struct RefundFields : RedemptionId {
    std::string reason = required("reason", "Up to 280 characters, which the user can read");
};
using RefundOrProposal = api::Sent<ShownRedemption, api::Progress>;

Outcome<RefundOrProposal> post_refund(Request& request, const RefundFields& in) {
    TRY(const RefundResult result, refund_redemption(request.admin_context(), {in.id, in.reason}));
    return result.proposal_id.empty()
               ? RefundOrProposal(await_redemption(request, result.redemption, true))
               : RefundOrProposal(
                     request.send(api::progress_of({.proposal_id = result.proposal_id})));
}

struct Month : api::Input {
    std::string month = required("month", "A month in the company's time zone, such as 2027-01");
};

Outcome<net::HttpResponse> get_redemptions_csv(Request& request, const Month& in) {
    // Without the job, the file could lack a refund that a database restore has lost.
    TRY_VOID(request.context.await_job(RESTORE_JOB, 20'000));
    TRY(const money::Table table,
        export_redemptions(services_for(request), in.month, request.language()));
    return api::csv_download(table, fmt::format("redemptions-{}.csv", in.month));
}

}  // namespace

void add_redemption_routes(api::Routes& routes) {
    routes.post("/api/redemptions", Access::user, "redeem", post_redemption,
                "Exchange coins for a reward",
                {.key = api::Key::required, .scope = "pay", .reads_ledger = true});
    routes.get("/api/redemptions", Access::user, "redemptions", get_own_redemptions,
               "List your redemptions, newest first");
    routes.get("/api/admin/redemptions", Access::admin, "allRedemptions", get_all_redemptions,
               "List all users' redemptions, newest first");
    routes.post("/api/admin/redemptions/fulfill", Access::admin, "fulfillRedemption",
                post_fulfillment, "Record that a user has received a reward");
    routes.post("/api/admin/redemptions/refund", Access::admin, "refundRedemption", post_refund,
                "Return a redemption's price to its user, and its item to the stock",
                {.details = "The state is the refund's. A new key retries a failed refund.",
                 .key = api::Key::required});
    routes.get("/api/admin/redemptions.csv", Access::admin, "exportRedemptions",
               get_redemptions_csv, "Export a month's redemptions and refunds for payroll",
               {.details = "A refund is a line of the month in which it was made.",
                .reads_ledger = true,
                .content_type = "text/csv"});
}

}  // namespace otento::shop
