#include <cluster/sync/joiner.hpp>

#include <cluster/consensus/membership.hpp>
#include <cluster/sync/cosignature_tally.hpp>
#include <cluster/sync/member_directory.hpp>
#include <common/base/logger.hpp>
#include <common/base/thread_class.hpp>

#include <fmt/format.h>

#include <filesystem>
#include <future>

namespace otento::sync {
namespace {

constexpr uint32_t JOIN_TIMEOUT_MS = 15'000;  // A request with a join token waits for a commit.
/// A node that is at most this many log entries behind replays them instead of fetching the state.
constexpr uint64_t REPLAY_MAX = 2'000;
/// While this node downloads the state, the members must retain their Raft logs from this many
/// entries before the commit index that they reported. The downloaded state may be slightly older
/// than that index.
constexpr uint64_t HELD_BEFORE = 100;
constexpr auto HOLD_PAUSE = std::chrono::seconds(5);
constexpr auto CONFIRM_TIMEOUT = std::chrono::seconds(15);
constexpr auto CONFIRM_PAUSE = std::chrono::milliseconds(50);
/// How long to wait for cosignatures before and after the download. The second wait gives the
/// members time to hash their headers, so that the download is not repeated for that reason.
constexpr auto EARLY_COSIGNATURE_TIMEOUT = std::chrono::seconds(5);
constexpr auto COSIGNATURE_TIMEOUT = std::chrono::seconds(300);
constexpr size_t FAILURES_SHOWN_MAX = 3;
constexpr auto PAUSE = std::chrono::milliseconds(500);
constexpr auto LONG_PAUSE = std::chrono::seconds(10);
constexpr auto LOG_REPEAT_INTERVAL = std::chrono::seconds(30);

}  // namespace

Joiner::Joiner(JoinOptions options, std::function<void(std::string)> finished)
    : options_(std::move(options)), finished_(std::move(finished)) {
    progress_.set(std::make_shared<const std::string>("joining: contacting the cluster"));
    thread_ = std::thread([this] { run(); });
}

Joiner::~Joiner() {
    stop();
}

void Joiner::stop() {
    stopping_ = true;
    wake_.close();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void Joiner::log(const std::string& text) {
    const auto now = std::chrono::steady_clock::now();
    std::erase_if(logged_,
                  [now](const auto& entry) { return entry.second + LOG_REPEAT_INTERVAL < now; });
    if (logged_.try_emplace(text, now).second) {
        logger::info("join", "{}", text);
    }
}

void Joiner::report(std::string text) {
    log(text);
    awaits_cosignatures_ = text == cosignature_message_;
    progress_.set(std::make_shared<const std::string>(std::move(text)));
}

void Joiner::run() {
    step_back();
    while (!stopping_) {
        JoinNames::Found named = options_.names.resolve();
        named.targets.insert(named.targets.end(), options_.targets.begin(), options_.targets.end());
        if (options_.others) {
            const auto others = options_.others();
            named.targets.insert(named.targets.end(), others.begin(), others.end());
        }
        if (named.targets.empty() && options_.advice_if_unreachable.empty()) {
            report("joining: cannot contact the cluster because --join resolves to no address: " +
                   named.problem);
        }
        responded_ = false;
        failures_.clear();
        for (const JoinTarget& target : named.targets) {
            if (stopping_ || try_target(target) == Step::done) {
                return;
            }
        }
        if (!responded_ && !options_.advice_if_unreachable.empty()) {
            report(options_.advice_if_unreachable);
        } else if (!responded_ && !failures_.empty()) {
            // While any member responds, its response is more useful than these errors.
            failures_.resize(std::min(failures_.size(), FAILURES_SHOWN_MAX));
            report(fmt::format("joining: no member accepted the connection: {}",
                               fmt::join(failures_, "; ")));
        }
        membership_checked_ = true;
        // Poll slowly if the node still seems to be a member, because the rejection was probably a
        // mistake.
        const bool idle = options_.former_id != 0 && !non_member_ && !options_.log_lost &&
                          !(options_.successor && options_.successor() != 0);
        (void)wake_.wait_until(std::chrono::steady_clock::now() + (idle ? LONG_PAUSE : PAUSE));
    }
}

Joiner::Step Joiner::try_target(const JoinTarget& target) {
    auto member = options_.dialer.dial(target.host, target.p2p_port);
    if (member && (*member)->peer_key() == options_.dialer.own_key) {
        return Step::again;  // The --join list may include this node.
    }
    auto response =
        member ? request_to_join(**member) : Result<JoinResponse, std::string>(Err(member.error()));
    if (!response) {
        std::string failure = fmt::format("{} ({})", to_string(target), response.error());
        if (std::ranges::find(failures_, failure) == failures_.end()) {
            log("joining: request failed: " + failure);
            failures_.push_back(std::move(failure));
        }
        return Step::again;
    }
    if (options_.successor && response->epoch < options_.successor()) {
        return Step::again;  // This is another machine of the superseded cluster.
    }
    responded_ = true;
    return handle_join_response(**member, *response);
}

Result<JoinResponse, std::string> Joiner::request_to_join(p2p::Conversation& member) {
    TRY(const Bytes body,
        member.ask(encode_request(JoinRequest{.token = to_bytes(bytes_of(options_.token)),
                                              .address = options_.own}),
                   JOIN_TIMEOUT_MS));
    auto response = decode_join_response(body);
    if (!response) {
        return Err(std::string("malformed response"));
    }
    return *std::move(response);
}

Joiner::Step Joiner::handle_join_response(p2p::Conversation& member, const JoinResponse& response) {
    if (response.removed || response.raft_id > options_.former_id) {
        notice_epoch(member, response.epoch);
    }
    non_member_ = response.raft_id == 0;
    // The IDs of a cluster that superseded this node's log say nothing about the former ID.
    const bool in_successor = options_.successor && options_.successor() != 0;
    if (response.raft_id != 0 && response.raft_id <= options_.former_id && !in_successor) {
        // Either this node is still a member and the peer that rejected it was out of date, or the
        // responder is out of date and reports an older ID (IDs only grow).
        return Step::again;
    }
    membership_checked_ = true;
    if (response.raft_id == 0) {
        if (response.removed) {
            hand_off_accepted(member);
        }
        consensus::MemberAddress own = options_.own;
        if (own.host.empty()) {
            own.host = response.seen_host;
        }
        report(fmt::format(
            "joining: not a member of the cluster{}{}. On a member run raft_addPeer(\"{}\"), or "
            "raft_addLearner; this node then joins automatically",
            response.text.empty() ? "" : ": ", response.text, consensus::enode_text(own)));
        return Step::again;
    }
    auto configuration = raft::decode_configuration(response.configuration);
    auto keys = consensus::decode_member_keys(response.member_keys);
    if (!configuration || !keys) {
        report("joining: malformed response from the cluster");
        return Step::again;
    }
    if (options_.expected_id != 0 && options_.expected_id != response.raft_id) {
        finished_(
            fmt::format("--raftjoinexisting {} is wrong: the cluster knows this node as raft ID "
                        "{}. Start without the flag",
                        options_.expected_id, response.raft_id));
        return Step::done;
    }
    Joined joined{.raft_id = response.raft_id,
                  .configuration = *std::move(configuration),
                  .member_keys = *std::move(keys)};
    auto ready = get_state(member, response, joined);
    if (ready) {
        ready = write_joined(options_.files.joined, joined);
    }
    if (!ready) {
        report("joining: " + ready.error());
        return Step::again;
    }
    std::error_code ignored;
    std::filesystem::remove(options_.files.fetch_wanted, ignored);
    report(
        fmt::format("joining: this node now has raft ID {} in a cluster of {} members, and has the "
                    "state up to log entry {}",
                    joined.raft_id, joined.configuration.members.size(), joined.base.index));
    finished_({});
    return Step::done;
}

/// Calls the `superseded` callback if a member reports a cluster `epoch` later than this node's,
/// which means that the cluster was restored or recovered. Only a member listed in this node's own
/// Raft log is trusted to report that.
void Joiner::notice_epoch(const p2p::Conversation& member, uint64_t epoch) {
    if (!superseded_ && options_.superseded && epoch > options_.known.epoch &&
        consensus::find_member(options_.known, member.peer_key())) {
        superseded_ = true;
        options_.superseded(epoch);
    }
}

/// Hands off this node's accepted, uncommitted transactions to `member`.
void Joiner::hand_off_accepted(p2p::Conversation& member) {
    const auto now = std::chrono::steady_clock::now();
    if (!options_.unsettled || now < next_handoff_at_) {
        return;
    }
    const auto handed = hand_off(member, *options_.unsettled);
    if (!handed) {
        logger::warn("join",
                     "cannot hand off the accepted transactions to a member, will retry: {}",
                     handed.error());
        return;
    }
    if (handed->settled != 0) {
        logger::info("join", "handed off {} accepted transactions to the remaining members",
                     handed->settled);
    }
    if (handed->rejected != 0) {
        logger::warn("join",
                     "a member rejected the handoff of {} accepted transactions, will retry: {}",
                     handed->rejected, handed->first_rejection);
        next_handoff_at_ = now + (handed->settled != 0 ? PAUSE : LONG_PAUSE);
    }
}

// --- Fetching the state

namespace {

Result<Anchor, std::string> fetch_anchor(p2p::Conversation& member, uint64_t index,
                                         uint64_t number) {
    TRY(const Bytes response,
        member.ask(encode_request(GetAnchor{.index = index, .number = number}), JOIN_TIMEOUT_MS));
    auto anchor = decode_anchor(response);
    if (!anchor) {
        return Err(std::string("malformed response from a member"));
    }
    return *std::move(anchor);
}

Result<ordering::SnapshotMeta, std::string> to_base(uint64_t index, const Anchor& anchor) {
    auto configuration = raft::decode_configuration(anchor.configuration);
    if (!configuration) {
        return Err(std::string("malformed response from a member"));
    }
    return ordering::SnapshotMeta{
        .index = index, .term = anchor.term, .configuration = *std::move(configuration)};
}

}  // namespace

/// Asks all voters to retain their logs from an index on while the state is fetched, so that any of
/// them can send the later entries if it becomes the leader.
class Joiner::LogHold {
  public:
    LogHold(std::vector<std::unique_ptr<p2p::Conversation>> members, uint64_t index)
        : members_(std::move(members)), index_(index) {
        renew();
    }
    void renew() {
        const auto now = std::chrono::steady_clock::now();
        if (now < next_) {
            return;
        }
        next_ = now + HOLD_PAUSE;
        for (auto& member : members_) {
            if (member && !member->ask(encode_request(HoldLog{index_}), JOIN_TIMEOUT_MS)) {
                member.reset();
            }
        }
    }
    [[nodiscard]] const std::vector<std::unique_ptr<p2p::Conversation>>& members() const {
        return members_;
    }

  private:
    std::vector<std::unique_ptr<p2p::Conversation>> members_;
    const uint64_t index_;
    std::chrono::steady_clock::time_point next_{};
};

/// Returns true if the local chain matches the cluster's and is recent enough to catch up from the
/// Raft log, so that no state download is needed. It then records the chain's log position in
/// `joined.base`.
Result<bool, std::string> Joiner::keep_own_state(p2p::Conversation& member, Joined& joined,
                                                 uint64_t commit_index) {
    const OwnState& have = options_.have;
    std::error_code ignored;
    // A chain that has applied no entries may still differ from the cluster's starting chain, which
    // may have been imported.
    if (have.applied_index == 0 || std::filesystem::exists(options_.files.fetch_wanted, ignored) ||
        have.applied_index + REPLAY_MAX < commit_index) {
        return false;
    }
    TRY(const Anchor anchor, fetch_anchor(member, have.applied_index, have.number));
    if (!anchor.ok || anchor.block_hash != have.block_hash) {
        return false;
    }
    TRY(joined.base, to_base(have.applied_index, anchor));
    return true;
}

Result<void, std::string> Joiner::get_state(p2p::Conversation& member, const JoinResponse& response,
                                            Joined& joined) {
    // Log indexes of different generations cannot be compared.
    if (response.epoch == options_.known.epoch || options_.former_id == 0) {
        TRY(const bool keeps, keep_own_state(member, joined, response.commit_index));
        if (keeps) {
            return {};
        }
    }
    // Members that do not cosign the genesis block will not cosign the head, so this check saves a
    // download that could not be accepted.
    TRY_VOID(await_cosignatures(joined.configuration, {0, options_.dialer.genesis_hash},
                                EARLY_COSIGNATURE_TIMEOUT, [] {}));
    if (try_archive(member, response, joined)) {
        return {};
    }
    if (stopping_) {
        return Err(std::string("stopped"));
    }
    const raft::Member* found = joined.configuration.find(response.leader);
    const auto leader = found == nullptr ? std::nullopt : to_endpoint(*found);
    const uint64_t held_from = response.commit_index - std::min(response.commit_index, HELD_BEFORE);
    if (!leader || leader->node_key != member.peer_key()) {
        return fetch_from(member, joined, held_from);
    }
    // Prefer a follower as the source, so that the leader is not slowed down. If a source fails and
    // leaves no partial download to resume, try the next one.
    const auto others = options_.dialer.reach(joined.configuration, response.leader);
    if (others.empty()) {
        return fetch_from(member, joined, held_from);
    }
    Result<void, std::string> fetched;
    for (const auto& other : others) {
        fetched = fetch_from(*other, joined, held_from);
        if (fetched || stopping_ || has_download(options_.files.incoming)) {
            break;
        }
    }
    return fetched;
}

/// Returns true if the node has taken its state from the archive. It tries that only once, and not
/// if it can resume a download.
bool Joiner::try_archive(p2p::Conversation& member, const JoinResponse& response, Joined& joined) {
    if (!options_.archive || archive_tried_ || has_download(options_.files.incoming)) {
        return false;
    }
    archive_tried_ = true;
    const SnapshotArchive& archive = *options_.archive;
    const auto anchor = fetch_anchor(member, response.commit_index, 0);
    const Result<void, std::string> started =
        !anchor             ? Err(anchor.error())
        : !anchor->position ? Err(std::string("a member runs an earlier release"))
                            : start_from_archive(archive, response, joined);
    if (!started) {
        std::error_code ignored;
        std::filesystem::remove_all(options_.files.incoming, ignored);
        log(
            fmt::format("joining: not starting from the archive {}: {}. Fetching the state from a "
                        "member instead",
                        archive.location, started.error()));
    }
    return started.has_value();
}

Result<void, std::string> Joiner::start_from_archive(const SnapshotArchive& archive,
                                                     const JoinResponse& response, Joined& joined) {
    report("joining: looking for a snapshot in the archive " + archive.location);
    TRY_VOID(restore_snapshot(archive, options_.files.incoming, [this] { return !stopping_; }));
    TRY(auto restored, open_fetched(options_.chain, joined.member_keys));
    const uint64_t snapshot = restored->view()->missing_history();
    const uint64_t archived = restored->head_number();
    // The leader comes last, so that it is not slowed down.
    for (const auto& source : options_.dialer.reach(joined.configuration, response.leader)) {
        const auto anchor = fetch_anchor(*source, response.commit_index, 0);
        const auto position = anchor ? anchor->position : std::nullopt;
        if (!position || position->applied_index == 0 || position->number < archived) {
            continue;
        }
        TRY_VOID(continue_from(*source, *position, std::move(restored), joined));
        log(
            fmt::format("joining: started from the archive's snapshot of block {}, its blocks up "
                        "to {} and a member's blocks up to {}",
                        snapshot, archived, position->number));
        return {};
    }
    return Err(fmt::format("no reachable voter has the archive's block {}", archived));
}

/// Brings a restored chain to the `position` of `source`, and then treats it as a download.
Result<void, std::string> Joiner::continue_from(p2p::Conversation& source,
                                                const ChainPosition& position,
                                                std::unique_ptr<chain::Chain> restored,
                                                Joined& joined) {
    LogHold hold(options_.dialer.reach(joined.configuration), position.applied_index);
    // Members may have been added during the restore, and may have sealed blocks since.
    TRY(const JoinResponse current, request_to_join(source));
    auto keys = consensus::decode_member_keys(current.member_keys);
    if (current.raft_id != joined.raft_id || !keys) {
        return Err(std::string("a member does not confirm this node's raft ID"));
    }
    joined.member_keys.merge(*keys);
    report("joining: executing the blocks that the archive lacks");
    const auto keep_going = [&] {
        hold.renew();
        return !stopping_;
    };
    TRY_VOID(
        catch_up(*restored, member_block_source(source),
                 {.target = position, .members = joined.member_keys, .keep_going = keep_going}));
    restored.reset();
    return accept_state(source, hold, joined);
}

/// Returns the request for the state of `source`. A member of an earlier release cannot leave out
/// the history, and would not respond to a request that asks for that.
Result<OpenState, std::string> Joiner::state_request_for(p2p::Conversation& source) {
    if (!options_.history_bytes) {
        return OpenState{};
    }
    TRY(const JoinResponse response, request_to_join(source));
    return response.can_omit_history ? OpenState{options_.history_bytes} : OpenState{};
}

Result<void, std::string> Joiner::fetch_from(p2p::Conversation& source, Joined& joined,
                                             uint64_t held_from) {
    LogHold hold(options_.dialer.reach(joined.configuration), held_from);
    TRY(const OpenState request, state_request_for(source));
    TRY_VOID(fetch_state(source, {.directory = options_.files.incoming,
                                  .report = [this](std::string text) { report(std::move(text)); },
                                  .alive = [&hold] { hold.renew(); },
                                  .stopping = &stopping_,
                                  .request = request}));
    return accept_state(source, hold, joined);
}

/// Verifies the chain in the download directory against the members, and marks it for adoption.
Result<void, std::string> Joiner::accept_state(p2p::Conversation& source, LogHold& hold,
                                               Joined& joined) {
    const auto verified_state = check_state(source, joined.member_keys, [&hold] { hold.renew(); });
    if (!verified_state) {
        return verified_state.error().invalid ? discard_state(verified_state.error().text)
                                              : Err(verified_state.error().text);
    }
    TRY(const Anchor anchor,
        fetch_anchor(source, verified_state->applied_index, verified_state->number));
    if (!anchor.ok) {
        return discard_state(
            "the member has compacted the log entries that follow the fetched state; fetching the "
            "state again");
    }
    if (anchor.block_hash != verified_state->block_hash) {
        return discard_state(
            fmt::format("block {} of the fetched state differs from that block in the chain of the "
                        "member that sent the state; discarding the fetched state",
                        verified_state->number));
    }
    TRY_VOID(confirm_head(hold.members(), source.peer_key(), *verified_state));
    const auto cosigned = await_cosignatures(joined.configuration,
                                             {verified_state->number, verified_state->block_hash},
                                             COSIGNATURE_TIMEOUT, [&hold] { hold.renew(); });
    if (!cosigned) {
        return discard_state(cosigned.error());
    }
    TRY(joined.base, to_base(verified_state->applied_index, anchor));
    return finish_state(options_.files.incoming);
}

/// Waits until a majority of the reachable voters, including the source, have the fetched head
/// block. A voter that does not have the block yet counts as reachable, but not as agreeing.
Result<void, std::string> Joiner::confirm_head(const Dialer::Members& voters,
                                               const p2p::NodeKey& source,
                                               const VerifiedState& verified_state) {
    const auto deadline = std::chrono::steady_clock::now() + CONFIRM_TIMEOUT;
    for (;;) {
        size_t reachable = 1;
        size_t agreeing = 1;
        for (const auto& voter : voters) {
            if (!voter || voter->peer_key() == source) {
                continue;
            }
            const auto anchor =
                fetch_anchor(*voter, verified_state.applied_index, verified_state.number);
            if (anchor && !anchor->block_hash.is_zero() &&
                anchor->block_hash != verified_state.block_hash) {
                return discard_state(fmt::format(
                    "two members disagree about block {}, the head of the fetched state: they "
                    "report different hashes, so this node discards the state",
                    verified_state.number));
            }
            reachable += anchor ? 1 : 0;
            agreeing += anchor && anchor->block_hash == verified_state.block_hash ? 1 : 0;
        }
        if (2 * agreeing > reachable) {
            return {};
        }
        if (stopping_) {
            return Err(std::string("stopped"));
        }
        if (std::chrono::steady_clock::now() >= deadline) {
            return discard_state(
                fmt::format("cannot confirm the fetched state: only {} of {} reachable voters have "
                            "block {} of the fetched state; stop or repair "
                            "the members that apply no blocks",
                            agreeing, reachable, verified_state.number));
        }
        (void)wake_.wait_for(CONFIRM_PAUSE);
    }
}

/// Waits until the member threshold of the policy, if there is one, has cosigned a tree that ends
/// in `block`.
Result<void, std::string> Joiner::await_cosignatures(const raft::Configuration& members,
                                                     const chain::BlockStore::Head& block,
                                                     std::chrono::seconds timeout,
                                                     const std::function<void()>& alive) {
    if (!options_.policy) {
        return {};
    }
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    CosignatureTally tally(*options_.policy, block.number, block.hash);
    for (;;) {
        alive();
        tally.collect(options_.dialer, members);
        if (tally.threshold_met()) {
            report(fmt::format("joining: the members of --attest.policy have cosigned block {}",
                               block.number));
            return {};
        }
        std::string problem = fmt::format(
            "waiting until enough members of --attest.policy have cosigned block {}, because this "
            "node accepts no state without that. If members were replaced, restart this node with "
            "the current policy. Missing: {}",
            block.number, tally.missing());
        cosignature_message_ = "joining: " + problem;
        report(cosignature_message_);
        (void)wake_.wait_for(PAUSE);
        if (stopping_ || std::chrono::steady_clock::now() >= deadline) {
            return Err(std::move(problem));
        }
    }
}

/// Verifies the fetched state while downloading the newest blocks. Both take seconds on a large
/// chain, so they run in parallel.
Result<VerifiedState, BlockFetchError> Joiner::check_state(p2p::Conversation& source,
                                                           const consensus::MemberKeys& members,
                                                           const std::function<void()>& alive) {
    const auto invalid = [](std::string text) {
        return Err(BlockFetchError{.text = std::move(text), .invalid = true});
    };
    const auto opened = open_fetched(options_.chain, members);
    if (!opened) {
        return invalid(opened.error());
    }
    chain::Chain& chain = **opened;
    auto missing = chain.backfill();
    if (!missing) {
        return invalid(missing.error());
    }
    auto verifying = std::async(std::launch::async, [&chain] { return verify_state(chain); });
    const auto fetched = fetch_newest_blocks(source, *missing, alive);
    report("joining: verifying the fetched state");
    while (verifying.wait_for(PAUSE) != std::future_status::ready) {
        alive();
    }
    auto verified_state = verifying.get();
    if (!verified_state) {
        return invalid(std::move(verified_state).error());
    }
    TRY_VOID(fetched);
    // Without a flush the next start would read it all again.
    if (const auto flushed = chain.flush(); !flushed) {
        return Err(BlockFetchError{.text = flushed.error().detail});
    }
    return *std::move(verified_state);
}

/// Fetches the newest blocks from a member, up to `options_.block_bytes` in total. If the whole
/// chain is smaller than that, no blocks remain to be fetched later.
Result<void, BlockFetchError> Joiner::fetch_newest_blocks(p2p::Conversation& source,
                                                          chain::Backfill& missing,
                                                          const std::function<void()>& alive) {
    const auto wanted = [&](uint64_t blocks, uint64_t bytes) {
        alive();
        report(fmt::format("joining: fetching the newest blocks, {} received", blocks));
        return !stopping_ && bytes < options_.block_bytes;
    };
    // The member may lack its own history. The older blocks then arrive while this node serves.
    if (auto fetched = fetch_blocks(missing, member_block_source(source), wanted);
        !fetched && !fetched.error().absent) {
        return fetched;
    }
    return stopping_ ? Result<void, BlockFetchError>(Err(BlockFetchError{.text = "stopped"}))
                     : Result<void, BlockFetchError>();
}

/// Deletes the downloaded state, so that the next attempt starts over, and returns `reason` as an
/// error.
Err<std::string> Joiner::discard_state(std::string reason) const {
    std::error_code ignored;
    std::filesystem::remove_all(options_.files.incoming, ignored);
    return Err(std::move(reason));
}

}  // namespace otento::sync
