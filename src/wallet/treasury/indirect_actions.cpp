#include <wallet/treasury/indirect_actions.hpp>

#include <wallet/approvals/proposals.hpp>

#include <algorithm>

namespace otento::treasury {

Outcome<approvals::LimitUsage> read_highest_usage(const Services& services) {
    TRY(auto out,
        approvals::read_limit_usage(services.database, users::TREASURY_ID, services.now_ms));
    if (!out.limit) {
        return out;
    }
    TRY(const auto admins,
        services.database.run(
            "SELECT DISTINCT person FROM deeds WHERE at_ms > $1 AND counted = 1",
            {static_cast<int64_t>(services.now_ms - approvals::APPROVAL_WINDOW_MS)}));
    for (const sql::Row& admin : admins) {
        TRY(const auto usage,
            approvals::read_limit_usage(services.database, admin.text(), services.now_ms));
        out.used = std::max(out.used, usage.used);
    }
    return out;
}

Outcome<std::optional<Submission>> charge_approver(const AdminContext& context,
                                                   approvals::AuditRecord& record) {
    if (record.proposer_id != users::TREASURY_ID) {
        return std::optional<Submission>{};
    }
    TRY(const auto clearance, approvals::clear_supply_change(context, record.action.amount));
    if (clearance != approvals::Clearance::proposal) {
        record.counts_against_limit = clearance == approvals::Clearance::counted;
        return std::optional<Submission>{};
    }
    TRY_VOID(approvals::delete_proposal(context.database, record.request_id));
    TRY(auto proposed, approvals::store_proposal(context, record.request_id, record.action));
    return std::optional(std::move(proposed));
}

}  // namespace otento::treasury
