// Builds the OpenRPC document (spec.open-rpc.org) that rpc.discover returns, from the method table.
#pragma once

#include <server/rpc/method.hpp>

namespace otento::rpc {

/// Returns the OpenRPC document for `methods` as JSON, with the methods sorted by name.
[[nodiscard]] std::string openrpc_document(std::vector<Method> methods, std::string_view version);

}  // namespace otento::rpc
