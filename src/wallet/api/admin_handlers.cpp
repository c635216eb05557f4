// Handlers with which administrators manage the coin supply and bonus allowances.
#include <wallet/api/routes.hpp>

#include <wallet/payments/admin.hpp>

namespace otento::api {
namespace {

constexpr Field SUPPLY_MESSAGE_FIELD{"message",
                                     "An explanation that the user sees in their history", false};
constexpr std::string_view SUPPLY_RESPONSE =
    "The payment that mints or burns the coins. If the amount exceeds what remains of your "
    "approval limit, the response is instead a proposal with the state 'proposed', which a second "
    "administrator must approve. Send an Idempotency-Key header so that a retry has no further "
    "effect.";

template <payments::Kind KIND>
HandlerResult post_supply_change(Request& request) {
    TRY(const auto submission,
        payments::change_supply(request.admin_context(), KIND, request.value("person"),
                                request.value("amount"), request.value("message")));
    return respond_to_submission(request, submission);
}

template <payments::Kind KIND>
HandlerResult post_coin_control(Request& request) {
    TRY(const auto submission, payments::control_coin(request.admin_context(), KIND));
    return respond_to_submission(request, submission);
}

HandlerResult post_allowances(Request& request) {
    const auto user_ids =
        request.values.contains("people") ? std::optional(request.list) : std::nullopt;
    TRY(const auto submission,
        payments::grant_allowances(request.admin_context(), user_ids, request.value("amount")));
    return respond_to_submission(request, submission);
}

}  // namespace

void add_admin_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/mint",
         .access = Access::admin,
         .description = "Mint new coins into a user's account",
         .fields = {{"person", "The user's ID"}, {"amount", AMOUNT_FIELD}, SUPPLY_MESSAGE_FIELD},
         .response_description = SUPPLY_RESPONSE,
         .handler = post_supply_change<payments::Kind::mint>});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/burn",
         .access = Access::admin,
         .description = "Burn coins from a user's account permanently",
         .fields = {{"person", "The user's ID"}, {"amount", AMOUNT_FIELD}, SUPPLY_MESSAGE_FIELD},
         .response_description = SUPPLY_RESPONSE,
         .handler = post_supply_change<payments::Kind::burn>});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/allowances",
         .access = Access::admin,
         .description = "Set each user's bonus allowance: how much the user may give as bonuses "
                        "until an administrator starts a new bonus period",
         .fields = {{"people",
                     "The IDs of the users whose allowance is set (default: all active users)",
                     false, true},
                    {"amount", "The allowance for each user, as a decimal string"}},
         .response_description = "The payment that sets the allowances or, if their sum exceeds "
                                 "what remains of your approval limit, a proposal with the state "
                                 "'proposed'. The request needs an Idempotency-Key header.",
         .handler = post_allowances});
    out.push_back({.method = "POST",
                   .path = "/api/admin/period",
                   .access = Access::admin,
                   .description = "Start a new bonus period, expiring all unused allowances",
                   .response_description = PAYMENT_RESPONSE,
                   .handler = post_coin_control<payments::Kind::period>});
    out.push_back({.method = "POST",
                   .path = "/api/admin/pause",
                   .access = Access::admin,
                   .description = "Pause all transfers, bonuses, mints and burns",
                   .response_description = PAYMENT_RESPONSE,
                   .handler = post_coin_control<payments::Kind::pause>});
    out.push_back({.method = "POST",
                   .path = "/api/admin/resume",
                   .access = Access::admin,
                   .description = "Resume payments after a pause",
                   .response_description = PAYMENT_RESPONSE,
                   .handler = post_coin_control<payments::Kind::resume>});
}

}  // namespace otento::api
