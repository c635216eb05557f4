#include <server/commands/node_client.hpp>

#include <common/base/printable.hpp>
#include <server/datadir/datadir.hpp>

#include <fmt/core.h>

namespace otento::commands {

Result<std::string, std::string> endpoint_of(const config::CommandLine& line) {
    if (!line.positional.empty()) {
        return line.positional[0];
    }
    if (line.options.datadir.empty()) {
        return Err(std::string("no node was specified: give its endpoint, or --datadir DIR"));
    }
    return datadir::ipc_path(line.options);
}

Result<std::unique_ptr<client::Transport>, std::string> open_node(const std::string& endpoint,
                                                                  uint32_t timeout_ms,
                                                                  const std::string& bearer) {
    auto transport = client::open_transport(
        endpoint, {.timeout_ms = timeout_ms, .bearer = bearer, .accepts_stale = true});
    if (!transport) {
        return Err(transport.error().detail);
    }
    return *std::move(transport);
}

Err<std::string> call_failure(const client::Transport& node, const client::CallError& error,
                              std::string_view advice) {
    return Err(error.responded() ? fmt::format("{}: {}{}", node.endpoint(), error.message, advice)
                                 : error.message);
}

std::string printable_field(jsonrpc::Value object, std::string_view key) {
    return printable(jsonrpc::text_of(object, key));
}

void copy_value(jsonrpc::Value value, jsonrpc::Writer& out) {
    if (value.is_string()) {
        out.string(value.text());
    } else if (value.is_object()) {
        out.begin_object();
        copy_members(value, out);
        out.end_object();
    } else if (value.is_array()) {
        out.begin_array();
        for (const jsonrpc::Value item : value) {
            copy_value(item, out);
        }
        out.end_array();
    } else {
        out.raw(value.raw());
    }
}

void copy_members(jsonrpc::Value object, jsonrpc::Writer& out) {
    for (auto at = object.begin(); at != object.end(); ++at) {
        // The writer does not escape keys, so skip any that would need it. Otento sends none.
        const std::string_view name = at.key();
        if (name.find_first_of("\"\\") == std::string_view::npos && printable(name) == name) {
            out.key(name);
            copy_value(*at, out);
        }
    }
}

}  // namespace otento::commands
