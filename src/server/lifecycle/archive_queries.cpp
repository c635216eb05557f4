#include <server/lifecycle/archive_queries.hpp>

#include <fmt/core.h>

namespace otento::lifecycle {

std::string ArchivedGeneration::foreign_problem(const sources::LedgerIdentity& own) const {
    const auto check = sources::check_source(
        {"the archive " + location, ledger.value_or(sources::LedgerIdentity{})}, own);
    return check.is_foreign() ? check.problem + "; correct --archive" : "";
}

std::string bootstrap_objection(const ArchiveHead& head, const std::string& archive) {
    if (!head) {
        return {};
    }
    const auto archived = head();
    if (!archived) {
        return "cannot read the archive to check whether the chain already exists: " +
               archived.error();
    }
    if (!*archived) {
        return {};
    }
    return fmt::format(
        "the chain already exists ({0} has its blocks up to {1}), but no member responds. Start "
        "its members. If all their disks are lost, run this on each new node: otento restore "
        "--from {0} --datadir DIR",
        archive, **archived);
}

}  // namespace otento::lifecycle
