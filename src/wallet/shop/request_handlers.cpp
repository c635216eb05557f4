// Handlers that create, show, pay and cancel payment requests.
#include <wallet/shop/handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/shop/requests.hpp>

namespace otento::shop {
namespace {

void write_request(jsonrpc::Writer& out, const CoinRequest& request, const api::Context& context) {
    out.begin_object();
    out.key("id").string(request.position.id);
    api::write_colleague(out.key("to"), context, request.recipient);
    if (request.payer) {
        api::write_colleague(out.key("payer"), context, *request.payer);
    } else {
        out.key("payer").null();
    }
    out.key("amount").string(money::format_amount(request.terms.amount, context.coin.decimals));
    out.key("note").string(request.terms.note);
    out.key("reusable").boolean(request.terms.reusable);
    out.key("status").string(to_string(request.status));
    out.key("reversed").boolean(request.reversed);
    out.key("paying").boolean(request.paying);
    out.key("timesPaid").number(static_cast<uint64_t>(request.times_paid));
    out.key("atMs").number(static_cast<uint64_t>(request.position.created_ms));
    out.end_object();
}

net::HttpResponse request_response(const api::Context& context, const CoinRequest& request) {
    jsonrpc::Writer out;
    write_request(out, request, context);
    return api::json(out.take());
}

api::HandlerResult post_request(api::Request& request) {
    RequestTerms terms{.note = request.value("note"), .payer_id = request.value("payer")};
    TRY(terms.amount, payments::parse_coin_amount(request.context.coin, request.value("amount")));
    TRY(const auto reusable, request.boolean("reusable"));
    terms.reusable = reusable.value_or(false);
    TRY(const CoinRequest created, create_request(services_for(request), request.caller(), terms,
                                                  request.header("idempotency-key")));
    if (created.payer) {
        request.context.wake_jobs();
    }
    return request_response(request.context, created);
}

api::HandlerResult get_request(api::Request& request) {
    TRY(const CoinRequest found,
        read_request(services_for(request), request.caller(), request.value("id")));
    return request_response(request.context, found);
}

api::HandlerResult get_requests(api::Request& request) {
    TRY(const PageQuery query, read_page_query(request));
    const std::string role = request.value("role");
    if (!role.empty() && role != "mine" && role != "payer") {
        return fail(INVALID_REQUEST, "the field 'role' must be mine or payer");
    }
    TRY(const auto page,
        list_requests(services_for(request), request.caller(),
                      role == "payer" ? RequestRole::payer : RequestRole::recipient, query));
    return page_response(page, [&](jsonrpc::Writer& out, const CoinRequest& one) {
        write_request(out, one, request.context);
    });
}

api::HandlerResult post_request_payment(api::Request& request) {
    const auto spend = [&](const Spending& spending) {
        return pay_request(services_for(request), spending, request.value("id"));
    };
    TRY(const Payment payment, spend_coins(request, spend));
    return api::respond_to_submission(request, {.payment_ids = {payment.id}});
}

api::HandlerResult post_cancellation(api::Request& request) {
    TRY(const CoinRequest canceled,
        cancel_request(services_for(request), request.caller(), request.value("id")));
    return request_response(request.context, canceled);
}

}  // namespace

void add_request_routes(std::vector<api::Route>& out) {
    const api::Field id{"id", "The payment request's ID"};
    constexpr std::string_view REQUEST =
        "The payment request, whose status is open, paid or canceled. Its page is /#/pay/ID.";
    out.push_back(
        {.method = "POST",
         .path = "/api/requests",
         .access = api::Access::user,
         .description = "Request a payment; you may have 100 open requests",
         .fields = {{"amount", api::AMOUNT_FIELD},
                    {"note", "Up to 280 characters, which become the payment's message", false},
                    {"payer", "The ID of the only user who may see and pay the request", false},
                    {"reusable", "true if the request stays open after a payment", false}},
         .response_description = REQUEST,
         .handler = post_request,
         .scope = "pay"});
    out.push_back({.method = "GET",
                   .path = "/api/requests",
                   .access = api::Access::user,
                   .description = "List your payment requests, or those that name you as the payer",
                   .fields = with_paging({{"role", "mine, which is the default, or payer", false}}),
                   .response_description = "A page of payment requests, newest first.",
                   .handler = get_requests});
    out.push_back({.method = "GET",
                   .path = "/api/request",
                   .access = api::Access::user,
                   .description = "Get a payment request",
                   .fields = {id},
                   .response_description = REQUEST,
                   .handler = get_request});
    out.push_back({.method = "POST",
                   .path = "/api/requests/pay",
                   .access = api::Access::user,
                   .description = "Pay a payment request",
                   .fields = {id},
                   .response_description = api::PAYMENT_RESPONSE,
                   .handler = post_request_payment,
                   .scope = "pay",
                   .reads_ledger = true});
    out.push_back({.method = "POST",
                   .path = "/api/requests/cancel",
                   .access = api::Access::user,
                   .description = "Cancel your payment request, or decline one that names you",
                   .fields = {id},
                   .response_description = REQUEST,
                   .handler = post_cancellation,
                   .scope = "pay"});
}

}  // namespace otento::shop
