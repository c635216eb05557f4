#include <fleet/machine/host.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <common/base/overloaded.hpp>
#include <common/jsonrpc/writer.hpp>
#include <fleet/machine/client_access.hpp>
#include <fleet/machine/error_codes.hpp>
#include <fleet/machine/node_launch.hpp>
#include <fleet/machine/page_server.hpp>
#include <fleet/machine/upgrade.hpp>
#include <fleet/reconcile/node_state.hpp>

#include <fmt/format.h>

#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>
#include <utility>

namespace otento::machine {
namespace {

namespace fs = std::filesystem;
using jsonrpc::Writer;

constexpr size_t REQUESTS_MAX = 100;
constexpr size_t EVENTS_MAX = 500;
constexpr size_t HISTORY_MAX = 2'000;
constexpr uint64_t SOON_MS = 100;
constexpr uint64_t IDLE_MS = 1'000;
constexpr uint64_t WALLET_PAUSE_MS = 2'000;
constexpr uint64_t BALANCER_PAUSE_MS = 1'000;
constexpr uint64_t STOP_TIMEOUT_MS = 20'000;

uint64_t unix_ms() {
    return SystemClock().unix_ns() / NS_PER_MS;
}

std::string balancer_socket(const std::string& folder) {
    return folder + "/haproxy.sock";
}

/// Returns `result` unchanged if it is a success. Otherwise returns its error message together with
/// the error code `code`.
Result<void, ControlError> with_code(const ErrorCode& code, Result<void, std::string> result) {
    if (!result) {
        return Err(ControlError{code, std::move(result).error()});
    }
    return {};
}

bool is_name(std::string_view name) {
    constexpr std::string_view LETTERS =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    return name.size() <= 40 && name.find_first_not_of(LETTERS) == std::string_view::npos;
}

std::string_view target_state_name(reconcile::Target::State state) {
    switch (state) {
        case reconcile::Target::State::starting:
            return "checked";
        case reconcile::Target::State::serving:
            return "serving";
        case reconcile::Target::State::leaving:
            return "leaving";
    }
    return "";
}

}  // namespace

Host::Host(std::string folder, Fleet fleet)
    : folder_(std::move(folder)),
      fleet_(std::move(fleet)),
      requests_(REQUESTS_MAX),
      haproxy_(balancer_socket(folder_), fleet_.drain_s) {}

Result<void, std::string> Host::run(bool (*stop_wanted)()) {
    TRY(const auto control, Control::open(folder_, requests_));
    resume();
    if (fleet_.any_ports && !fleet_.fixed_page) {
        fleet_.page = keep_free_port(fleet_.page);
    }
    std::unique_ptr<PageServer> page;
    if (fleet_.page != "none" && !fleet_.page.empty()) {
        TRY(page, PageServer::open(fleet_.page, requests_));
    }
    since_ms_ = unix_ms();
    TRY_VOID(write_peer_list(folder_, fleet_));
    fleet_.host = this_process();
    TRY_VOID(save());
    uint64_t pause_ms = 0;
    while (!down_ && !stop_wanted()) {
        const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(pause_ms);
        for (ControlRequest& control_request : requests_.wait_until(until)) {
            control_request.respond(handle_request(control_request));
        }
        if (down_) {
            break;
        }
        collect_exits();
        kill_overdue();
        observe();
        supervise_upgrade();
        supervise_publisher();
        log_warnings();
        pause_ms = act();
    }
    return save();
}

Result<void, std::string> Host::end() {
    stop_all();
    return save();
}

void Host::observe() {
    observed_ = {.now_ms = unix_ms()};
    std::vector<std::string> urls;
    for (const Node& node : fleet_.nodes) {
        // A node starts again only after its exit was collected, which may change its program.
        if (runs(node.process) || children_.contains(node.name)) {
            observed_.running.push_back(node.name);
            urls.push_back("http://" + address_of(node));
        }
    }
    cluster_.set_nodes(std::move(urls));
    if (auto view = cluster_.poll()) {
        observed_.members = std::move(view->members);
        observed_.leader = view->leader;
        observed_.heads = std::move(view->heads);
        observed_.ordered_by_etcd = view->ordered_by_etcd;
    }
    if (!fleet_.balancer.empty()) {
        if (auto targets = haproxy_.targets()) {
            observed_.balancer = *std::move(targets);
            if (std::string renewal = certificate_.renew(haproxy_); !renewal.empty()) {
                log_event(std::move(renewal));
            }
            failures_.erase(BALANCER_NAME);
        }
    }
    if (failures_.contains(WALLET_NAME) && runs(fleet_.wallet_process) &&
        is_listening(fleet_.wallet)) {
        failures_.erase(WALLET_NAME);
    }
    for (Node& node : fleet_.nodes) {
        const reconcile::Member* member = member_of(node, observed_);
        if (member != nullptr && member->serving) {
            node.failed_starts = 0;
            failures_.erase(node.name);
            ready_ms_.try_emplace(node.name, observed_.now_ms - node.started_ms);
        }
        const auto response = cluster_.responses().find("http://" + address_of(node));
        if (response != cluster_.responses().end() && response->second && response->second->ready) {
            observed_.missing_blocks[node.name] = response->second->missing_blocks;
        }
    }
    record_state_changes();
}

void Host::record_state_changes() {
    std::map<std::string, std::string_view> now;
    for (const Node& node : fleet_.nodes) {
        now[node.name] = state_of(node);
    }
    for (const auto& [name, state] : states_) {
        now.try_emplace(name, reconcile::NODE_REMOVED);
    }
    for (const auto& [name, state] : now) {
        if (const auto before = states_.find(name);
            before == states_.end() || before->second != state) {
            history_.push_back({.at_ms = observed_.now_ms, .node = name, .state = state});
        }
    }
    std::erase_if(now, [](const auto& one) { return one.second == reconcile::NODE_REMOVED; });
    states_ = std::move(now);
    while (history_.size() > HISTORY_MAX) {
        history_.pop_front();
    }
}

std::string_view Host::state_of(const Node& node) const {
    const reconcile::Member* member = member_of(node, observed_);
    return !runs(node.process)                    ? reconcile::NODE_ENDED
           : node.leaving                         ? reconcile::NODE_LEAVING
           : member != nullptr && member->serving ? reconcile::NODE_IN_SYNC
                                                  : reconcile::NODE_STARTING;
}

uint64_t Host::act() {
    if (!fleet_.balancer.empty() && !runs(fleet_.haproxy)) {
        if (children_.contains(BALANCER_NAME) || observed_.now_ms < balancer_next_ms_) {
            return SOON_MS;
        }
        balancer_next_ms_ = observed_.now_ms + BALANCER_PAUSE_MS;
        if (const auto started = start_balancer(); !started) {
            record_start_error(BALANCER_NAME, started.error());
            wait_reason_ = started.error();
            return IDLE_MS;
        }
        return SOON_MS;
    }
    if (!fleet_.wallet.empty() && observed_.leader != 0 && !runs(fleet_.wallet_process) &&
        observed_.now_ms >= wallet_next_ms_) {
        wallet_next_ms_ = observed_.now_ms + WALLET_PAUSE_MS;
        if (const auto started = start_wallet(); !started) {
            record_start_error(WALLET_NAME, started.error());
            log_event("cannot start the wallet: " +
                      started.error());  // The nodes do not wait for the wallet.
        }
    }
    const HostAction action = next_action(fleet_, observed_);
    if (const auto* step = std::get_if<reconcile::Step>(&action)) {
        const bool done = std::holds_alternative<reconcile::Done>(step->action);
        if (done || std::holds_alternative<reconcile::Wait>(step->action)) {
            if (std::string now = done ? "" : step->why; now != wait_reason_) {
                wait_reason_ = std::move(now);
                log_event(wait_reason_.empty() ? "all nodes serve clients"
                                               : "waiting: " + wait_reason_);
            }
            return done ? IDLE_MS : SOON_MS;
        }
    }
    const bool again = action == last_action_;
    last_action_ = action;
    const auto done = execute(action);
    if (done) {
        // Pause before repeating an action that has not taken effect yet.
        return again ? SOON_MS : 0;
    }
    if (wait_reason_ != done.error()) {
        wait_reason_ = done.error();
        log_event(wait_reason_);
    }
    return IDLE_MS;
}

Result<void, std::string> Host::execute(const HostAction& action) {
    return std::visit(
        Overloaded{
            [this](const reconcile::Step& step) { return execute(step); },
            [this](const StartNode& node) {
                auto started = start(node.name);
                if (!started) {
                    record_start_error(node.name, started.error());
                }
                return started;
            },
            [this](const StopNode& node) { return retire(node.name); },
            [this](const SwitchProgram& node) -> Result<void, std::string> {
                fleet_.find(node.name)->switching = true;
                TRY_VOID(save());
                stop(node.name);
                return {};
            },
            [this](const LeaveCluster& member) -> Result<void, std::string> {
                const std::string url = "http://" + address_of(*fleet_.find(member.name));
                TRY_VOID(cluster_.leave(url, member.raft_id));
                log_event(
                    fmt::format("{} will leave the cluster once another member is promoted to "
                                "voter in its place",
                                member.name));
                return {};
            },
            [this](const PromoteMember& member) -> Result<void, std::string> {
                TRY_VOID(cluster_.promote(member.raft_id));
                log_event(fmt::format("promoted {} to voter", member.name));
                return {};
            },
            [this](const RemoveMember& member) -> Result<void, std::string> {
                TRY_VOID(cluster_.remove(member.raft_id));
                log_event(fmt::format("removed {} from the cluster", member.name));
                return retire(member.name);
            },
            [this](const ForgetNode& removed) -> Result<void, std::string> {
                const Node* node = fleet_.find(removed.name);
                if (!node->successor.empty()) {
                    std::error_code error;
                    fs::remove_all(folder_ + "/" + node->name, error);
                }
                log_event(
                    fmt::format("{} has left the fleet{}", removed.name,
                                node->successor.empty() ? "; its data directory is kept" : ""));
                stopping_ms_.erase(removed.name);
                failures_.erase(removed.name);
                std::erase_if(fleet_.nodes,
                              [&](const Node& one) { return one.name == removed.name; });
                TRY_VOID(write_peer_list(folder_, fleet_));
                return save();
            },
        },
        action);
}

Result<void, std::string> Host::execute(const reconcile::Step& step) {
    using namespace reconcile;
    auto done = std::visit(
        Overloaded{
            [this](const AddTarget& target) { return haproxy_.add(target.address); },
            [this](const RemoveTarget& target) { return haproxy_.remove(target.address); },
            [this](const ReportFailed& member) { return cluster_.report_failed(member.raft_id); },
            // A local fleet has no registry.
            [](const auto&) -> Result<void, std::string> { return {}; },
        },
        step.action);
    if (done) {
        log_event(step.why);
    }
    return done;
}

Result<void, std::string> Host::start(const std::string& name) {
    Node* node = fleet_.find(name);
    stopping_ms_.erase(name);
    ready_ms_.erase(name);
    unready_since_ms_.erase(name);
    node->binary = program_for_start(fleet_, *node);
    node->switching = false;
    node->started_ms = unix_ms();
    ++node->failed_starts;
    if (fleet_.any_ports && !keep_free_ports(fleet_, *node)) {
        log_event(
            fmt::format("{} gets new ports, because another program is using its old ones", name));
        TRY_VOID(write_peer_list(folder_, fleet_));
    }
    assign_listener_ports(fleet_, *node);
    node->guarded = enforces_operator_token(node->binary);
    LogRange log = log_from_now(log_of(folder_, *node));
    node->log_offset = log.offset;
    // If the host process is killed after this, the next one adopts the node's process.
    TRY_VOID(save());
    TRY(node->process, start_node(folder_, fleet_, *node));
    children_.add(node->process, name, std::move(log));
    log_event(node->failed_starts == 1
                  ? fmt::format("started {}", name)
                  : fmt::format("started {} again, attempt {}", name, node->failed_starts));
    return save();
}

void Host::stop(const std::string& name) {
    if (stopping_ms_.try_emplace(name, unix_ms()).second) {
        send_signal(fleet_.find(name)->process, SIGTERM);
        log_event(fmt::format("stopping {}", name));
    }
}

Result<void, std::string> Host::retire(const std::string& name) {
    if (!std::exchange(fleet_.find(name)->retired, true)) {
        TRY_VOID(save());
    }
    stop(name);
    return {};
}

Result<Process, std::string> Host::start_service(const std::string& name,
                                                 const std::vector<std::string>& arguments,
                                                 const std::string& log) {
    TRY_VOID(save());
    LogRange range = log_from_now(log);
    TRY(const Process process, machine::start(arguments, log));
    children_.add(process, name, std::move(range));
    return process;
}

void Host::kill_overdue() {
    for (const auto& [name, since_ms] : stopping_ms_) {
        const Node* node = fleet_.find(name);
        if (node != nullptr && unix_ms() - since_ms >= STOP_TIMEOUT_MS) {
            send_signal(node->process, SIGKILL);
        }
    }
}

Result<void, std::string> Host::start_balancer() {
    if (fleet_.any_ports && !fleet_.fixed_balancer) {
        fleet_.balancer = keep_free_port(fleet_.balancer);
    }
    TRY_VOID(certificate_.install());
    if (fleet_.tls_certificate.empty() || fleet_.wallet.empty()) {
        fleet_.plain_balancer.clear();
    } else if (!runs(fleet_.wallet_process) || fleet_.plain_balancer.empty()) {
        // The wallet connects to 127.0.0.1, which the certificate need not name.
        fleet_.plain_balancer = fmt::format("127.0.0.1:{}", free_port(0, ports_of(fleet_)));
    }
    const std::string path = folder_ + "/haproxy.cfg";
    std::ofstream file(path, std::ios::trunc);
    file << haproxy::configuration(
        fleet_.balancer, balancer_socket(folder_), {}, balancer_requires_token(fleet_),
        {.pem = certificate_.path(), .plain_listen = fleet_.plain_balancer});
    file.close();
    TRY(fleet_.haproxy, start_service(BALANCER_NAME, {haproxy::program(), "-db", "-f", path},
                                      folder_ + "/haproxy.log"));
    log_event(fmt::format("started the load balancer at {}", fleet_.balancer));
    return save();
}

Result<void, std::string> Host::start_wallet() {
    if (fleet_.any_ports) {
        fleet_.wallet = keep_free_port(fleet_.wallet);
    }
    // Initialize through the nodes, because the load balancer may have no targets yet.
    std::string nodes;
    for (const Node& node : fleet_.nodes) {
        nodes += (nodes.empty() ? "http://" : ",http://") + address_of(node);
    }
    const std::string program =
        (fs::path(stable_program(fleet_)).parent_path() / "otento-wallet").string();
    const std::string folder = folder_ + "/wallet";
    std::vector<std::string> arguments{program, "init",    "--demo", "--dir",
                                       folder,  "--nodes", nodes};
    std::error_code error;
    if (!fs::exists(folder + "/made", error)) {
        TRY_VOID(machine::run(arguments));
        std::ofstream(folder + "/made").close();
    }
    arguments[1] = "serve";
    if (!fleet_.balancer.empty()) {
        // Serve through the load balancer, because the set of nodes may change.
        arguments.back() =
            "http://" + (fleet_.plain_balancer.empty() ? fleet_.balancer : fleet_.plain_balancer);
    }
    arguments.insert(arguments.end(), {"--listen", fleet_.wallet});
    TRY(fleet_.wallet_process, start_service(WALLET_NAME, arguments, folder + "/wallet.log"));
    log_event(fmt::format("started the wallet at {}", fleet_.wallet));
    return save();
}

Host::Response Host::handle_request(const ControlRequest& control_request) {
    if (control_request.method == "fleet_status") {
        return status();
    }
    if (control_request.method == "fleet_events") {
        return events();
    }
    if (control_request.method == "fleet_page") {
        return page();
    }
    if (control_request.method == "fleet_add") {
        return add(control_request.argument, {});
    }
    if (control_request.method == "fleet_restart") {
        return restart(control_request.argument);
    }
    if (control_request.method == "fleet_drain") {
        return drain(control_request.argument);
    }
    if (control_request.method == "fleet_replace") {
        return add({}, control_request.argument);
    }
    if (control_request.method == "fleet_upgrade") {
        return upgrade(control_request.argument, control_request.option);
    }
    if (control_request.method == "fleet_down") {
        stop_all();
        return status();
    }
    return Err(ControlError{FLEET_UNKNOWN_METHOD,
                            fmt::format("the method {} does not exist", control_request.method)});
}

Host::Response Host::restart(const std::string& name) {
    if (fleet_.find(name) == nullptr) {
        return Err(ControlError{
            FLEET_NODE_NOT_FOUND,
            fmt::format("there is no node {}: 'otento-fleet status' lists the nodes", name)});
    }
    fleet_.find(name)->failed_starts = 0;  // A requested restart skips the backoff.
    failures_.erase(name);
    stop(name);
    return std::string("true");
}

Host::Response Host::add(const std::string& wanted, const std::string& replaced) {
    Node* const former = replaced.empty() ? nullptr : fleet_.find(replaced);
    if (former == nullptr && !replaced.empty()) {
        return Err(ControlError{
            FLEET_NODE_NOT_FOUND,
            fmt::format("there is no node {}: 'otento-fleet status' lists the nodes", replaced)});
    }
    if (former != nullptr && former->leaving) {
        return Err(ControlError{
            FLEET_NODE_LEAVING,
            fmt::format("cannot replace {}: it is already leaving the fleet", replaced)});
    }
    if (!wanted.empty() && !is_name(wanted)) {
        return Err(ControlError{
            FLEET_INVALID_NODE_NAME,
            fmt::format("{} is not a valid node name: use at most 40 letters, digits, - and _",
                        wanted)});
    }
    std::error_code error;
    if (fleet_.find(wanted) != nullptr || fs::exists(folder_ + "/" + wanted + "/geth", error)) {
        return Err(ControlError{
            FLEET_NODE_NAME_IN_USE,
            fmt::format("the name {} belongs to a current or former node: choose another name",
                        wanted)});
    }
    TRY_VOID(with_code(FLEET_NODE_FLAGS_CONFLICT,
                       check_node_flags(fleet_.flags, fleet_.nodes.size() + 1)));
    Node fresh = make_node(fleet_, wanted);
    std::string name = fresh.name;
    if (former != nullptr) {
        former->leaving = true;
        former->successor = name;
    }
    fleet_.nodes.push_back(std::move(fresh));
    TRY_VOID(with_code(FLEET_STATE_WRITE_FAILED, write_peer_list(folder_, fleet_)));
    TRY_VOID(with_code(FLEET_STATE_WRITE_FAILED, save()));
    return fmt::format("\"{}\"", name);
}

Host::Response Host::drain(const std::string& name) {
    Node* const node = fleet_.find(name);
    if (node == nullptr) {
        return Err(ControlError{
            FLEET_NODE_NOT_FOUND,
            fmt::format("there is no node {}: 'otento-fleet status' lists the nodes", name)});
    }
    if (!node->leaving && std::ranges::count(fleet_.nodes, false, &Node::leaving) == 1) {
        return Err(ControlError{FLEET_LAST_NODE,
                                fmt::format("cannot drain {}, because it is the last node: use "
                                            "'otento-fleet down' to stop the fleet",
                                            name)});
    }
    node->leaving = true;
    node->successor.clear();  // A drained node keeps its folder.
    TRY_VOID(with_code(FLEET_STATE_WRITE_FAILED, save()));
    return std::string("true");
}

Host::Response Host::upgrade(const std::string& binary, const std::string& timeout) {
    if (::access(binary.c_str(), X_OK) != 0) {
        return Err(ControlError{
            FLEET_INVALID_BINARY,
            fmt::format("{} is not an executable file: pass the path of an otento program",
                        binary)});
    }
    TRY_VOID(with_code(FLEET_INVALID_BINARY, check_program(binary)));
    uint32_t timeout_s = Upgrade::DEFAULT_TIMEOUT_S;
    std::from_chars(timeout.data(), timeout.data() + timeout.size(), timeout_s);
    begin_upgrade(fleet_, binary, timeout_s, false);
    for (Node& node : fleet_.nodes) {
        // A node that keeps exiting would block the upgrade that may repair it.
        const auto failure = failures_.find(node.name);
        if (failure != failures_.end() && failure->second.exits > 1 && node.binary != binary) {
            node.switching = true;
            node.failed_starts = 0;
            failures_.erase(failure);
        }
    }
    TRY_VOID(with_code(FLEET_STATE_WRITE_FAILED, save()));
    return std::string("true");
}

std::string Host::status() const {
    Writer out;
    out.begin_object();
    out.key("balancer");
    const char* const scheme = fleet_.tls_certificate.empty() ? "http://" : "https://";
    fleet_.balancer.empty() ? out.null() : out.string(scheme + fleet_.balancer);
    out.key("page");
    fleet_.page == "none" ? out.null() : out.string("http://" + fleet_.page);
    if (!fleet_.wallet.empty()) {
        out.key("wallet").string("http://" + fleet_.wallet);
        out.key("walletAnswers")
            .boolean(runs(fleet_.wallet_process) && is_listening(fleet_.wallet));
    }
    describe_publisher(out);
    out.key("waits").string(wait_reason_);
    describe_health(out);
    out.key("nodes").begin_array();
    for (const Node& node : fleet_.nodes) {
        describe(node, out);
    }
    out.end_array().end_object();
    return out.take();
}

void Host::describe(const Node& node, Writer& out) const {
    const reconcile::Member* member = member_of(node, observed_);
    const bool up = runs(node.process);
    const std::string address = address_of(node);
    out.begin_object();
    out.key("name").string(node.name);
    out.key("state").string(state_of(node));
    out.key("role").string(member == nullptr                     ? ""
                           : member->raft_id == observed_.leader ? "leader"
                           : member->voter                       ? "voter"
                                                                 : "learner");
    const auto number = [&out](std::string_view key, std::optional<uint64_t> value) {
        out.key(key);
        value ? out.number(*value) : out.null();
    };
    const auto head = observed_.heads.find(member == nullptr ? 0 : member->raft_id);
    const bool has_head = head != observed_.heads.end();
    const auto newest =
        std::ranges::max_element(observed_.heads, {}, [](const auto& one) { return one.second; });
    number("raftId", member == nullptr ? std::nullopt : std::optional(member->raft_id));
    // Without a leader the members are unknown, but a node that responds still reports its block.
    const auto own = cluster_.responses().find("http://" + address);
    const bool responds = own != cluster_.responses().end() && own->second.has_value();
    number("block", has_head   ? std::optional(head->second)
                    : responds ? std::optional(own->second->head)
                               : std::nullopt);
    number("lag", has_head ? std::optional(newest->second - head->second) : std::nullopt);
    out.key("rpc").string("http://" + address);
    out.key("ws").string(
        fmt::format("ws://127.0.0.1:{}", node.ws_port == 0 ? node.http_port : node.ws_port));
    number("authrpcPort",
           node.auth_port == 0 ? std::nullopt : std::optional<uint64_t>(node.auth_port));
    out.key("reason").string(reason_of(node));
    // Report null rather than 0, because a script that calls kill(0) would signal its own group.
    number("pid", up ? std::optional(static_cast<uint64_t>(node.process.pid)) : std::nullopt);
    out.key("datadir").string(folder_ + "/" + node.name);
    out.key("enode").string(member == nullptr
                                ? ""
                                : fmt::format("enode://{}@127.0.0.1:{}?discport=0&raftport={}",
                                              member->key, node.p2p_port, node.raft_port));
    const auto ready = ready_ms_.find(node.name);
    number("readyMs", ready == ready_ms_.end() ? std::nullopt : std::optional(ready->second));
    out.key("binary").string(node.binary);
    const auto targets = observed_.balancer.value_or(std::vector<reconcile::Target>{});
    const auto target = std::ranges::find(targets, address, &reconcile::Target::address);
    out.key("target").string(target == targets.end() ? "" : target_state_name(target->state));
    out.end_object();
}

std::string Host::events() const {
    Writer out;
    out.begin_array();
    for (const Event& event : events_) {
        out.begin_object();
        out.key("atMs").number(event.at_ms);
        out.key("text").string(event.text);
        out.end_object();
    }
    out.end_array();
    return out.take();
}

std::string Host::page() const {
    Writer out;
    out.begin_object();
    out.key("nowMs").number(unix_ms());
    out.key("sinceMs").number(since_ms_);
    out.key("status").raw(status());
    out.key("events").raw(events());
    out.key("history").begin_array();
    for (const Change& change : history_) {
        out.begin_object();
        out.key("atMs").number(change.at_ms);
        out.key("node").string(change.node);
        out.key("state").string(change.state);
        out.end_object();
    }
    return out.end_array().end_object().take();
}

void Host::stop_all() {
    down_ = true;
    const uint64_t deadline_ms = unix_ms() + STOP_TIMEOUT_MS;
    const auto any_runs = [this] {
        return runs(fleet_.publisher.process) ||
               std::ranges::any_of(fleet_.nodes,
                                   [](const Node& node) { return runs(node.process); });
    };
    send_signal(fleet_.haproxy, SIGTERM);
    send_signal(fleet_.wallet_process, SIGTERM);
    send_signal(fleet_.publisher.process, SIGTERM);
    for (const Node& node : fleet_.nodes) {
        send_signal(node.process, SIGTERM);
    }
    while (any_runs() && unix_ms() < deadline_ms) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        reap();
    }
    for (const Node& node : fleet_.nodes) {
        send_signal(node.process, SIGKILL);
    }
    log_event("sent a stop signal to all processes of the fleet");
}

void Host::log_event(std::string text) {
    if (!events_.empty() && events_.back().text == text) {
        return;  // Membership changes take a second to become visible, so an action may repeat.
    }
    logger::info("fleet", "{}", text);
    events_.push_back({.at_ms = unix_ms(), .text = std::move(text)});
    if (events_.size() > EVENTS_MAX) {
        events_.pop_front();
    }
}

Result<void, std::string> Host::save() {
    return write_fleet(folder_, fleet_);
}

}  // namespace otento::machine
