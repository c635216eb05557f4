// Connects a member's attestor to the rest of the node.
#pragma once

#include <cluster/sync/requests.hpp>
#include <ledger/attestor/attestor.hpp>
#include <server/lifecycle/generation_watch.hpp>
#include <server/runtime/ledger_host.hpp>

#include <string>

namespace otento::lifecycle {

/// Returns why a member must not cosign checkpoints at present, or an empty string. A member
/// whose chain merely differs from its peers' does cosign, so that the publisher sees both roots.
/// @param exclusion  Why the node is no longer a member; empty if it is one.
[[nodiscard]] std::string cosigning_obstacle(const runtime::LedgerHost& ledger,
                                             const GenerationWatch& generation,
                                             std::string exclusion);

/// Cosigns the tree that a joining node has requested, and proves which block is its last.
[[nodiscard]] sync::HeadCosignature cosign_head(attestor::Attestor& member,
                                                const chain::ChainView& view,
                                                const sync::GetCosignature& request);

}  // namespace otento::lifecycle
