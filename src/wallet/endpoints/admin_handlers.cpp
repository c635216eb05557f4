// Handlers with which administrators manage the coin supply and bonus allowances.
#include <wallet/endpoints/handlers.hpp>

#include <wallet/approvals/admin.hpp>

namespace otento::endpoints {
namespace {

using payments::Kind;

struct SupplyChange : Input {
    std::string person = required("person", "The user's ID");
    std::string amount = required("amount", api::AMOUNT_FIELD);
    std::string message = optional("message", "An explanation that the user sees in their history");
};

template <Kind KIND>
Outcome<api::Operation> post_supply_change(Request& request, const SupplyChange& in) {
    TRY(const auto submission,
        approvals::change_supply(request.admin_context(), KIND, in.person, in.amount, in.message));
    return api::respond_to_submission(request, submission);
}

template <Kind KIND>
Outcome<api::Operation> post_coin_control(Request& request) {
    TRY(const auto submission, approvals::control_coin(request.admin_context(), KIND));
    return api::respond_to_submission(request, submission);
}

struct Allowances : Input {
    std::optional<std::vector<std::string>> people =
        optional_list("people", "The IDs of the users; by default all active users");
    std::string amount = required("amount", "The allowance for each user, as a decimal string");
};

Outcome<api::Operation> post_allowances(Request& request, const Allowances& in) {
    TRY(const auto submission,
        approvals::grant_allowances(request.admin_context(), in.people, in.amount));
    return api::respond_to_submission(request, submission);
}

}  // namespace

void add_admin_routes(api::Routes& routes) {
    constexpr api::RouteOptions LIMITED{
        .details = "Above the rest of your approval limit, the response is a proposal.",
        .key = Key::required};
    routes.post("/api/admin/mint", Access::admin, "mint", post_supply_change<Kind::mint>,
                "Mint new coins into a user's account", LIMITED);
    routes.post("/api/admin/burn", Access::admin, "burn", post_supply_change<Kind::burn>,
                "Burn coins from a user's account permanently", LIMITED);
    routes.post("/api/admin/allowances", Access::admin, "grantAllowances", post_allowances,
                "Set how much each user may give as bonuses until the next bonus period", LIMITED);
    routes.post("/api/admin/period", Access::admin, "beginPeriod", post_coin_control<Kind::period>,
                "Start a new bonus period, expiring all unused allowances", {.key = Key::required});
    routes.post("/api/admin/pause", Access::admin, "pause", post_coin_control<Kind::pause>,
                "Pause all transfers, bonuses, mints and burns", {.key = Key::required});
    routes.post("/api/admin/resume", Access::admin, "resume", post_coin_control<Kind::resume>,
                "Resume payments after a pause", {.key = Key::required});
}

}  // namespace otento::endpoints
