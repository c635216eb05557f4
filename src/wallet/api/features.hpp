// Lets modules that build on the API add routes, background jobs and error codes to it.
#pragma once

#include <wallet/api/jobs.hpp>
#include <wallet/api/responses.hpp>
#include <wallet/approvals/audit_log.hpp>

namespace otento::api {

/// A kind of proposal that a feature stores, and that /api/admin/approve carries out.
struct ProposalKind {
    std::string_view name;
    /// Carries out an approved proposal, as approvals::ProposalHandler describes.
    Outcome<approvals::Submission> (*carry_out)(Request& request,
                                                const approvals::AuditRecord& record) = nullptr;
    /// Responds to the approval, also if it is repeated.
    Operation (*respond)(const Request& request,
                         const approvals::Submission& submission) = respond_to_submission;
};

struct Feature {
    Routes routes{};
    std::vector<Job> jobs{};
    std::vector<ErrorStatus> errors{};
    /// Serves a protocol that does not fit the route table, and returns true if the request belongs
    /// to it. It must authenticate the request itself. May be null.
    bool (*serve)(Context& context, const net::HttpRequest& http,
                  const net::HttpRespond& respond) = nullptr;
    std::vector<ProposalKind> proposal_kinds{};
    /// Runs after the indexer has stored bonuses, before their requests get responses. May be null.
    Outcome<void> (*after_bonuses)(sql::Database& database) = nullptr;
};

/// Sets the features of this process. Call it once, before any other function of this module.
void install_features(std::vector<Feature> all);
[[nodiscard]] std::span<const Feature> features() noexcept;

}  // namespace otento::api
