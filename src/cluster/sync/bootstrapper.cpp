#include <cluster/sync/bootstrapper.hpp>

#include <cluster/storage/durable_file.hpp>
#include <cluster/sync/join_response.hpp>
#include <cluster/sync/requests.hpp>
#include <common/base/logger.hpp>
#include <common/base/random.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/format.h>

namespace otento::sync {
namespace {

constexpr auto OBJECTION_LASTS = std::chrono::seconds(10);
constexpr uint32_t FOUNDER_ANSWER_MS = 3'000;
constexpr auto TELL_EVERY = std::chrono::seconds(10);
// Two nodes that start a round at the same time block each other. A random pause breaks the tie.
constexpr uint64_t PAUSE_MIN_MS = 100;
constexpr uint64_t PAUSE_MAX_MS = 600;
constexpr uint64_t STAND_BACK_MS = 1'000;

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
    out->founding_.with([&](std::unique_ptr<Founding>& founding) {
        founding = std::make_unique<Founding>(std::move(self), out->options_.expect,
                                              InitialMembers{}, out->options_.head);
    });
    out->answering_ = out->network_.get();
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
    if (text != *progress_.get() || now >= told_at_ + TELL_EVERY) {
        told_at_ = now;
        logger::info("bootstrap", "{}", text);
        progress_.set(std::make_shared<const std::string>(text));
    }
}

void Bootstrapper::on_question(p2p::Question question) {
    p2p::Network* const network = answering_.load();
    const auto decoded = decode_request(question.body);
    if (network == nullptr || !decoded) {
        return;
    }
    Bytes answer;
    if (const auto* asked = std::get_if<FoundRequest>(&*decoded)) {
        FoundRequest request = *asked;
        // Use the authenticated key, not the claimed one.
        request.self.node_id = question.node_key;
        const FoundResponse response =
            founding_.with([&](const std::unique_ptr<Founding>& founding) {
                return founding->answer(request, host_of(question.remote));
            });
        promised_ = promised_ || response.promised;
        answer = encode_found_response(response);
        if (!request.founders.empty()) {
            static_cast<void>(wake_.try_push(true));
        }
    } else {
        JoinResponse response;
        response.seen_host = host_of(question.remote);
        response.text = "the cluster does not exist yet: " + progress();
        answer = encode_join_response(response);
    }
    network->answer(question.conversation, std::make_shared<const Bytes>(std::move(answer)));
}

void Bootstrapper::run() {
    Random random(random_seed());
    while (!stopping_ && !try_once()) {
        const uint64_t pause_ms = random.between(PAUSE_MIN_MS, PAUSE_MAX_MS) +
                                  (promised_.exchange(false) ? STAND_BACK_MS : 0);
        (void)wake_.wait_until(std::chrono::steady_clock::now() +
                               std::chrono::milliseconds(pause_ms));
    }
}

FoundResponse Bootstrapper::ask(const JoinTarget& place, const FoundRequest& question,
                                std::string& problem) const {
    auto other = options_.dialer.dial(place.host, place.p2p_port);
    if (other && (*other)->peer_key() == options_.dialer.own_key) {
        return {.promised = true,
                .expect = options_.expect,
                .self = question.self,
                .seen_host = {},
                .head = options_.head};
    }
    const auto heard = other ? (*other)->ask(encode_request(question), FOUNDER_ANSWER_MS)
                             : Result<Bytes, std::string>(Err(other.error()));
    auto response = heard ? decode_found_response(*heard)
                          : Result<FoundResponse, rlp::Error>(Err(rlp::Error{}));
    if (!response) {
        problem = fmt::format("{} ({})", to_string(place),
                              heard ? "it does not support --bootstrap-expect" : heard.error());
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
        objection_until_ = now + OBJECTION_LASTS;
    }
    return objection_;
}

bool Bootstrapper::try_once() {
    JoinNames::Found named = options_.names.resolve();
    const auto [question, told] =
        founding_.with([&named](const std::unique_ptr<Founding>& founding) {
            for (const std::string& place : founding->places()) {
                if (const auto target = parse_join_target(place);
                    target && std::ranges::find(named.targets, *target) == named.targets.end()) {
                    named.targets.push_back(*target);
                }
            }
            InitialMembers founders = founding->take_told();
            return std::pair(founders.empty() ? founding->begin() : FoundRequest{},
                             std::move(founders));
        });
    if (!told.empty()) {
        if (contains(told, options_.dialer.own_key)) {
            return write_down(told, {});
        }
        finished_(BootstrapOutcome::ledger_exists);
        return true;
    }
    std::vector<std::string> places;
    std::vector<std::string> problems;
    for (const JoinTarget& place : named.targets) {
        std::string problem;
        FoundResponse response = ask(place, question, problem);
        places.push_back(to_string(place));
        if (stopping_) {
            return true;
        }
        if (problem.empty()) {
            founding_.with([&](const std::unique_ptr<Founding>& founding) {
                founding->hear(places.back(), std::move(response));
            });
        } else {
            problems.push_back(std::move(problem));
        }
    }
    const std::string objection = problems.empty() ? find_objection() : std::string();
    const Verdict verdict = founding_.with([&](const std::unique_ptr<Founding>& founding) {
        return founding->decide(places, objection);
    });
    if (const auto* founded = std::get_if<Founded>(&verdict)) {
        return write_down(founded->founders, named.targets);
    }
    if (std::holds_alternative<LedgerExists>(verdict)) {
        finished_(BootstrapOutcome::ledger_exists);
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
bool Bootstrapper::write_down(const InitialMembers& founders,
                              const std::vector<JoinTarget>& others) {
    const std::string text = config::print_static_nodes(founders);
    if (const auto done = storage::write_durably(options_.list_file, bytes_of(text)); !done) {
        report("cannot write the initial members to static-nodes.json: " + done.error());
        return false;
    }
    const FoundRequest news = founding_.with(
        [](const std::unique_ptr<Founding>& founding) { return founding->written(); });
    logger::info("bootstrap", "bootstrapping a cluster with {} initial members, listed in {}",
                 founders.size(), options_.list_file);
    for (const JoinTarget& place : others) {
        std::string ignored;  // A node that misses this learns the result in its next round.
        static_cast<void>(ask(place, news, ignored));
    }
    finished_(BootstrapOutcome::founded);
    return true;
}

}  // namespace otento::sync
