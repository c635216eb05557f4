// Coins above a limit are made and taken away by two administrators: one proposes, another one
// agrees.
#pragma once

#include <wallet/api/routes.hpp>

namespace otento::api {

[[nodiscard]] payments::Outcome<bool> needs_two(const Request& request, payments::Kind kind);
/// Answers that somebody has to agree, or what became of it if somebody has.
[[nodiscard]] HandlerResult propose(Request& request, payments::Kind kind);
[[nodiscard]] payments::Outcome<bool> may_alone(sql::Database& database, const uint256& amount);
void add_approval_routes(std::vector<Route>& out);

}  // namespace otento::api
