#include <cluster/sync/bootstrapper.hpp>

#include <cluster/sync/join_response.hpp>
#include <cluster/sync/requests.hpp>
#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <common/disk/durable_file.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/format.h>

namespace otento::sync {
namespace {

constexpr auto OBJECTION_CACHE_TIME = std::chrono::seconds(10);
constexpr uint32_t BOOTSTRAP_TIMEOUT_MS = 3'000;
constexpr auto STATUS_LOG_INTERVAL = std::chrono::seconds(10);
// Two nodes that start a round at the same time block each other. A random pause breaks the tie.
constexpr uint64_t PAUSE_MIN_MS = 100;
constexpr uint64_t PAUSE_MAX_MS = 600;
constexpr uint64_t PROMISE_BACKOFF_MS = 1'000;

}  // namespace

Bootstrapper::Bootstrapper(BootstrapOptions options, std::function<void(BootstrapOutcome)> finished)
    : options_(std::move(options)), finished_(std::move(finished)) {
    progress_.set(
        std::make_shared<const std::string>("waiting for other nodes to bootstrap a cluster"));
}

Result<std::unique_ptr<Bootstrapper>, std::string> Bootstrapper::start(
    BootstrapOptions options, std::function<void(BootstrapOutcome)> finished) {
    std::unique_ptr<Bootstrapper> out(new Bootstrapper(std::move(options), std::move(finished)));
    const p2p::NetworkOptions& wanted = out->options_.network;
    auto network = p2p::Network::start(wanted, {}, *out);
    if (!network) {
        return Err(fmt::format("cannot listen on {} port {} (p2p) and {} (raft): {}",
                               wanted.listen_host, wanted.p2p_port, wanted.raft_port,
                               to_string(network.error())));
    }
    out->network_ = *std::move(network);
    config::Enode self;
    self.node_id = out->options_.dialer.own_key;
    self.host = out->options_.advertise_host;
    self.tcp_port = out->network_->p2p_port();
    self.discport = 0;
    self.raft_port = out->network_->raft_port();
    out->protocol_.with([&](std::unique_ptr<BootstrapProtocol>& protocol) {
        protocol = std::make_unique<BootstrapProtocol>(std::move(self), out->options_.expect,
                                                       InitialMembers{}, out->options_.head);
    });
    out->ready_network_ = out->network_.get();
    return out;
}

void Bootstrapper::begin() {
    thread_ = std::thread([this] { run(); });
}

Bootstrapper::~Bootstrapper() {
    stop();
}

void Bootstrapper::stop() {
    stopping_ = true;
    wake_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
    if (network_) {
        network_->stop();
    }
}

void Bootstrapper::report(const std::string& text) {
    const auto now = std::chrono::steady_clock::now();
    if (text != *progress_.get() || now >= logged_at_ + STATUS_LOG_INTERVAL) {
        logged_at_ = now;
        logger::info("bootstrap", "{}", text);
        progress_.set(std::make_shared<const std::string>(text));
    }
}

void Bootstrapper::on_question(p2p::Question incoming) {
    p2p::Network* const network = ready_network_.load();
    const auto decoded = decode_request(incoming.body);
    if (network == nullptr || !decoded) {
        return;
    }
    Bytes body;
    if (const auto* received = std::get_if<BootstrapRequest>(&*decoded)) {
        BootstrapRequest request = *received;
        // Use the authenticated key, not the claimed one.
        request.self.node_id = incoming.node_key;
        const BootstrapResponse response =
            protocol_.with([&](const std::unique_ptr<BootstrapProtocol>& protocol) {
                return protocol->handle_request(request, host_of(incoming.remote));
            });
        promised_ = promised_ || response.promised;
        body = encode_bootstrap_response(response);
        if (!request.initial_members.empty()) {
            static_cast<void>(wake_.try_push(true));
        }
    } else {
        JoinResponse response;
        response.seen_host = host_of(incoming.remote);
        response.text = "the cluster does not exist yet: " + progress();
        body = encode_join_response(response);
    }
    network->answer(incoming.conversation, std::make_shared<const Bytes>(std::move(body)));
}

void Bootstrapper::run() {
    Random random(random_seed());
    while (!stopping_ && !try_once()) {
        const uint64_t pause_ms = random.between(PAUSE_MIN_MS, PAUSE_MAX_MS) +
                                  (promised_.exchange(false) ? PROMISE_BACKOFF_MS : 0);
        (void)wake_.wait_until(std::chrono::steady_clock::now() +
                               std::chrono::milliseconds(pause_ms));
    }
}

BootstrapResponse Bootstrapper::send_request(const JoinTarget& address,
                                             const BootstrapRequest& request,
                                             std::string& problem) const {
    auto other = options_.dialer.dial(address.host, address.p2p_port);
    if (other && (*other)->peer_key() == options_.dialer.own_key) {
        return {.promised = true,
                .expect = options_.expect,
                .self = request.self,
                .seen_host = {},
                .head = options_.head};
    }
    const auto body = other ? (*other)->ask(encode_request(request), BOOTSTRAP_TIMEOUT_MS)
                            : Result<Bytes, std::string>(Err(other.error()));
    auto response = body ? decode_bootstrap_response(*body)
                         : Result<BootstrapResponse, rlp::Error>(Err(rlp::Error{}));
    if (!response) {
        problem =
            fmt::format("{} ({})", to_string(address),
                        body ? "that node does not support --bootstrap-expect" : body.error());
        return {};
    }
    response->self.node_id = (*other)->peer_key();
    return *std::move(response);
}

/// Returns the reason why no new cluster may be created, or an empty string. A non-empty reason is
/// cached for OBJECTION_CACHE_TIME.
std::string Bootstrapper::find_objection() {
    const auto now = std::chrono::steady_clock::now();
    if (options_.objection && (objection_.empty() || now >= objection_until_)) {
        objection_ = options_.objection();
        objection_until_ = now + OBJECTION_CACHE_TIME;
    }
    return objection_;
}

bool Bootstrapper::try_once() {
    JoinNames::Found named = options_.names.resolve();
    const auto [request, announced] =
        protocol_.with([&named](const std::unique_ptr<BootstrapProtocol>& protocol) {
            for (const std::string& address : protocol->known_addresses()) {
                if (const auto target = parse_join_target(address);
                    target && std::ranges::find(named.targets, *target) == named.targets.end()) {
                    named.targets.push_back(*target);
                }
            }
            InitialMembers initial_members = protocol->take_announced();
            return std::pair(initial_members.empty() ? protocol->begin() : BootstrapRequest{},
                             std::move(initial_members));
        });
    if (!announced.empty()) {
        if (contains(announced, options_.dialer.own_key)) {
            return store_and_announce(announced, {});
        }
        finished_(BootstrapOutcome::cluster_exists);
        return true;
    }
    std::vector<std::string> addresses;
    std::vector<std::string> problems;
    for (const JoinTarget& address : named.targets) {
        std::string problem;
        BootstrapResponse response = send_request(address, request, problem);
        addresses.push_back(to_string(address));
        if (stopping_) {
            return true;
        }
        if (problem.empty()) {
            protocol_.with([&](const std::unique_ptr<BootstrapProtocol>& protocol) {
                protocol->record_response(addresses.back(), std::move(response));
            });
        } else {
            problems.push_back(std::move(problem));
        }
    }
    const std::string objection = problems.empty() ? find_objection() : std::string();
    const Verdict verdict = protocol_.with([&](const std::unique_ptr<BootstrapProtocol>& protocol) {
        return protocol->decide(addresses, objection);
    });
    if (const auto* bootstrapped = std::get_if<Bootstrapped>(&verdict)) {
        return store_and_announce(bootstrapped->initial_members, named.targets);
    }
    if (std::holds_alternative<ClusterExists>(verdict)) {
        finished_(BootstrapOutcome::cluster_exists);
        return true;
    }
    if (!named.problem.empty()) {
        problems.push_back(named.problem);
    }
    report(fmt::format("waiting to bootstrap the cluster: {}{}{}",
                       std::get<KeepWaiting>(verdict).reason, problems.empty() ? "" : ". ",
                       fmt::join(problems, "; ")));
    return false;
}

/// Writes the initial members to static-nodes.json and announces them to `others`. Returns false if
/// the file could not be written.
bool Bootstrapper::store_and_announce(const InitialMembers& initial_members,
                                      const std::vector<JoinTarget>& others) {
    const std::string text = config::print_static_nodes(initial_members);
    if (const auto done = disk::write_durably(options_.list_file, bytes_of(text)); !done) {
        report("cannot write the initial members to static-nodes.json: " + done.error());
        return false;
    }
    const BootstrapRequest announcement = protocol_.with(
        [](const std::unique_ptr<BootstrapProtocol>& protocol) { return protocol->written(); });
    logger::info("bootstrap", "bootstrapping a cluster with {} initial members, listed in {}",
                 initial_members.size(), options_.list_file);
    for (const JoinTarget& address : others) {
        std::string ignored;  // A node that misses this learns the result in its next round.
        static_cast<void>(send_request(address, announcement, ignored));
    }
    finished_(BootstrapOutcome::bootstrapped);
    return true;
}

}  // namespace otento::sync
