#include <wallet/social/feature.hpp>

#include <wallet/social/error_codes.hpp>
#include <wallet/social/handlers.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/supply.hpp>

namespace otento::social {
namespace {

template <Outcome<bool> (*RUN)(sql::Database&)>
Outcome<bool> run_on_database(api::Context&, sql::Database& database) {
    return RUN(database);
}

}  // namespace

api::Feature feature() {
    payments::on_old_bonus_linked.add(refresh_bonus);
    api::Feature out{.jobs = {{.name = POST_INDEX_JOB,
                               .run = run_on_database<update_post_index>,
                               .is_periodic = true},
                              {.name = "post index backlog",
                               .run = run_on_database<advance_post_index>,
                               .yields = true},
                              {.name = SUPPLY_JOB,
                               .interval_ms = 10'000,
                               .run = run_on_database<advance_supply>,
                               .yields = true}},
                     .errors = {{POST_NOT_FOUND, 404}, {REPORT_NOT_FOUND, 404}},
                     .after_bonuses = index_new_bonuses};
    add_post_routes(out.routes);
    add_moderation_routes(out.routes);
    add_statistics_routes(out.routes);
    return out;
}

}  // namespace otento::social
