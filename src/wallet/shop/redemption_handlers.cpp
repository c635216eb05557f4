// Handlers that redeem rewards, and that let administrators fulfill, refund and export redemptions.
#include <wallet/shop/handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/shop/redemption_export.hpp>
#include <wallet/shop/redemptions.hpp>

#include <fmt/format.h>

namespace otento::shop {
namespace {

/// Chooses the payment that the fields `state` and `failure` of a redemption describe.
enum class Reported { payment, refund };

const RedemptionPayment& reported_payment(const Redemption& redemption, Reported reported) {
    return reported == Reported::refund && redemption.refund ? *redemption.refund
                                                             : redemption.payment;
}

void write_redemption(jsonrpc::Writer& out, const api::Context& context,
                      const Redemption& redemption, Reported reported) {
    const RedemptionPayment& payment = reported_payment(redemption, reported);
    const bool refund_failed =
        redemption.refund && redemption.refund->state == Payment::State::failed;
    out.begin_object();
    out.key("id").string(redemption.position.id);
    out.key("reward").begin_object().key("id").string(redemption.reward_id);
    out.key("name").string(redemption.reward_name);
    out.key("emoji").string(redemption.reward_emoji).end_object();
    api::write_colleague(out.key("user"), context, redemption.user);
    out.key("price").string(money::format_amount(redemption.price, context.coin.decimals));
    out.key("note").string(redemption.note);
    out.key("atMs").number(static_cast<uint64_t>(redemption.position.created_ms));
    out.key("status").string(to_string(redemption.status()));
    out.key("reason").string(refund_failed ? "" : redemption.reason);
    out.key("refundFailure").string(refund_failed ? redemption.refund->failure : "");
    out.key("state").string(payments::to_string(payment.state));
    out.key("failure").string(payment.state == Payment::State::sending && payment.failure.empty()
                                  ? api::waiting_reason(context.outbox.status())
                                  : payment.failure);
    out.key("transaction").string(payment.transaction);
    out.end_object();
}

net::HttpResponse redemption_response(const api::Context& context, const Redemption& redemption,
                                      Reported reported) {
    jsonrpc::Writer out;
    write_redemption(out, context, redemption, reported);
    net::HttpResponse response = api::json(out.take());
    if (reported_payment(redemption, reported).state == Payment::State::sending) {
        response.status = 202;
    }
    return response;
}

api::HandlerResult await_redemption(const api::Request& request, const Redemption& redemption,
                                    Reported reported) {
    return respond_when_finished(request,
                                 [&context = request.context, id = redemption.position.id,
                                  reported](sql::Database& database) -> Outcome<net::HttpResponse> {
                                     TRY(const Redemption current,
                                         settle_redemption(services_for(context, database), id));
                                     return redemption_response(context, current, reported);
                                 });
}

net::HttpResponse redemptions_response(const api::Context& context, const Page<Redemption>& page) {
    return page_response(page, [&](jsonrpc::Writer& out, const Redemption& redemption) {
        write_redemption(out, context, redemption, Reported::payment);
    });
}

api::HandlerResult post_redemption(api::Request& request) {
    RewardOrder order{.reward_id = request.value("reward"), .note = request.value("note")};
    TRY(order.price, payments::parse_coin_amount(request.context.coin, request.value("price")));
    const auto spend = [&](const Spending& spending) {
        return redeem(services_for(request), spending, order);
    };
    TRY(const Redemption redemption, spend_coins(request, spend));
    return await_redemption(request, redemption, Reported::payment);
}

api::HandlerResult get_own_redemptions(api::Request& request) {
    TRY(const PageQuery query, read_page_query(request));
    TRY(const auto page, list_own_redemptions(services_for(request), request.caller(), query));
    return redemptions_response(request.context, page);
}

api::HandlerResult get_all_redemptions(api::Request& request) {
    TRY(const PageQuery query, read_page_query(request));
    const std::string name = request.value("status");
    const auto status = redemption_status_from(name);
    if (!status && !name.empty()) {
        return fail(INVALID_REQUEST, "the field 'status' must be paying, failed, open, fulfilled, refunding or refunded");
    }
    TRY(const auto page, list_redemptions(services_for(request), status, query));
    return redemptions_response(request.context, page);
}

api::HandlerResult post_fulfillment(api::Request& request) {
    TRY_VOID(check_index_recovered(request.context));
    TRY(const Redemption redemption,
        fulfill_redemption(request.admin_context(), request.value("id")));
    request.context.wake_jobs();
    return redemption_response(request.context, redemption, Reported::payment);
}

api::HandlerResult post_refund(api::Request& request) {
    const RefundOrder order{.redemption_id = request.value("id"),
                            .reason = request.value("reason")};
    TRY(const RefundResult result, refund_redemption(request.admin_context(), order));
    if (!result.proposal_id.empty()) {
        return api::respond_to_submission(request, {.proposal_id = result.proposal_id});
    }
    return await_redemption(request, result.redemption, Reported::refund);
}

api::HandlerResult get_redemptions_csv(api::Request& request) {
    const std::string month = request.value("month");
    TRY(const money::Table table,
        export_redemptions(services_for(request), month, request.language()));
    net::HttpResponse out = api::json(money::write_csv(table));
    out.content_type = "text/csv; charset=utf-8";
    out.headers.emplace_back("Content-Disposition",
                             fmt::format("attachment; filename=\"redemptions-{}.csv\"", month));
    return out;
}

constexpr std::string_view REDEMPTION_PAGE =
    "A page of redemptions, newest first. The field 'status' is paying, failed, open, fulfilled, "
    "refunding or refunded.";

void add_admin_redemption_routes(std::vector<api::Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/redemptions",
         .access = api::Access::admin,
         .description = "List all users' redemptions",
         .fields = with_paging({{"status", "Selects the redemptions with this status", false}}),
         .response_description = REDEMPTION_PAGE,
         .handler = get_all_redemptions});
    out.push_back({.method = "POST",
                   .path = "/api/admin/redemptions/fulfill",
                   .access = api::Access::admin,
                   .description = "Record that a user has received a reward",
                   .fields = {{"id", "The redemption's ID"}},
                   .response_description = "The redemption.",
                   .handler = post_fulfillment});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/redemptions/refund",
         .access = api::Access::admin,
         .description = "Return a redemption's price to its user, and its item to the stock",
         .fields = {{"id", "The redemption's ID"},
                    {"reason", "Up to 280 characters, which the user can read"}},
         .response_description =
             "The redemption with the refund's state: sending, done or failed. The request "
             "needs an Idempotency-Key header; a new key retries a failed refund.",
         .handler = post_refund});
    out.push_back({.method = "GET",
                   .path = "/api/admin/redemptions.csv",
                   .access = api::Access::admin,
                   .description = "Export a month's redemptions and refunds for payroll",
                   .fields = {{"month", "A month in the company's time zone, such as 2027-01"}},
                   .response_description =
                       "A UTF-8 CSV file. A refund is a line of the month in which it was made.",
                   .handler = get_redemptions_csv,
                   .content_type = "text/csv"});
}

}  // namespace

void add_redemption_routes(std::vector<api::Route>& out) {
    out.push_back(
        {.method = "POST",
         .path = "/api/redemptions",
         .access = api::Access::user,
         .description = "Exchange coins for a reward",
         .fields = {{"reward", "The reward's ID"},
                    {"price", "The price that you have seen; the request fails if it has changed"},
                    {"note", "Up to 280 characters for the administrators, such as a size", false}},
         .response_description =
             "The redemption, whose state is sending, done or failed. The request needs an "
             "Idempotency-Key header; repeating it with the same key returns the same redemption.",
         .handler = post_redemption,
         .scope = "pay",
         .reads_ledger = true});
    out.push_back({.method = "GET",
                   .path = "/api/redemptions",
                   .access = api::Access::user,
                   .description = "List your redemptions",
                   .fields = with_paging(),
                   .response_description = REDEMPTION_PAGE,
                   .handler = get_own_redemptions});
    add_admin_redemption_routes(out);
}

}  // namespace otento::shop
