// The web page that a node serves at its HTTP port (docs/page.md).
#pragma once

#include <common/net/page.hpp>

namespace otento::rpc {

[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;

}  // namespace otento::rpc
