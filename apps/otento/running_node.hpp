// What a subcommand asks a running node.
#pragma once

#include <common/jsonrpc/response.hpp>
#include <ledger/config/command_line.hpp>

#include <string>

namespace otento::apps {

/// What the user named, else the socket of the data directory.
[[nodiscard]] Result<std::string, std::string> endpoint_of(const config::CommandLine& line);

struct Answers {
    jsonrpc::Document document;
    std::string endpoint;  ///< Whole: a URL where HOST:PORT was given.
};
/// The answers to a batch, or why there are none.
[[nodiscard]] Result<Answers, std::string> ask_node(const std::string& endpoint,
                                                    std::string_view calls, uint32_t timeout_ms);

/// What a node says, fit for a terminal.
[[nodiscard]] std::string shown(jsonrpc::Value object, std::string_view key);

}  // namespace otento::apps
