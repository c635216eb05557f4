// Sends a subcommand's JSON-RPC requests to a running node.
#pragma once

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/config/command_line.hpp>

#include <string>

namespace otento::commands {

/// Returns the endpoint on the command line, or else the IPC socket in the data directory.
[[nodiscard]] Result<std::string, std::string> endpoint_of(const config::CommandLine& line);

/// A node's response to a batch of JSON-RPC requests.
struct BatchResponse {
    jsonrpc::Document document;
    std::string endpoint;  ///< The node's endpoint; a full URL if the user gave HOST:PORT.
};

/// Sends a batch of JSON-RPC requests to a node, and returns the parsed response.
[[nodiscard]] Result<BatchResponse, std::string> call_node(const std::string& endpoint,
                                                           std::string_view batch,
                                                           uint32_t timeout_ms,
                                                           const std::string& bearer = {});

/// Returns the text of a JSON field with control characters escaped, so that it is safe to print.
[[nodiscard]] std::string printable_field(jsonrpc::Value object, std::string_view key);

/// Writes a parsed JSON value, or the members of an object, again.
void copy_value(jsonrpc::Value value, jsonrpc::Writer& out);
void copy_members(jsonrpc::Value object, jsonrpc::Writer& out);

}  // namespace otento::commands
