// Handlers for a user's recognition and the administrators' overview.
#include <wallet/social/handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/social/moderation.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/statistics.hpp>
#include <wallet/social/supply.hpp>

namespace otento::social {
namespace {

constexpr uint64_t OVERVIEW_MONTHS_DEFAULT = 6;
constexpr uint64_t OVERVIEW_MONTHS_MAX = 24;

/// Writes the members of JSON objects that hold counts and amounts.
struct FigureWriter {
    jsonrpc::Writer& out;
    unsigned decimals;

    void count(std::string_view name, int64_t value) const {
        out.key(name).number(static_cast<uint64_t>(value));
    }
    void amount(std::string_view name, const uint256& value) const {
        out.key(name).string(money::format_amount(value, decimals));
    }
    void values(const std::vector<ValueTotal>& all) const {
        out.key("values").begin_array();
        for (const ValueTotal& one : all) {
            out.begin_object().key("value").string(one.value);
            count("count", one.total.count);
            amount("amount", one.total.amount);
            out.end_object();
        }
        out.end_array();
    }
};

api::HandlerResult get_recognition(api::Request& request) {
    const std::string id = request.value("person");
    TRY(const User person, find_person(request.database, id.empty() ? request.caller().id : id));
    TRY_VOID(catch_up(request.context, request.database));
    TRY(const Recognition recognition, read_recognition(request.database, person));
    jsonrpc::Writer out;
    const FigureWriter figures{out.begin_object(), request.context.coin.decimals};
    figures.count("receivedCount", recognition.received.count);
    figures.amount("receivedAmount", recognition.received.amount);
    figures.count("givenCount", recognition.given_count);
    figures.values(recognition.values);
    return api::json(out.end_object().take());
}

api::HandlerResult get_overview(api::Request& request) {
    sql::Database& database = request.database;
    TRY(const auto months, request.count("months", OVERVIEW_MONTHS_MAX));
    TRY_VOID(catch_up(request.context, database));
    TRY(const bool supply_behind, advance_supply(database));
    TRY(const bool posts_current, is_post_index_current(database));
    TRY(const int64_t open_reports, count_open_reports(database));
    TRY(const Overview overview,
        read_overview(database, static_cast<int64_t>(months.value_or(OVERVIEW_MONTHS_DEFAULT)),
                      payments::now_ms()));
    jsonrpc::Writer out;
    const FigureWriter figures{out.begin_object(), request.context.coin.decimals};
    figures.count("users", overview.users);
    figures.amount("circulation", overview.circulation);
    figures.count("openReports", open_reports);
    out.key("catchingUp").boolean(supply_behind || !posts_current);
    out.key("months").begin_array();
    for (const MonthTotal& month : overview.months) {
        out.begin_object().key("month").string(month.month);
        figures.count("givers", month.givers);
        figures.count("receivers", month.receivers);
        figures.count("bonuses", month.bonuses.count);
        figures.amount("amount", month.bonuses.amount);
        figures.amount("circulation", month.circulation);
        out.end_object();
    }
    out.end_array();
    figures.values(overview.values);
    out.key("departments").begin_array();
    for (const DepartmentTotal& department : overview.departments) {
        out.begin_object().key("department").string(department.department);
        figures.count("users", department.users);
        figures.count("givers", department.givers);
        figures.count("count", department.given.count);
        figures.amount("amount", department.given.amount);
        out.end_object();
    }
    return api::json(out.end_array().end_object().take());
}

}  // namespace

void add_statistics_routes(std::vector<api::Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/recognition",
                   .access = api::Access::user,
                   .description = "Count the bonuses that a user has given and received",
                   .fields = {{"person", "The user's ID; by default your own", false}},
                   .response_description = "The totals, and the received bonuses by company value. "
                                           "Reactions and reversed bonuses do not count.",
                   .handler = get_recognition});
    out.push_back(
        {.method = "GET",
         .path = "/api/admin/overview",
         .access = api::Access::admin,
         .description = "Get the statistics of the latest months",
         .fields = {{"months", "The number of calendar months: 6 by default, at most 24", false}},
         .response_description =
             "Participation and circulation by month, and bonuses by value and by the giver's "
             "current department. The figures are incomplete while 'catchingUp' is true.",
         .handler = get_overview});
}

}  // namespace otento::social
