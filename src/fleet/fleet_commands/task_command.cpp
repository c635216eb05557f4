// otento-fleet task: the entry point of an ECS container that runs a node. The task's disk ends
// with this process, so it restarts, restores and recovers the node without exiting.
#include <fleet/fleet_commands/cloud_commands.hpp>

#include <common/base/hex.hpp>
#include <fleet/cloud/task_policy.hpp>
#include <fleet/fleet_commands/task_services.hpp>
#include <fleet/machine/fleet_file.hpp>
#include <fleet/machine/process.hpp>
#include <fleet/reconcile/node_state.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>

namespace otento::fleet_commands {
namespace {

namespace fs = std::filesystem;
using Done = Result<void, std::string>;
using cloud::Phase;

constexpr uint32_t STATE_EVERY_MS = 1'000;
constexpr uint64_t WAITING_POLL_S = 3;  // For peers and requests, while the node is not ready.
constexpr uint64_t READY_POLL_S = 10;
constexpr uint64_t RETRY_S = 15;
constexpr uint64_t NO_LEADER_AFTER_S = 5;  // An election takes less than a second.
constexpr uint64_t STRANDED_AFTER_S = 30;
constexpr uint32_t PROTECTION_MINUTES = 15;
constexpr uint64_t PROTECTION_RENEWAL_S = 120;
constexpr int RESTORE_TRIES_MAX = 3;
constexpr int CRASHES_MAX = 3;  // Without the node becoming ready in between.

void log_failure(const Done& done) {
    if (!done) {
        print_task_line(done.error());
    }
}

/// Ends a child at once. SIGTERM would make a node leave the cluster.
void kill_child(machine::Process& child) {
    if (child.pid != 0) {
        machine::send_signal(child, SIGKILL);
        static_cast<void>(machine::exit_code(child, true));
        child = {};
    }
}

uint64_t disk_percent_of(const std::string& folder) {
    std::error_code error;
    const fs::space_info space = fs::space(folder, error);
    return error || space.capacity == 0 ? 0 : 100 - space.available * 100 / space.capacity;
}

class NodeTask {
  public:
    NodeTask(cloud::TaskSettings settings, aws::Environment environment,
             std::vector<std::string> flags, StopSignal stop)
        : settings_(std::move(settings)),
          flags_(std::move(flags)),
          stop_(stop),
          aws_(settings_, std::move(environment)) {}

    Done run() {
        TRY(identity_, aws_.identity());
        print_task_line(
            fmt::format("running as ECS task {} at {}", identity_.id(), identity_.host));
        std::error_code error;
        fs::create_directories(settings_.folder, error);
        TRY_VOID(machine::replace_file(settings_.folder + "/operators",
                                       to_hex(cloud::operator_secret(settings_.fleet.token))));
        TRY_VOID(machine::replace_file(cloud::token_file(settings_), settings_.fleet.token));
        TRY_VOID(fetch_genesis());
        TRY_VOID(look_for_cluster());
        if (!is_restoring() && node_.pid == 0) {
            TRY_VOID(start_node());
        }
        while (stop_.pause_ms(STATE_EVERY_MS)) {
            TRY_VOID(supervise());
        }
        return shut_down();
    }

  private:
    [[nodiscard]] uint64_t now_s() const { return aws_.clock().monotonic_ns() / NS_PER_SECOND; }
    /// Returns true if the time `next_s` has come, and then moves it `interval_s` into the future.
    bool is_due(uint64_t& next_s, uint64_t interval_s) const {
        const bool due = now_s() >= next_s;
        next_s = due ? now_s() + interval_s : next_s;
        return due;
    }
    [[nodiscard]] bool is_restoring() const { return restorer_.pid != 0; }
    [[nodiscard]] bool is_ready() const { return report_.phase == Phase::in_sync; }

    /// Downloads the genesis file from S3, and waits if the operator has not uploaded it yet.
    Done fetch_genesis() {
        if (!cloud::read_s3_location(settings_.genesis)) {
            return Err("OTENTO_GENESIS must be s3://BUCKET/KEY, not " + settings_.genesis);
        }
        for (int tries = 0;; ++tries) {
            const auto document = aws_.genesis();
            if (document) {
                report_.warning = document->warning;
                return machine::replace_file(cloud::genesis_file(settings_),
                                             as_text(document->content));
            }
            if (tries % 6 == 0) {
                print_task_line(document.error());
            }
            if (!stop_.pause_ms(5'000)) {
                return Err(
                    std::string("received a stop signal while waiting for the genesis file"));
            }
        }
    }

    Done start_node() {
        TRY_VOID(machine::replace_file(cloud::presented_token_file(settings_), presented_token_));
        cloud::TaskSettings settings = settings_;
        // A node at block 0 would take the archive that it restored for a reason not to bootstrap.
        if (restored_ && restored_->archive.number == 0) {
            settings.archive.clear();
        }
        auto line = cloud::node_command_line(settings, identity_, flags_);
        line[0] = sibling_node_program();
        TRY(node_, machine::start_attached(line));
        member_seen_s_ = now_s();
        return {};
    }

    /// Does one round of the task's duties. The local ones come first, so that they do not depend
    /// on AWS.
    Done supervise() {
        TRY_VOID(is_restoring() ? check_restore() : check_node());
        observe_node();
        keep_archiver();
        if (is_due(next_poll_s_, is_ready() ? READY_POLL_S : WAITING_POLL_S)) {
            TRY_VOID(look_for_cluster());
            if (is_ready() && (!voters_aligned_ || !report_.voter)) {
                align_voters();
            }
        }
        keep_protection();
        announce_changes();
        publish_report();
        return {};
    }

    /// Restarts a node that has crashed, unless it holds nothing of value or keeps crashing.
    Done check_node() {
        const auto code = machine::exit_code(node_);
        if (!code) {
            return {};
        }
        node_ = {};
        if ((!was_ready_ && !restored_) || ++crashes_ > CRASHES_MAX) {
            return Err(fmt::format("the node exited with code {}: see its log above for the cause",
                                   *code));
        }
        print_task_line(fmt::format("the node exited with code {}; starting it again", *code));
        return start_node();
    }

    void observe_node() {
        const auto status = cluster_client::query_node(datadir_);
        status_ = status ? *status : cluster_client::NodeStatus{.reason = status.error()};
        report_.reason = is_restoring() ? "restoring the archive" : status_.reason;
        if (status) {
            report_.head = status_.head;
            report_.missing_blocks = status_.missing_blocks;
        }
        // A node without an ID has been replaced by a recovery, or has not started yet.
        if (status_.raft_id != 0) {
            report_.raft_id = status_.raft_id;
        }
        const auto& members = status_.view.members;
        const auto own = std::ranges::find(members, status_.raft_id, &reconcile::Member::raft_id);
        if (own != members.end()) {
            key_ = own->key;
            report_.voter = own->voter;
            report_.voters =
                static_cast<uint64_t>(std::ranges::count_if(members, &reconcile::Member::voter));
        }
        if (report_.raft_id == 0 || status_.view.leader != 0) {
            leader_seen_s_ = now_s();
        }
        if (report_.raft_id == 0) {
            member_seen_s_ = now_s();
        }
        if (status_.ready && report_.raft_id != 0) {
            on_ready();
        } else if (report_.raft_id != 0) {
            const bool lost = now_s() - leader_seen_s_ >= NO_LEADER_AFTER_S;
            report_.phase = lost ? Phase::no_leader : Phase::syncing;
        } else {
            report_.phase = restored_ ? Phase::restoring
                            : status  ? Phase::waiting
                                      : Phase::starting;
        }
    }

    void on_ready() {
        std::error_code error;
        if (!fs::exists(cloud::complete_marker(datadir_), error) && status_.missing_blocks == 0) {
            std::ofstream(cloud::complete_marker(datadir_)).close();
        }
        if (restored_) {
            fs::remove(cloud::restore_marker(datadir_), error);
            restored_.reset();
        }
        report_.phase = Phase::in_sync;
        report_.problem.clear();
        was_ready_ = true;
        crashes_ = 0;
    }

    /// Starts the archiver process if the node has been ready and none is running. Every task has
    /// an archiver, but only one writes at a time while the others stand by.
    void keep_archiver() {
        if (archiver_.pid != 0 && machine::exit_code(archiver_)) {
            archiver_ = {};
        }
        if (settings_.archive.empty() || !was_ready_ || archiver_.pid != 0 ||
            !is_due(next_archiver_s_, RETRY_S)) {
            return;
        }
        std::vector<std::string> line{sibling_node_program(), "archive", "--from", datadir_, "--to",
                                      settings_.archive};
        if (!settings_.attest_domain.empty()) {
            line.emplace_back("--attest.deliver");
        }
        if (settings_.snapshot_bytes != 0) {
            line.insert(line.end(), {"--snapshot-bytes", std::to_string(settings_.snapshot_bytes)});
        }
        const auto started = machine::start_attached(line);
        if (started) {
            archiver_ = *started;
        } else {
            print_task_line(started.error());
        }
    }

    /// Refreshes the peer list. If the node is not ready, also finds the join token that the
    /// members accept, or else carries out the operator's request.
    Done look_for_cluster() {
        auto peers = aws_.registry().list();
        if (!peers) {
            print_task_line(peers.error().text);  // The node keeps its peer list.
            return {};
        }
        std::string names;
        for (const reconcile::Entry& entry : *peers) {
            names += fmt::format("{}:{}\n", entry.p2p_address.host, entry.p2p_address.port);
        }
        log_failure(machine::replace_file(cloud::peer_list_file(settings_), names));
        if (is_ready()) {
            withdraw_request();
            return {};
        }
        if (is_restoring() || status_.view.leader != 0) {
            return {};
        }
        std::erase_if(*peers, [&](const auto& entry) { return entry.task == identity_.id(); });
        const PeerSurvey survey = aws_.survey(*peers, presented_token_);
        if (!survey.token.empty()) {
            member_seen_s_ = now_s();
        } else if (is_stranded()) {
            return Err(std::string(
                "the cluster stopped before this node had joined it, and the archive has all of "
                "this node's blocks; exiting so that ECS starts an empty task"));
        } else {
            // The registry also lists members that run but cannot be reached.
            const auto is_member = [](const reconcile::Entry& entry) { return entry.raft_id != 0; };
            return follow_request(survey.member_found || std::ranges::any_of(*peers, is_member));
        }
        if (survey.token == presented_token_) {
            return {};
        }
        print_task_line("the members accept another version of the join token; presenting that");
        presented_token_ = survey.token;
        kill_child(node_);
        return start_node();
    }

    /// Returns true if the node was admitted but never became ready, and holds nothing that the
    /// archive lacks. It would count as a survivor and so prevent a restore.
    [[nodiscard]] bool is_stranded() const {
        if (was_ready_ || report_.raft_id == 0 || report_.voters != 0 ||
            settings_.archive.empty() || now_s() - member_seen_s_ < STRANDED_AFTER_S) {
            return false;
        }
        const auto archive = query_archive_head(settings_.archive);
        return archive && *archive && (*archive)->number >= report_.head;
    }

    /// Deletes the operator's request after an outage, so that it cannot apply to the next one.
    void withdraw_request() {
        if (aws_.control() != nullptr && request_seen_) {
            const Done removed = aws_.control()->remove_request();
            request_seen_ = !removed;
            log_failure(removed);
        }
    }

    Done follow_request(bool other_member_runs) {
        std::optional<cloud::OperatorRequest> request;
        if (aws_.control() != nullptr) {
            auto found = aws_.control()->request();
            if (!found) {
                print_task_line(found.error());
                return {};
            }
            request = *std::move(found);
            request_seen_ = request_seen_ || request.has_value();
        }
        const bool is_new = request && request->id != report_.request;
        if (is_new && request->survivor == identity_.id() && report_.phase == Phase::no_leader) {
            return recover(*request);
        }
        if (report_.raft_id != 0 || other_member_runs || settings_.archive.empty()) {
            return {};
        }
        if (is_new && request->survivor.empty()) {
            return consider_restore(*request);
        }
        const bool by_parameter = !settings_.restore.empty() && report_.request.empty();
        return by_parameter ? consider_restore({.id = "RestoreBlock"}) : Done{};
    }

    /// Starts a restore if the archive is the one that the operator saw. A request without a block
    /// hash stands for OTENTO_RESTORE.
    Done consider_restore(cloud::OperatorRequest request) {
        const auto archive = query_archive_head(settings_.archive);
        if (!archive) {
            report_.problem = "cannot read the archive: " + archive.error();
            return {};
        }
        const cloud::ArchiveHead head = archive->value_or(cloud::ArchiveHead{});
        const bool by_parameter = request.archive.hash.empty();
        if (head.hash.empty() || (by_parameter ? std::to_string(head.number) != settings_.restore
                                               : head != request.archive)) {
            report_.request = request.id;
            report_.problem = fmt::format(
                "not restoring, because {} names block {}, but the archive {}",
                by_parameter ? "RestoreBlock" : "the restore request",
                by_parameter ? settings_.restore : std::to_string(request.archive.number),
                head.hash.empty() ? "does not exist"
                                  : fmt::format("has changed or ends at block {}", head.number));
            print_task_line(report_.problem);
            return {};
        }
        request.archive = head;
        print_task_line(fmt::format("restoring the archive up to block {}", head.number));
        kill_child(node_);
        std::error_code error;
        fs::remove_all(datadir_, error);
        TRY_VOID(machine::replace_file(cloud::restore_marker(datadir_), {}));
        restored_ = std::move(request);
        restore_tries_ = 0;
        report_.problem.clear();
        return start_restorer(head.number);
    }

    Done start_restorer(uint64_t block) {
        ++restore_tries_;
        TRY(restorer_, machine::start_attached({sibling_node_program(), "restore", "--from",
                                                settings_.archive, "--datadir", datadir_,
                                                "--if-ends-at", std::to_string(block)}));
        return {};
    }

    /// Starts the node once the restore has ended. After a failed restore it has an empty disk.
    Done check_restore() {
        const auto code = machine::exit_code(restorer_);
        if (!code || !restored_) {
            return {};
        }
        restorer_ = {};
        if (*code != 0 && restore_tries_ < RESTORE_TRIES_MAX) {
            return start_restorer(restored_->archive.number);  // It continues where it stopped.
        }
        report_.request = restored_->id;
        if (*code != 0) {
            report_.problem = fmt::format(
                "'otento restore' exited with code {}: see the task's log for the cause", *code);
            print_task_line(report_.problem);
            std::error_code error;
            fs::remove_all(datadir_, error);
            fs::remove(cloud::restore_marker(datadir_), error);
            restored_.reset();
        }
        return start_node();
    }

    /// Runs `otento recover`, which changes nothing unless this node is the right one to continue.
    Done recover(const cloud::OperatorRequest& request) {
        print_task_line("recovering the cluster from this node, as the operator requested");
        kill_child(archiver_);
        kill_child(node_);
        const Done recovered =
            machine::run({sibling_node_program(), "recover", "--datadir", datadir_, "--archive",
                          settings_.archive, "--yes", std::to_string(request.archive.chain_id)});
        log_failure(recovered);
        report_.request = request.id;
        report_.problem = recovered ? "" : recovered.error();
        if (recovered) {
            // Until the node responds again, the old count would look like another lost majority.
            report_.voter = true;
            report_.voters = 1;
            report_.phase = Phase::syncing;
            leader_seen_s_ = now_s();
        }
        return start_node();
    }

    /// Returns a client for a voter, because a learner may not change the membership.
    [[nodiscard]] cluster_client::ClusterClient voter_client() const {
        cluster_client::ClusterClient out;
        if (report_.voter) {
            out.set_nodes({datadir_});
            return out;
        }
        std::vector<std::string> urls;
        for (const reconcile::Member& member : status_.view.members) {
            if (member.voter) {
                urls.push_back(fmt::format("http://{}:{}", member.p2p_address.host,
                                           settings_.fleet.operator_port));
            }
        }
        out.set_nodes(std::move(urls));
        out.set_bearers({cloud::operator_bearer(presented_token_, aws_.clock()),
                         cloud::operator_bearer(settings_.fleet.token, aws_.clock())});
        return out;
    }

    /// Adapts the cluster to a service of fewer than three tasks, or back to a larger one. The
    /// autopilot would otherwise keep waiting for three voters, and promote spares only in pairs.
    void align_voters() {
        const auto desired = aws_.desired_count();
        if (!desired || *desired == 0) {
            return;
        }
        cluster_client::ClusterClient cluster = voter_client();
        const uint64_t wanted = std::min(*desired, cloud::VOTERS_MIN);
        // A higher minimum that the operator has set stays, unless the service is too small for it.
        const bool differs = status_.voters_min < wanted || status_.voters_min > *desired;
        const Done set = differs ? cluster.set_voters_min(wanted) : Done{};
        log_failure(set);
        voters_aligned_ = set.has_value();
        if (set && !report_.voter && (*desired < cloud::VOTERS_MIN) && !stop_.requested()) {
            log_failure(cluster.promote(report_.raft_id));
        }
    }

    void keep_protection() {
        const bool at_risk = cloud::needs_protection(report_, cloud::VOTERS_MIN);
        if (settings_.service.empty() || (!at_risk && !protected_) ||
            !is_due(next_protection_s_,
                    protected_ || !is_ready() ? WAITING_POLL_S : READY_POLL_S)) {
            return;
        }
        const bool wanted = at_risk && cloud::needs_protection(
                                           report_, aws_.desired_count().value_or(settings_.nodes));
        if (wanted == protected_ && (!wanted || now_s() < renew_protection_s_)) {
            return;
        }
        const auto done = aws_.protect(identity_.id(), wanted ? PROTECTION_MINUTES : 0);
        if (!done) {
            print_task_line(done.error().text);
            return;
        }
        protected_ = wanted;
        renew_protection_s_ = now_s() + PROTECTION_RENEWAL_S;
    }

    void announce_changes() {
        const bool member = status_.raft_id != 0;
        reconcile::Entry now{
            .task = identity_.id(),
            .p2p_address = {.host = identity_.host, .port = settings_.fleet.p2p_port},
            .raft_id = status_.raft_id,
            .key = member ? key_ : "",
            .voter = member && report_.voter};
        const std::string_view state = !member      ? reconcile::NODE_STARTING
                                       : is_ready() ? reconcile::NODE_IN_SYNC
                                                    : reconcile::NODE_SYNCING;
        if ((now != announced_ || state != announced_state_) && now_s() >= next_event_s_) {
            announced_ = std::move(now);
            announce(state);
        }
    }
    void announce(std::string_view state) {
        const auto done = cloud::announce(aws_.events(), settings_, identity_, announced_, state);
        print_task_line(done ? fmt::format("published the node state event: {}", state)
                             : done.error().text);
        announced_state_ = done ? state : "";
        next_event_s_ = done ? 0 : now_s() + RETRY_S;
    }

    /// Writes the report to S3 when the state changes, and at intervals also to the log, from which
    /// the template derives the metrics.
    void publish_report() {
        const bool periodic = is_due(next_report_s_, settings_.report_s);
        report_.time_s = aws_.clock().unix_ns() / NS_PER_SECOND;
        if (periodic) {
            report_.disk_percent = disk_percent_of(settings_.folder);
            if (was_ready_ && !settings_.archive.empty()) {
                const auto archive = query_archive_head(settings_.archive);
                report_.archive_lag_s = lag_.observe(
                    report_.head,
                    archive && *archive ? std::optional((*archive)->number) : std::nullopt,
                    now_s());
            }
            fmt::print("{}\n", cloud::to_json(report_));
            std::fflush(stdout);
        }
        const auto state_of = [](const cloud::TaskReport& r) {
            return std::tie(r.phase, r.raft_id, r.voter, r.voters, r.request, r.problem);
        };
        const bool changed =
            state_of(report_) != state_of(published_) && now_s() >= retry_report_s_;
        if (aws_.control() == nullptr || (!periodic && !changed)) {
            return;
        }
        const Done written = aws_.control()->put_report(identity_.id(), report_);
        log_failure(written);
        if (written) {
            published_ = report_;
        } else {
            retry_report_s_ = now_s() + RETRY_S;
        }
    }

    Done shut_down() {
        print_task_line("received a stop signal; stopping the node");
        kill_child(restorer_);
        if (node_.pid == 0) {
            return {};
        }
        if (is_ready()) {
            align_voters();  // The service may have shrunk.
        }
        machine::send_signal(node_, SIGTERM);
        announce(reconcile::NODE_LEAVING);
        const int code = machine::exit_code(node_, true).value_or(0);
        machine::send_signal(archiver_, SIGTERM);
        return code == 0 ? Done{}
                         : Err(fmt::format("the node exited with code {} while stopping", code));
    }

    const cloud::TaskSettings settings_;
    const std::vector<std::string> flags_;
    const StopSignal stop_;
    const std::string datadir_ = settings_.folder + "/data";
    TaskServices aws_;
    cloud::TaskIdentity identity_;
    std::string presented_token_ = settings_.fleet.token;

    machine::Process node_;
    machine::Process archiver_;
    machine::Process restorer_;
    /// The request that the task is restoring or has restored, until the node is ready.
    std::optional<cloud::OperatorRequest> restored_;
    int restore_tries_ = 0;
    int crashes_ = 0;

    cluster_client::NodeStatus status_;
    std::string key_;
    cloud::TaskReport report_;
    cloud::TaskReport published_;
    cloud::ArchiveLag lag_;
    reconcile::Entry announced_;
    std::string announced_state_;
    bool was_ready_ = false;
    bool voters_aligned_ = false;
    bool protected_ = false;
    bool request_seen_ = false;

    // Times on the monotonic clock, in seconds.
    uint64_t leader_seen_s_ = 0;
    uint64_t member_seen_s_ =
        0;  ///< When another member was last ready, or this node was admitted.
    uint64_t next_poll_s_ = 0;
    uint64_t next_archiver_s_ = 0;
    uint64_t next_event_s_ = 0;
    uint64_t next_report_s_ = 0;
    uint64_t retry_report_s_ = 0;
    uint64_t next_protection_s_ = 0;
    uint64_t renew_protection_s_ = 0;
};

}  // namespace

Result<void, std::string> run_task(const std::vector<std::string>& flags, const StopSignal& stop) {
    stop.install();
    aws::Environment environment = aws::process_environment();
    TRY(cloud::TaskSettings settings, cloud::read_task_settings(environment));
    return NodeTask(std::move(settings), std::move(environment), flags, stop).run();
}

}  // namespace otento::fleet_commands
