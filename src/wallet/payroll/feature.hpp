// The routes and background jobs of payroll batches.
#pragma once

#include <wallet/api/features.hpp>

namespace otento::payroll {

[[nodiscard]] api::Feature feature();

}  // namespace otento::payroll
