#include <ledger/permission_genesis/administrators.hpp>

#include <common/base/logger.hpp>

#include <fmt/core.h>

#include <set>

namespace otento::permission_genesis {

std::optional<std::string> administrators_warning(std::span<const Address> administrators) {
    const size_t count = std::set<Address>(administrators.begin(), administrators.end()).size();
    if (count == 0 || count >= ADMINISTRATORS_RECOMMENDED) {
        return std::nullopt;
    }
    return fmt::format(
        "the genesis file names only {}. Name at least three, with 'otento genesis --admin A,B,C' "
        "or in config.otento.permissions.accounts. If the network already runs, keep the file and "
        "add administrators with quorumPermission.assignAdminRole",
        count == 1 ? "one network administrator. If that key is lost, no account can administer "
                     "the network again"
                   : "two network administrators. If one key is lost, every vote takes 30 days");
}

void warn_of_few_administrators(const types::ChainConfig& config) {
    if (!config.permissions) {
        return;
    }
    if (const auto warning = administrators_warning(config.permissions->first_administrators)) {
        logger::warn("genesis", "{}", *warning);
    }
}

}  // namespace otento::permission_genesis
