// The documents through which an operator and the tasks of a fleet on AWS communicate. They are
// stored in S3, so the operator needs no network path to the tasks.
//
//   PREFIX/tasks/TASK.json   the latest report of each task
//   PREFIX/request.json      the operator's pending request, if any
#pragma once

#include <common/aws/s3.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::cloud {

/// The archive's newest block, as `otento archive head --json` prints it.
struct ArchiveHead {
    uint64_t number = 0;
    std::string hash{};
    uint64_t generation = 0;
    uint64_t chain_id = 0;
    friend bool operator==(const ArchiveHead&, const ArchiveHead&) = default;
};
/// Parses the output of `otento archive head --json`. Returns nothing if there is no archive.
[[nodiscard]] Result<std::optional<ArchiveHead>, std::string> read_archive_head(std::string output);

enum class Phase : uint8_t {
    starting,   ///< The node does not respond yet.
    waiting,    ///< The node is not a member, and looks for a cluster.
    restoring,  ///< The task restores the archive, or has done so and waits for the other tasks.
    syncing,    ///< The node is a member, but is not ready.
    in_sync,
    no_leader,  ///< The node is a member that has known no leader for some seconds.
};
[[nodiscard]] std::string_view to_string(Phase phase) noexcept;

struct TaskReport {
    uint64_t time_s = 0;  ///< When the task wrote the report, in Unix seconds.
    Phase phase = Phase::starting;
    uint64_t raft_id = 0;  ///< 0 means that the node has never been a member.
    bool voter = false;    ///< True if the node had a vote when it last knew a leader.
    uint64_t voters = 0;   ///< Number of voters when the node last knew a leader.
    uint64_t head = 0;
    uint64_t archive_lag_s = 0;
    uint64_t disk_percent = 0;
    std::string reason{};   ///< Why the node is ready or not.
    std::string request{};  ///< ID of the last request that the task has finished or given up.
    std::string problem{};  ///< Why the last restore or recovery failed. Empty if it did not.
    uint64_t missing_blocks = 0;  ///< The number of old blocks that the node has yet to fetch.
    std::string warning{};  ///< A mistake in the task's settings that it works around, or empty.
    friend bool operator==(const TaskReport&, const TaskReport&) = default;
};
[[nodiscard]] std::string to_json(const TaskReport& report);
[[nodiscard]] Result<TaskReport, std::string> read_report(std::string json);

struct OperatorRequest {
    std::string id{};
    /// The task that must run `otento recover`. If it is empty, all waiting tasks must restore.
    std::string survivor{};
    /// The archive as the operator saw it. A restore request is void once the archive differs.
    ArchiveHead archive{};
    friend bool operator==(const OperatorRequest&, const OperatorRequest&) = default;
};
[[nodiscard]] std::string to_json(const OperatorRequest& request);
[[nodiscard]] Result<OperatorRequest, std::string> read_request(std::string json);

struct S3Location {
    std::string bucket{};
    std::string key{};
};
/// Splits s3://BUCKET/KEY. Returns nothing if `url` has another form.
[[nodiscard]] std::optional<S3Location> read_s3_location(std::string_view url);
/// Returns the options for `bucket`, with the region and endpoint that `environment` selects.
[[nodiscard]] aws::S3Options s3_options(const aws::Environment& environment, std::string bucket,
                                        std::function<bool(uint32_t ms)> pause);

/// Reads and writes the reports and the request below one prefix.
class ControlStore {
  public:
    /// `bucket` must outlive this object.
    ControlStore(aws::S3& bucket, std::string prefix)
        : bucket_(bucket), prefix_(std::move(prefix)) {}

    [[nodiscard]] Result<void, std::string> put_report(const std::string& task,
                                                       const TaskReport& report);
    [[nodiscard]] Result<std::optional<TaskReport>, std::string> report(const std::string& task);
    [[nodiscard]] Result<void, std::string> put_request(const OperatorRequest& request);
    /// Returns the pending request. A document that cannot be parsed counts as no request, so that
    /// the next request can replace it.
    [[nodiscard]] Result<std::optional<OperatorRequest>, std::string> request();
    [[nodiscard]] Result<void, std::string> remove_request();

  private:
    [[nodiscard]] Result<std::string, std::string> get(const std::string& name);
    [[nodiscard]] Result<void, std::string> put(const std::string& name, const std::string& json);

    aws::S3& bucket_;
    const std::string prefix_;
};

}  // namespace otento::cloud
