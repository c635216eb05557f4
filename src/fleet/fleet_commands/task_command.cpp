// otento-fleet task: the entry point of an ECS container that runs a node.
#include <fleet/fleet_commands/cloud_commands.hpp>

#include <common/aws/s3.hpp>
#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <fleet/cloud/node_task.hpp>
#include <fleet/cloud/registry.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/machine/process.hpp>
#include <fleet/reconcile/node_state.hpp>

#include <fmt/core.h>

#include <csignal>
#include <filesystem>
#include <fstream>

namespace otento::fleet_commands {
namespace {

namespace fs = std::filesystem;
using Done = Result<void, std::string>;

constexpr uint32_t STATE_EVERY_MS = 1'000;
constexpr int NAMES_EVERY = 10;  // The peer list is refreshed once in this many status polls.
constexpr int ARCHIVER_EVERY = 15;
constexpr size_t GENESIS_BYTES_MAX = size_t{1} << 30;
// Exit code of `otento restore` if the archive does not end at the block in --if-ends-at.
constexpr int ARCHIVE_ENDS_ELSEWHERE = 3;

void print_line(std::string_view text) {
    fmt::print("{}\n", printable(text));
    std::fflush(stdout);
}

/// Replaces the file at `path` atomically. Only its owner can read the new file.
Done write_file(const std::string& path, BytesView content) {
    const std::string temporary = path + ".new";
    std::ofstream file(temporary, std::ios::binary | std::ios::trunc);
    std::error_code error;
    fs::permissions(temporary, fs::perms::owner_read | fs::perms::owner_write, error);
    file.write(reinterpret_cast<const char*>(content.data()),
               static_cast<std::streamsize>(content.size()));
    file.close();
    if (file) {
        fs::rename(temporary, path, error);
    }
    return file && !error
               ? Done{}
               : Err(fmt::format(
                     "cannot write the file {}: check its directory's permissions and free space",
                     path));
}

class NodeTask {
  public:
    NodeTask(cloud::TaskSettings settings, aws::Environment environment, StopSignal stop)
        : settings_(std::move(settings)), environment_(std::move(environment)), stop_(stop) {}

    Done run(const std::vector<std::string>& flags) {
        TRY_VOID(fetch_identity());
        std::error_code error;
        fs::create_directories(settings_.folder, error);
        TRY_VOID(write_file(settings_.folder + "/operators",
                            bytes_of(to_hex(cloud::operator_secret(settings_.fleet)))));
        TRY_VOID(write_file(cloud::token_file(settings_), bytes_of(settings_.fleet.token)));
        TRY_VOID(fetch_genesis());
        TRY_VOID(restore());
        write_peer_list();
        auto line = cloud::node_command_line(settings_, identity_, flags);
        line[0] = node_program();
        TRY(node_, machine::start_attached(line));
        return supervise();
    }

  private:
    static std::string node_program() {
        std::error_code error;
        return (fs::read_symlink("/proc/self/exe", error).parent_path() / "otento").string();
    }
    aws::Service service(const aws::ServiceName& name) {
        return {name,
                {.region = aws::find_region(environment_).value_or("us-east-1"),
                 .endpoint = aws::find_endpoint(environment_, name),
                 .pause = stop_.pause_ms},
                credentials_,
                *http_,
                clock_};
    }

    Done fetch_identity() {
        const auto response = http_->send({.endpoint = settings_.metadata, .path = "/task"}, {});
        if (!response || response->status != 200) {
            return Err(fmt::format(
                "cannot read this task's identity from the ECS metadata endpoint: {}",
                response ? fmt::format("status {}", response->status) : response.error().text));
        }
        TRY(identity_, cloud::read_identity(std::string(as_text(response->body))));
        print_line(fmt::format("running as ECS task {} at {}", identity_.id(), identity_.host));
        return {};
    }

    /// Downloads the genesis file from S3, and waits if the operator has not uploaded it yet.
    Done fetch_genesis() {
        constexpr std::string_view SCHEME = "s3://";
        const std::string& url = settings_.genesis;
        const size_t slash = url.find('/', SCHEME.size());
        if (!url.starts_with(SCHEME) || slash == std::string::npos) {
            return Err(fmt::format("OTENTO_GENESIS must be s3://BUCKET/KEY, not {}", url));
        }
        constexpr aws::ServiceName S3_NAME{"s3", "S3", ""};
        aws::S3 bucket({.bucket = url.substr(SCHEME.size(), slash - SCHEME.size()),
                        .region = aws::find_region(environment_).value_or("us-east-1"),
                        .endpoint = aws::find_endpoint(environment_, S3_NAME),
                        .pause = stop_.pause_ms},
                       credentials_, *http_, clock_);
        for (int tries = 0;; ++tries) {
            const auto document = bucket.get(url.substr(slash + 1), GENESIS_BYTES_MAX);
            if (document && *document) {
                return write_file(cloud::genesis_file(settings_), **document);
            }
            if (tries % 6 == 0) {
                print_line(document ? fmt::format("waiting for the genesis file {}: create it with "
                                                  "'otento genesis' and upload it with 'aws s3 cp'",
                                                  url)
                                    : document.error().text);
            }
            if (!stop_.pause_ms(5'000)) {
                return Err(
                    std::string("received a stop signal while waiting for the genesis file"));
            }
        }
    }

    /// Restores the chain from the archive if OTENTO_RESTORE is set and the node has no Raft log
    /// yet.
    Done restore() {
        const std::string data = settings_.folder + "/data";
        if (settings_.restore.empty() || fs::exists(data + "/raft-wal")) {
            return {};
        }
        TRY(const auto process,
            machine::start_attached({node_program(), "restore", "--from", settings_.archive,
                                     "--datadir", data, "--if-ends-at", settings_.restore}));
        const int code = machine::exit_code(process, true).value_or(0);
        if (code != 0 && code != ARCHIVE_ENDS_ELSEWHERE) {
            return Err(fmt::format(
                "cannot restore the archive {}: see the output of 'otento restore' above",
                settings_.archive));
        }
        return {};
    }

    void write_peer_list() {
        const auto entries = registry_.list();
        std::string names;
        for (const reconcile::Entry& entry : entries ? *entries : std::vector<reconcile::Entry>{}) {
            names += fmt::format("{}:{}\n", entry.p2p_address.host, entry.p2p_address.port);
        }
        // Keep the existing peer list if the registry cannot be read.
        const auto written = entries ? write_file(cloud::peer_list_file(settings_), bytes_of(names))
                                     : Done(Err(entries.error().text));
        if (!written) {
            print_line(written.error());
        }
    }

    /// Monitors the ECS task's node process until it exits. If a stop signal arrives first, shuts
    /// the node down.
    Done supervise() {
        for (int tick = 1; stop_.pause_ms(STATE_EVERY_MS); ++tick) {
            if (const auto code = machine::exit_code(node_)) {
                return Err(fmt::format(
                    "the node exited with code {}: see its log above for the cause", *code));
            }
            if (tick % NAMES_EVERY == 0) {
                write_peer_list();
            }
            announce_changes();
            if (tick % ARCHIVER_EVERY == 0) {
                keep_archiver();
            }
        }
        print_line("received a stop signal; stopping the node");
        machine::send_signal(node_, SIGTERM);
        announce(reconcile::NODE_LEAVING);
        const int code = machine::exit_code(node_, true).value_or(0);
        machine::send_signal(archiver_, SIGTERM);
        return code == 0 ? Done{}
                         : Err(fmt::format("the node exited with code {} while stopping", code));
    }

    /// Starts the archiver process if the node is in sync and none is running. Every task has an
    /// archiver, but only one writes at a time while the others stand by.
    void keep_archiver() {
        if (settings_.archive.empty() || announced_state_ != reconcile::NODE_IN_SYNC ||
            (archiver_.pid != 0 && !machine::exit_code(archiver_))) {
            return;
        }
        const auto started =
            machine::start_attached({node_program(), "archive", "--from",
                                     settings_.folder + "/data", "--to", settings_.archive});
        if (started) {
            archiver_ = *started;
        } else {
            print_line(started.error());
        }
    }

    void announce_changes() {
        const auto status = cluster_client::query_node(settings_.folder + "/data");
        reconcile::Entry now{
            .task = identity_.id(),
            .p2p_address = {.host = identity_.host, .port = settings_.fleet.p2p_port}};
        std::string_view state = reconcile::NODE_STARTING;
        if (status && status->raft_id != 0) {
            state = status->ready ? reconcile::NODE_IN_SYNC : reconcile::NODE_SYNCING;
            now.raft_id = status->raft_id;
            for (const reconcile::Member& member : status->view.members) {
                if (member.raft_id == status->raft_id) {
                    now.key = member.key;
                    now.voter = member.voter;
                }
            }
        }
        if (now != announced_ || state != announced_state_) {
            announced_ = std::move(now);
            announce(state);
        }
    }
    void announce(std::string_view state) {
        const auto done = cloud::announce(events_, settings_, identity_, announced_, state);
        print_line(done ? fmt::format("published the node state event: {}", state)
                        : done.error().text);
        // After a failure, the next poll sends the event again.
        announced_state_ = done ? state : "";
    }

    const cloud::TaskSettings settings_;
    const aws::Environment environment_;
    const StopSignal stop_;
    const SystemClock clock_;
    const std::unique_ptr<aws::Http> http_ = aws::make_http();
    aws::CredentialSource credentials_{environment_, clock_, *http_};
    aws::Service cloud_map_ = service(aws::CLOUD_MAP);
    aws::Service events_ = service(aws::EVENTS);
    cloud::Registry registry_{{.fleet = settings_.fleet, .pause = stop_.pause_ms}, cloud_map_};
    cloud::TaskIdentity identity_;
    machine::Process node_;
    machine::Process archiver_;
    reconcile::Entry announced_;
    std::string announced_state_;
};

}  // namespace

Result<void, std::string> run_task(const std::vector<std::string>& flags, const StopSignal& stop) {
    stop.install();
    aws::Environment environment = aws::process_environment();
    TRY(cloud::TaskSettings settings, cloud::read_task_settings(environment));
    return NodeTask(std::move(settings), std::move(environment), stop).run(flags);
}

}  // namespace otento::fleet_commands
