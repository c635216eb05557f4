// The routes of the history, the feed and proofs.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::history {

[[nodiscard]] api::Feature feature();

}  // namespace otento::history
