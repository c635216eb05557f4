// Coins above a limit are made and taken away by two administrators: one proposes, another one
// agrees.
#pragma once

#include <wallet/portal/calls.hpp>

namespace otento::portal {

[[nodiscard]] bank::Outcome<bool> needs_two(const Call& call, bank::Kind kind);
/// Answers that somebody has to agree, or what became of it if somebody has.
[[nodiscard]] Given propose(Call& call, bank::Kind kind);
[[nodiscard]] bank::Outcome<bool> may_alone(sql::Database& database, const uint256& amount);
void add_proposal_calls(std::vector<Route>& out);

}  // namespace otento::portal
