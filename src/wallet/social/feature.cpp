#include <wallet/social/feature.hpp>

#include <wallet/social/error_codes.hpp>
#include <wallet/social/handlers.hpp>
#include <wallet/social/post_index.hpp>
#include <wallet/social/supply.hpp>

namespace otento::social {

api::Feature feature() {
    api::Feature out{
        .jobs = {{.name = "post index",
                  .interval_ms = 1'000,
                  .run = [](api::Context&,
                            sql::Database& database) { return index_new_bonuses(database); }},
                 {.name = "post index backlog",
                  .interval_ms = 1'000,
                  .run = [](api::Context&,
                            sql::Database& database) { return advance_post_index(database); },
                  .yields = true},
                 {.name = "circulation",
                  .interval_ms = 10'000,
                  .run = [](api::Context&,
                            sql::Database& database) { return advance_supply(database); },
                  .yields = true}},
        .errors = {{ALLOWANCE_EXCEEDED, 400}, {POST_NOT_FOUND, 404}, {REPORT_NOT_FOUND, 404}}};
    add_post_routes(out.routes);
    add_moderation_routes(out.routes);
    add_statistics_routes(out.routes);
    return out;
}

}  // namespace otento::social
