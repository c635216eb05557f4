// What the publisher of checkpoints reports, as JSON and as Prometheus metrics.
#pragma once

#include <tools/tool_error/tool_error.hpp>

#include <optional>
#include <string>
#include <vector>

namespace otento::attest {

/// The result of the latest request to a member or a witness.
struct CosignerStatus {
    std::string name;  ///< A member's endpoint, or a witness's name in the policy.
    bool asked = false;
    std::optional<ToolError> error = {};  ///< Why it did not cosign; empty if it did.
    /// Whether it has reported another history than the archive's, and has not cosigned since.
    bool conflict = false;
    uint64_t duration_ms = 0;
    /// Why a member did not accept the newest attested checkpoint; empty if it did.
    std::optional<ToolError> delivery_error = {};
};

struct PublisherStatus {
    uint64_t archived_size = 0;    ///< Number of blocks that the publisher has read.
    uint64_t attested_size = 0;    ///< Number of blocks in the newest attested checkpoint.
    uint64_t attested_time_s = 0;  ///< Unix time of that checkpoint; 0 if it is unknown.
    /// Why the latest attempt published no checkpoint; empty if it published one.
    std::optional<ToolError> error = {};
    /// Whether the archive contradicts a checkpoint of this log, or blocks that it had earlier.
    bool archive_conflict = false;
    std::vector<CosignerStatus> members = {};
    std::vector<CosignerStatus> witnesses = {};

    /// Returns the errors of the attempt and of all members and witnesses, without repetitions.
    [[nodiscard]] std::vector<ToolError> problems() const;
};

/// Returns whether `code` means that two parties have different histories.
[[nodiscard]] bool is_conflict(const ErrorCode& code);

/// Returns the JSON object `{"attestation": …}` that docs/reference/attestation-formats.md lists.
[[nodiscard]] std::string status_json(const PublisherStatus& status);
/// Returns the status in the Prometheus text format.
[[nodiscard]] std::string status_metrics(const PublisherStatus& status);

}  // namespace otento::attest
