// Handlers for a user's recognition and the administrators' overview.
#include <wallet/social/handlers.hpp>
#include <wallet/social/moderation.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/statistics.hpp>
#include <wallet/social/supply.hpp>

namespace otento::social {
namespace {

struct PersonId : api::Input {
    std::string id = optional("person", "The user's ID; by default your own");
};

Outcome<Recognition> get_recognition(Request& request, const PersonId& in) {
    TRY(const User person,
        users::find_owner(request.database, in.id.empty() ? request.caller().id : in.id));
    TRY_VOID(catch_up(request));
    return read_recognition(request.database, person);
}

struct Months : api::Input {
    uint64_t count =
        number("months", "The number of calendar months; 6 by default", 1, 24).value_or(6);
};
struct ShownOverview : Overview {
    int64_t open_reports = 0;
    bool catching_up = false;
};

void describe(Output& out, const ShownOverview& overview) {
    out.type("Overview").field("users", overview.users).field("circulation", overview.circulation);
    out.field("openReports", overview.open_reports);
    out.field("catchingUp", overview.catching_up, "True while the figures are incomplete");
    out.field("months", overview.months).field("values", overview.values);
    out.field("departments", overview.departments, "By the giver's current department");
}

Outcome<ShownOverview> get_overview(Request& request, const Months& in) {
    sql::Database& database = request.database;
    TRY_VOID(catch_up(request));
    TRY(uint64_t changes, count_supply_changes(database));
    if (changes != 0) {
        request.context.try_await_job(SUPPLY_JOB);
        TRY(changes, count_supply_changes(database));
    }
    TRY(const bool posts_current, is_post_index_current(database));
    TRY(const int64_t open_reports, count_open_reports(database));
    TRY(Overview overview,
        read_overview(database, static_cast<int64_t>(in.count), store::now_ms()));
    return ShownOverview{std::move(overview), open_reports,
                         changes >= SUPPLY_BATCH || !posts_current};
}

}  // namespace

static void describe(Output& out, const ValueTotal& one) {
    out.type("ValueTotal")
        .field("value", one.value)
        .field("count", one.total.count)
        .field("amount", one.total.amount);
}

static void describe(Output& out, const Recognition& recognition) {
    out.type("Recognition").field("receivedCount", recognition.received.count);
    out.field("receivedAmount", recognition.received.amount)
        .field("givenCount", recognition.given_count);
    out.field("values", recognition.values, "The received bonuses");
}

static void describe(Output& out, const MonthTotal& month) {
    out.type("MonthTotal").field("month", month.month).field("givers", month.givers);
    out.field("receivers", month.receivers).field("bonuses", month.bonuses.count);
    out.field("amount", month.bonuses.amount).field("circulation", month.circulation);
}

static void describe(Output& out, const DepartmentTotal& one) {
    out.type("DepartmentTotal").field("department", one.department).field("users", one.users);
    out.field("givers", one.givers)
        .field("count", one.given.count)
        .field("amount", one.given.amount);
}

void add_statistics_routes(api::Routes& routes) {
    routes.get("/api/recognition", Access::user, "recognition", get_recognition,
               "Count the bonuses that a user has given and received, without reactions and "
               "reversed ones");
    routes.get("/api/admin/overview", Access::admin, "overview", get_overview,
               "Get the participation and the circulation of the latest months");
}

}  // namespace otento::social
