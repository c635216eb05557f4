// The files of the block explorer, which the node serves on its HTTP port
// (docs/how-to/use-the-explorer.md).
#pragma once

#include <common/net/page.hpp>

namespace otento::rpc {

[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;

}  // namespace otento::rpc
