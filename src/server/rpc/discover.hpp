// The OpenRPC document of rpc.discover (spec.open-rpc.org), made from the table of methods.
#pragma once

#include <server/rpc/method.hpp>

namespace otento::rpc {

/// JSON; methods by name.
[[nodiscard]] std::string openrpc_document(std::vector<Method> methods, std::string_view version);

}  // namespace otento::rpc
