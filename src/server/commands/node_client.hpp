// Sends a subcommand's JSON-RPC requests to a running node.
#pragma once

#include <common/client/call.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <ledger/config/command_line.hpp>

#include <string>

namespace otento::commands {

/// Returns the endpoint on the command line, or else the IPC socket in the data directory.
[[nodiscard]] Result<std::string, std::string> endpoint_of(const config::CommandLine& line);

/// Returns a transport to a node that responds from its own chain, even without a majority.
[[nodiscard]] Result<std::unique_ptr<client::Transport>, std::string> open_node(
    const std::string& endpoint, uint32_t timeout_ms, const std::string& bearer = {});

/// Returns the message for a failed call. It ends with `advice` if the node responded.
[[nodiscard]] Err<std::string> call_failure(const client::Transport& node,
                                            const client::CallError& error,
                                            std::string_view advice = {});

/// Returns the text of a JSON field with control characters escaped, so that it is safe to print.
[[nodiscard]] std::string printable_field(jsonrpc::Value object, std::string_view key);

/// Writes a parsed JSON value, or the members of an object, again.
void copy_value(jsonrpc::Value value, jsonrpc::Writer& out);
void copy_members(jsonrpc::Value object, jsonrpc::Writer& out);

}  // namespace otento::commands
