// The part of the host that runs `otento archive --attest`. The fleet replaces members by itself,
// so its policy names only the log and the outside witnesses.
#include <fleet/machine/host.hpp>

#include <fleet/machine/node_launch.hpp>
#include <fleet/machine/upgrade.hpp>

#include <fmt/core.h>

#include <csignal>
#include <filesystem>

namespace otento::machine {
namespace {

constexpr uint64_t PUBLISHER_PAUSE_MS = 2'000;
constexpr uint16_t PUBLISHER_METRICS_PORT = 8502;

/// Returns the comma-separated URLs of the nodes that the fleet has not begun to remove.
std::string publisher_sources(const Fleet& fleet) {
    std::string out;
    for (const Node& node : fleet.nodes) {
        if (!node.retired && node.http_port != 0) {
            out += (out.empty() ? "http://" : ",http://") + address_of(node);
        }
    }
    return out;
}

}  // namespace

void Host::supervise_publisher() {
    const Publisher& publisher = fleet_.publisher;
    if (!publisher.enabled || observed_.leader == 0) {
        return;
    }
    const std::string nodes = publisher_sources(fleet_);
    if (runs(publisher.process)) {
        if (nodes != publisher.nodes) {
            stopping_ms_.try_emplace(PUBLISHER_NAME, observed_.now_ms);
            send_signal(publisher.process, SIGTERM);
        } else if (observed_.now_ms >= publisher_next_ms_) {
            failures_.erase(PUBLISHER_NAME);
        }
        return;
    }
    if (children_.contains(PUBLISHER_NAME) || observed_.now_ms < publisher_next_ms_) {
        return;
    }
    stopping_ms_.erase(PUBLISHER_NAME);
    if (const auto started = start_publisher(nodes); !started) {
        record_start_error(PUBLISHER_NAME, started.error());
        ++failures_[PUBLISHER_NAME].exits;  // `up` gives up after repeated failures.
        log_event("cannot start the publisher: " + started.error());
    }
    publisher_next_ms_ = observed_.now_ms + PUBLISHER_PAUSE_MS;
}

Result<void, std::string> Host::start_publisher(const std::string& nodes) {
    Publisher& publisher = fleet_.publisher;
    const std::string program = stable_program(fleet_);
    const std::string folder = folder_ + "/attest";
    const std::string key = folder + "/log.key";
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (!std::filesystem::exists(key, error)) {
        TRY_VOID(output_of({program, "attest", "key", "--from", nodes, "--log-key", key}));
    }
    std::vector<std::string> print_policy{program, "attest", "policy", "--log-key", key};
    for (const std::string& witness : publisher.witnesses) {
        print_policy.insert(print_policy.end(), {"--witness", witness});
    }
    TRY(const std::string policy, output_of(print_policy));
    TRY_VOID(replace_file(folder + "/policy", policy));

    publisher.metrics.clear();
    publisher.metrics = fmt::format(
        "127.0.0.1:{}", free_port(fleet_.any_ports ? 0 : PUBLISHER_METRICS_PORT, ports_of(fleet_)));
    publisher.nodes = nodes;
    TRY(publisher.process,
        start_service(PUBLISHER_NAME,
                      {program, "archive", "--from", nodes, "--to", folder + "/archive", "--attest",
                       folder + "/policy", "--log-key", key, "--attest.interval", "2s",
                       "--attest.metrics", publisher.metrics},
                      folder + "/publisher.log"));
    log_event("started the publisher of checkpoints");
    return save();
}

void Host::describe_publisher(jsonrpc::Writer& out) const {
    const Publisher& publisher = fleet_.publisher;
    if (!publisher.enabled) {
        return;
    }
    out.key("attestation").begin_object();
    out.key("archive").string(folder_ + "/attest/archive");
    out.key("policy").string(folder_ + "/attest/policy");
    out.key("metrics").string("http://" + publisher.metrics + "/metrics");
    out.key("running").boolean(runs(publisher.process) && is_listening(publisher.metrics));
    out.end_object();
}

}  // namespace otento::machine
