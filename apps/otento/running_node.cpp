#include <apps/otento/running_node.hpp>

#include <common/base/printable.hpp>
#include <common/client/transport.hpp>
#include <server/datadir/datadir.hpp>

#include <fmt/core.h>

namespace otento::apps {

Result<std::string, std::string> endpoint_of(const config::CommandLine& line) {
    if (!line.positional.empty()) {
        return line.positional[0];
    }
    if (line.options.datadir.empty()) {
        return Err(std::string("which node? Name an endpoint, or the data directory"));
    }
    return datadir::ipc_path(line.options);
}

Result<Answers, std::string> ask_node(const std::string& endpoint, std::string_view calls,
                                      uint32_t timeout_ms) {
    auto transport = client::open_transport(endpoint, {.timeout_ms = timeout_ms});
    if (!transport) {
        return Err(transport.error().detail);
    }
    auto answer = (*transport)->exchange(calls);
    if (!answer) {
        return Err(answer.error().detail);
    }
    auto parsed = jsonrpc::parse(*std::move(answer));
    if (!parsed) {
        return Err(fmt::format("{}: {}", (*transport)->endpoint(), to_string(parsed.error())));
    }
    return Answers{.document = *std::move(parsed),
                   .endpoint = std::string((*transport)->endpoint())};
}

std::string shown(jsonrpc::Value object, std::string_view key) {
    return printable(jsonrpc::text_of(object, key));
}

}  // namespace otento::apps
