// Settings are read from text files, and share their error type.
#pragma once

#include <common/text/error.hpp>

namespace otento::config {

using Error = text::Error;

}  // namespace otento::config
