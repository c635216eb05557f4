#include <server/commands/new_genesis.hpp>

#include <common/jsonrpc/decode.hpp>
#include <ledger/permission_genesis/administrators.hpp>
#include <server/datadir/devnet.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::commands {

namespace {

/// Parses the values of an address flag and removes duplicates.
Result<std::vector<Address>, GenesisFlagError> parse_address_flag(
    std::string_view flag, const std::vector<std::string>& values) {
    std::vector<Address> addresses;
    for (const std::string& text : values) {
        const auto address = jsonrpc::address_from(text);
        if (!address) {
            return Err(GenesisFlagError{
                .text = fmt::format(
                    "invalid value \"{}\" for {}: must be an address, 0x and 40 hexadecimal digits",
                    text, flag)});
        }
        if (std::ranges::find(addresses, *address) == addresses.end()) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

}  // namespace

Result<NewGenesis, GenesisFlagError> new_genesis(const config::ToolOptions& flags) {
    TRY(const auto funded, parse_address_flag("--fund", flags.funded));
    TRY(auto administrators, parse_address_flag("--admin", flags.administrators));
    if (flags.organisation.empty() && !administrators.empty()) {
        return Err(
            GenesisFlagError{.text = "--admin needs --organisation NAME, which enables permissions",
                             .show_usage = true});
    }
    if (!flags.organisation.empty() && administrators.empty()) {
        if (funded.empty()) {
            return Err(GenesisFlagError{.text = "--organisation needs --admin: give the addresses "
                                                "of the network administrators",
                                        .show_usage = true});
        }
        administrators.push_back(funded.front());
    }
    return NewGenesis{
        .json = datadir::sample_genesis(flags.chain_id, funded, flags.organisation, administrators),
        .warning = permission_genesis::administrators_warning(administrators)};
}

}  // namespace otento::commands
