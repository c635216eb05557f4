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
        "the genesis file names too few administrators: {}. Name at least three, with 'otento "
        "genesis --admin A,B,C' or in config.otento.permissions.accounts. If the network already "
        "runs, keep the file and "
        "add administrators with quorumPermission.assignAdminRole",
        count == 1 ? "the chain has only one network administrator, and if that administrator's "
                     "key is lost, no account can administer the network again"
                   : "the chain has only two network administrators, and if one loses their key, "
                     "the other must wait 30 days for each permission change that needs a vote");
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
