// The AWS services and helper programs that the supervisor of an ECS task uses.
#pragma once

#include <fleet/cloud/control.hpp>
#include <fleet/cloud/ecs_tasks.hpp>
#include <fleet/cloud/join_tokens.hpp>
#include <fleet/cloud/node_task.hpp>
#include <fleet/cloud/registry.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::fleet_commands {

/// Writes one line to the task's log.
void print_task_line(std::string_view text);
/// Returns the path of the `otento` program, which is next to the running program.
[[nodiscard]] std::string sibling_node_program();
/// Returns the newest block of the archive at `location`, or nothing if there is no archive.
[[nodiscard]] Result<std::optional<cloud::ArchiveHead>, std::string> query_archive_head(
    const std::string& location);

/// What the other tasks' nodes responded.
struct PeerSurvey {
    bool member_found = false;  ///< True if a node that responded is a member.
    /// A join token that a ready member accepts. Empty if no member is ready.
    std::string token{};
};

struct GenesisFile {
    Bytes content{};
    std::string warning{};  ///< Why the operator's file was rejected, or empty.
};

/// Makes each call once and with short timeouts, so that an unavailable service does not keep the
/// supervisor from its other duties. The supervisor repeats a failed call later. Not thread-safe.
class TaskServices {
  public:
    /// `settings` must outlive this object.
    TaskServices(const cloud::TaskSettings& settings, aws::Environment environment);

    [[nodiscard]] Result<cloud::TaskIdentity, std::string> identity();
    /// Returns the genesis file. If the operator's copy is missing or has another chain ID than the
    /// archive, returns the archive's.
    [[nodiscard]] Result<GenesisFile, std::string> genesis();
    /// Asks the nodes of `peers` which join token they accept. Prefers the token `presented`.
    [[nodiscard]] PeerSurvey survey(const std::vector<reconcile::Entry>& peers,
                                    const std::string& presented);
    /// Returns the service's number of tasks, or nothing if it is unknown.
    [[nodiscard]] std::optional<uint32_t> desired_count();
    /// Protects the task for `minutes`, or ends its protection if that is 0.
    [[nodiscard]] Result<void, aws::Failure> protect(const std::string& task, uint32_t minutes);

    [[nodiscard]] cloud::Registry& registry() { return registry_; }
    [[nodiscard]] aws::Service& events() { return events_; }
    /// Returns the store for reports and requests, or null if the task has none.
    [[nodiscard]] cloud::ControlStore* control() { return control_ ? &*control_ : nullptr; }
    [[nodiscard]] const Clock& clock() const { return clock_; }

  private:
    [[nodiscard]] aws::Service service(const aws::ServiceName& name);
    [[nodiscard]] Result<std::optional<Bytes>, aws::Failure> download(const std::string& url);

    const cloud::TaskSettings& settings_;
    const aws::Environment environment_;
    const SystemClock clock_;
    const std::unique_ptr<aws::Http> http_ =
        aws::make_http({.connect_timeout_ms = 2'000, .stall_timeout_s = 5});
    aws::CredentialSource credentials_{environment_, clock_, *http_};
    aws::Service cloud_map_ = service(aws::CLOUD_MAP);
    aws::Service events_ = service(aws::EVENTS);
    aws::Service ecs_ = service(aws::ECS);
    aws::Service secrets_ = service(cloud::SECRETS_MANAGER);
    const cloud::TasksOptions ecs_names_{.cluster = settings_.cluster,
                                         .service = settings_.service};
    cloud::Registry registry_{{.fleet = settings_.fleet}, cloud_map_};
    cloud::JoinTokens tokens_{settings_.fleet, secrets_};
    std::optional<aws::S3> control_bucket_;
    std::optional<cloud::ControlStore> control_;
};

}  // namespace otento::fleet_commands
