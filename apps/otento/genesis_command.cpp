// otento genesis: a document to begin a ledger with, on standard output.
#include <apps/shared/commands.hpp>

#include <common/jsonrpc/decode.hpp>
#include <ledger/permission_genesis/administrators.hpp>
#include <server/datadir/devnet.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::apps {
namespace {

/// Parses the values of an address flag and removes duplicates.
Result<std::vector<Address>, std::string> parse_address_flag(
    std::string_view flag, const std::vector<std::string>& values) {
    std::vector<Address> addresses;
    for (const std::string& text : values) {
        const auto address = jsonrpc::address_from(text);
        if (!address) {
            return Err(fmt::format(
                "invalid value \"{}\" for {}: must be an address, 0x and 40 hexadecimal digits",
                text, flag));
        }
        if (std::ranges::find(addresses, *address) == addresses.end()) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

}  // namespace

int run_genesis(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    const auto funded = parse_address_flag("--fund", tool.funded);
    auto administrators = parse_address_flag("--admin", tool.administrators);
    if (!funded || !administrators) {
        return misused(funded ? administrators.error() : funded.error());
    }
    if (tool.organisation.empty() && !administrators->empty()) {
        return misused("--admin needs --organisation NAME, which enables permissions",
                       line.command);
    }
    if (!tool.organisation.empty() && administrators->empty()) {
        if (funded->empty()) {
            return misused("--organisation needs --admin with the administrators' addresses",
                           line.command);
        }
        administrators->push_back(funded->front());
    }
    if (const auto warning = permission_genesis::administrators_warning(*administrators)) {
        fmt::print(stderr, "warning: {}\n", *warning);
    }
    fmt::print("{}",
               datadir::sample_genesis(tool.chain_id, *funded, tool.organisation, *administrators));
    return 0;
}

}  // namespace otento::apps
