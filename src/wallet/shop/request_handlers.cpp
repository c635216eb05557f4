// Handlers that create, show, pay and cancel payment requests.
#include <wallet/shop/handlers.hpp>
#include <wallet/shop/requests.hpp>

namespace otento::shop {
namespace {

struct TermFields : api::Input {
    RequestTerms terms{
        .amount = amount("amount", api::AMOUNT_FIELD),
        .note = optional("note", "Up to 280 characters, which become the payment's message"),
        .payer_id = optional("payer", "The ID of the only user who may see and pay the request"),
        .reusable =
            flag("reusable", "true if the request stays open after a payment").value_or(false)};
};

Outcome<CoinRequest> post_request(Request& request, const TermFields& in) {
    TRY(CoinRequest created, create_request(services_for(request), request.caller(), in.terms,
                                            request.idempotency_key()));
    if (created.payer) {
        request.context.wake_jobs();
    }
    return created;
}

struct RequestId : api::Input {
    std::string id = required("id", "The payment request's ID");
};

Outcome<CoinRequest> get_request(Request& request, const RequestId& in) {
    return read_request(services_for(request), request.caller(), in.id);
}

struct RolePage : api::Paging {
    bool as_payer = choice("role", "The default is mine", "mine|payer") == "payer";
};

Outcome<Page<CoinRequest>> get_requests(Request& request, const RolePage& in) {
    TRY(const PageQuery query, page_query(in));
    return list_requests(services_for(request), request.caller(),
                         in.as_payer ? RequestRole::payer : RequestRole::recipient, query);
}

Outcome<api::Sent<Payment>> post_request_payment(Request& request, const RequestId& in) {
    TRY(const Payment payment, spend_coins(request, [&](const Spending& spending) {
            return pay_request(services_for(request), spending, in.id);
        }));
    return api::await_payments(request, {payment.id});
}

Outcome<CoinRequest> post_cancellation(Request& request, const RequestId& in) {
    return cancel_request(services_for(request), request.caller(), in.id);
}

}  // namespace

static void describe(Output& out, const CoinRequest& request) {
    out.type("PaymentRequest", "Its page is /#/pay/ID").field("id", request.position.id);
    out.field("to", request.recipient)
        .field("payer", request.payer)
        .field("amount", request.terms.amount);
    out.field("note", request.terms.note).field("reusable", request.terms.reusable);
    out.field("status", api::OneOf{to_string(request.status), "open|paid|canceled"});
    out.field("reversed", request.reversed).field("paying", request.paying);
    out.field("timesPaid", request.times_paid).field("atMs", request.position.created_ms);
}

void add_request_routes(api::Routes& routes) {
    routes.post("/api/requests", Access::user, "requestPayment", post_request,
                "Request a payment; you may have 100 open requests",
                {.key = api::Key::optional, .scope = "pay"});
    routes.get("/api/requests", Access::user, "paymentRequests", get_requests,
               "List your payment requests, or those that name you as the payer, newest first");
    routes.get("/api/request", Access::user, "paymentRequest", get_request,
               "Get a payment request");
    routes.post("/api/requests/pay", Access::user, "payRequest", post_request_payment,
                "Pay a payment request",
                {.key = api::Key::required, .scope = "pay", .reads_ledger = true});
    routes.post("/api/requests/cancel", Access::user, "cancelRequest", post_cancellation,
                "Cancel your payment request, or decline one that names you", {.scope = "pay"});
}

}  // namespace otento::shop
