// Why a node cannot cosign a checkpoint or make a proof.
#pragma once

#include <common/base/result.hpp>
#include <ledger/chain/chain_view.hpp>

#include <string>
#include <variant>

namespace otento::attestor {

enum class Problem : uint8_t {
    invalid_request,
    beyond_head,
    tree_not_ready,
    cosigning_refused,
    origin_mismatch,
    checkpoint_mismatch,
    not_set_up,
    not_attested_yet,
    transaction_not_found,
    proof_too_large,
};

struct Rejection {
    Problem problem = Problem::invalid_request;
    std::string text;
};

/// A rejected request, or data that this node cannot read.
using Failure = std::variant<Rejection, chain::ReadFault>;

[[nodiscard]] inline Err<Failure> reject(Problem problem, std::string text) {
    return Err(Failure(Rejection{problem, std::move(text)}));
}

/// Returns the failure's message for the client.
[[nodiscard]] inline const std::string& text_of(const Failure& failure) {
    return std::visit([](const auto& cause) -> const std::string& { return cause.text; }, failure);
}

}  // namespace otento::attestor
