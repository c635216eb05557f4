// The routes and background jobs of slash commands and chat links.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::chat {

[[nodiscard]] api::Feature feature();

}  // namespace otento::chat
