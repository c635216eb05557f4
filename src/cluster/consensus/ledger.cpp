#include <cluster/consensus/ledger.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::consensus {
namespace {

constexpr uint64_t RETRY_NS = NS_PER_SECOND;
constexpr uint64_t EXPIRY_NS = 60 * NS_PER_SECOND;
constexpr uint64_t AWAITED_AHEAD_MAX = 100;  // What a member can ask for at a time.

/// When a block was sealed; blocks without our seal count in their own unit.
uint64_t sealed_at_ns(const types::ChainConfig& config, const types::Header& header) {
    const auto seal = read_seal(header);
    return seal ? seal->timestamp_ns
                : header.timestamp * (NS_PER_SECOND / config.time_units_at(header.number));
}

/// Now as the next block's header counts it.
uint64_t next_block_time(const chain::Chain& chain, const Clock& clock) {
    const uint64_t units = chain.config().time_units_at(chain.head_number() + 1);
    return clock.unix_ns() / (NS_PER_SECOND / units);
}

/// A candidate is still a verifier to GoQuorum's users.
std::string_view checkpoint_role(raft::Role role) noexcept {
    return role == raft::Role::leader    ? "MINTER"
           : role == raft::Role::learner ? "LEARNER"
                                         : "VERIFIER";
}

}  // namespace

txpool::PoolHead make_pool_head(const chain::Chain& chain, const Clock& clock) {
    const types::Header& head = chain.head()->block->header;
    const types::Header next = chain::prepare_header(chain.config(), head, chain.head()->hash,
                                                     {.timestamp = next_block_time(chain, clock)});
    const execution::Rules rules = chain.next_rules(nullptr, next.timestamp);
    return {.state = chain.state(nullptr),
            .rules = rules,
            .base_fee = next.base_fee_per_gas.value_or(uint256{}),
            .gas_limit = next.gas_limit,
            .rights = chain.next_rights()};
}

Ledger::Ledger(LedgerOptions options, Parts parts)
    : options_(std::move(options)), parts_(std::move(parts)), pace_(options_.block_time_ms) {
    load_members();
    leadership_ = parts_.orderer.status()->leadership;
}

void Ledger::load_members() {
    const auto record = parts_.chain.members();
    const auto kept = record && !record->empty() ? decode_member_keys(*record)
                                                 : Result<MemberKeys, rlp::Error>(MemberKeys{});
    if (!record || !kept) {
        counters_.state = LedgerState::halted;
        counters_.reason = "cannot read the members' keys from the chain database";
        return;
    }
    member_keys_ = *kept;
    members_kept_ = !kept->empty();
    counters_.member_keys = std::make_shared<const MemberKeys>(member_keys_);
    if (!members_kept_) {
        member_keys_ = options_.founders;
        follow_configuration(parts_.orderer.status()->configuration);
    }
}

void Ledger::follow_configuration(const raft::Configuration& configuration) {
    for (const raft::Member& member : configuration.members) {
        const auto address = decode_member(member.address);
        if (address) {
            member_keys_.try_emplace(member.id, address->node_key);
        }
    }
    counters_.member_keys = std::make_shared<const MemberKeys>(member_keys_);
}

// --- Applying
// ----------------------------------------------------------------------------------------------

void Ledger::on_committed(std::vector<ordering::Committed> entries) {
    if (rejected_front_ &&
        std::ranges::any_of(entries, [this](const auto& entry) { return extends_head(entry); })) {
        rejected_front_ = false;  // The cluster has skipped the rejected block; see reject().
        go_on();
    }
    std::move(entries.begin(), entries.end(), std::back_inserter(backlog_));
}

void Ledger::apply_backlog() {
    retry_at_ns_ = 0;
    while (!backlog_.empty() && counters_.state != LedgerState::halted) {
        switch (apply(backlog_.front())) {
            case Applied::done:
                if (backlog_.front().term == leadership_.term) {
                    term_started_ = true;
                }
                backlog_.pop_front();
                go_on();
                mint_wanted_ = true;
                break;
            case Applied::retry_later:
                retry_at_ns_ = parts_.clock.monotonic_ns() + RETRY_NS;
                return;
            case Applied::halted:
                return;
        }
    }
    if (backlog_.empty() && counters_.state != LedgerState::halted) {
        go_on();
    }
}

Ledger::Applied Ledger::apply(const ordering::Committed& entry) {
    if (entry.index <= parts_.chain.applied_index()) {
        return compare(entry);
    }
    if (!entry.is_block) {
        if (entry.payload) {
            if (const auto configuration = raft::decode_configuration(*entry.payload)) {
                follow_configuration(*configuration);
                members_kept_ = false;
            }
        }
        return apply_without_block(entry, {});
    }
    if (const chain::PendingPtr ours = speculation_.take_if_front(entry.payload)) {
        const Applied applied = finish(ours, entry.index);
        if (applied == Applied::retry_later) {
            drop_speculation();  // It is executed again from the log when the disk takes it.
        }
        return applied;
    }
    return apply_foreign(entry);
}

/// The log had lost an entry that the state has. A block that followed on one of ours has to be the
/// one that we have there.
Ledger::Applied Ledger::compare(const ordering::Committed& entry) {
    if (!entry.is_block) {
        return Applied::done;
    }
    const auto decoded = types::decode_block(*entry.payload);
    if (!decoded || decoded->header.number == 0) {
        return Applied::done;
    }
    const types::Header& header = decoded->header;
    const auto view = parts_.chain.view();
    const Hash hash = types::header_hash(header);
    const auto parent = view->hash_of(header.number - 1);
    const auto ours = view->hash_of(header.number);
    const bool known = parent && *parent && ours && *ours;  // And readable.
    const bool follows = known && **parent == header.parent_hash;
    const auto seal = read_seal(header);
    const bool was_valid = !seal || seal->term == entry.term;
    return follows && was_valid && **ours != hash ? halt_before(header, hash) : Applied::done;
}

Ledger::Applied Ledger::halt_before(const types::Header& header, const Hash& hash) {
    return halt(
        fmt::format("the cluster has committed block {} {}, which does not extend this node's "
                    "block {} {}: the two chains have different histories. Keep this data "
                    "directory, and rejoin the node with an empty one",
                    header.number, to_hex0x(hash), parts_.chain.head_number(),
                    to_hex0x(parts_.chain.head()->hash)));
}

/// A block that this node has not built itself, or not in this life: everything is checked.
Ledger::Applied Ledger::apply_foreign(const ordering::Committed& entry) {
    drop_speculation();
    const chain::DecodeHelpers helpers{
        .executor = &parts_.executor,
        .known_sender =
            [this](const Hash& hash) {
                const auto known = parts_.pool.find(hash);
                return known ? std::optional(known->sender) : std::nullopt;
            },
        .hints = [this](const Hash& block) { return hints_.take(block); },
    };
    const auto decoded = chain::decode_and_recover(entry.payload, parts_.chain.config(), helpers);
    if (!decoded) {
        const auto block = types::decode_block(*entry.payload);
        if (!block) {
            return reject(entry, crypto::keccak256(*entry.payload), decoded.error().detail);
        }
        const Hash hash = types::header_hash(block->header);
        return block->header.parent_hash == parts_.chain.head()->hash
                   ? reject(entry, hash, decoded.error().detail)
                   : apply_detached(entry, block->header, hash);
    }
    counters_.senders_hinted += decoded->senders_hinted;
    const types::Header& header = decoded->block->header;
    if (header.parent_hash != parts_.chain.head()->hash) {
        return apply_detached(entry, header, decoded->hash);
    }
    if (const auto problem = seal_problem(header, entry.term)) {
        return reject(entry, decoded->hash, *problem);
    }
    const auto verified = parts_.chain.verify(nullptr, *decoded);
    if (!verified) {
        const chain::BlockFault& fault = verified.error();
        const std::string text =
            fmt::format("block {} {}: {} {}", header.number, to_hex0x(decoded->hash),
                        to_string(fault.error), fault.detail);
        if (fault.error == chain::BlockError::state_unreadable) {
            if (counters_.state == LedgerState::running) {
                logger::error("ledger", "{}: trying again", text);
            }
            return wait(text);  // The fault of our disk, not of the block.
        }
        return reject(entry, decoded->hash, text);
    }
    return finish(*verified, entry.index);
}

/// Handles a committed block whose parent is not the head.
Ledger::Applied Ledger::apply_detached(const ordering::Committed& entry,
                                       const types::Header& header, const Hash& hash) {
    if (parts_.chain.view()->applied_index() == 0) {
        // The first block of a log builds on what its cluster was started on.
        return halt(
            fmt::format("block {} of the cluster builds on parent hash {}, but this node was "
                        "started on block {} {}: "
                        "import the blocks that the other members have into a new data directory",
                        header.number, to_hex0x(header.parent_hash), parts_.chain.head_number(),
                        to_hex0x(parts_.chain.head()->hash)));
    }
    // What was built on a proposal that never got into the log is higher than that. It is the
    // same no-op everywhere.
    const bool is_next = header.number <= parts_.chain.head_number() + 1;
    const auto ours = parts_.chain.view()->hash_of(header.number);
    if (is_next && !ours) {
        return wait(fmt::format("cannot read block {} from the local database", header.number));
    }
    if (is_next && *ours != hash) {
        return halt_before(header, hash);
    }
    return apply_without_block(
        entry,
        fmt::format("block {} does not extend the head of this node's chain", header.number));
}

/// Handles a committed block that would extend the head but is invalid on this node.
///
/// Other nodes may have accepted the block, because validity depends on the fork schedule and the
/// release. The ledger therefore halts and keeps its applied index, so that a restart with a
/// corrected configuration judges the block again. It skips the block only if the operator says so,
/// or if the log shows that the cluster did: a later committed block has the same parent.
Ledger::Applied Ledger::reject(const ordering::Committed& entry, const Hash& hash,
                               std::string_view why) {
    if (std::ranges::find(options_.skipped_blocks, hash) != options_.skipped_blocks.end() ||
        std::any_of(backlog_.begin() + 1, backlog_.end(),
                    [this](const auto& later) { return extends_head(later); })) {
        return apply_without_block(entry, why);
    }
    rejected_front_ = true;
    return halt(fmt::format(
        "this node rejects the block in log entry {} ({}). If the other members have applied it, "
        "restart this node with their release and their genesis file (--genesis FILE). If no "
        "member can execute it, "
        "restart the members with --skipblock {}",
        entry.index, why, to_hex0x(hash)));
}

bool Ledger::extends_head(const ordering::Committed& entry) const {
    if (!entry.is_block) {
        return false;
    }
    const auto block = types::decode_block(*entry.payload);
    return block && block->header.parent_hash == parts_.chain.head()->hash;
}

std::optional<std::string> Ledger::seal_problem(const types::Header& header,
                                                ordering::Term term) const {
    if (parts_.chain.config().rule_set_at(header.number) == types::RuleSet::classic) {
        // Nothing verifies a classic seal, docs/reference/goquorum-blocks.md#header-validation.
        return std::nullopt;
    }
    const auto verified = verify_seal(header);
    if (!verified) {
        return fmt::format("block {}: {}", header.number, to_string(verified.error()));
    }
    const Seal& seal = verified->seal;
    if (seal.term != term) {
        return fmt::format(
            "block {} was sealed in term {} but its log entry has term {}; the two raft terms must "
            "be equal",
            header.number, seal.term, term);
    }
    const auto key = member_keys_.find(seal.raft_id);
    if (key == member_keys_.end() || key->second != verified->signer) {
        return fmt::format(
            "block {} is not sealed by member {}, which its seal names as the signer",
            header.number, seal.raft_id);
    }
    const uint64_t units = parts_.chain.config().time_units_at(header.number);
    if (header.timestamp != seal.timestamp_ns / (NS_PER_SECOND / units)) {
        return fmt::format("block {}: {}", header.number, to_string(SealError::wrong_second));
    }
    if (seal.timestamp_ns <=
        sealed_at_ns(parts_.chain.config(), parts_.chain.head()->block->header)) {
        return fmt::format("the timestamp of block {} is not later than its parent's",
                           header.number);
    }
    return std::nullopt;
}

/// Advances over an entry that changes no state. `why` is empty where that is its nature.
Ledger::Applied Ledger::apply_without_block(const ordering::Committed& entry,
                                            std::string_view why) {
    const Bytes members = members_kept_ ? Bytes{} : encode_member_keys(member_keys_);
    const auto committed = parts_.chain.commit_noop(entry.index, members);
    if (!committed) {
        return wait(committed.error().detail);
    }
    members_kept_ = true;
    if (!why.empty()) {
        ++counters_.noop_blocks;
        logger::warn("ledger", "log entry {} adds no block and is skipped: {}", entry.index, why);
    }
    return Applied::done;
}

Ledger::Applied Ledger::finish(const chain::PendingPtr& block, ordering::Index index) {
    const auto committed = parts_.chain.commit(block, index);
    if (!committed) {
        const chain::ChainFailure& failure = committed.error();
        if (failure.error != chain::ChainError::storage) {
            return halt(fmt::format("{}: {}", to_string(failure.error), failure.detail));
        }
        if (counters_.state == LedgerState::running) {
            logger::error("ledger", "cannot write block {}, trying again: {}", block->number(),
                          failure.detail);
        }
        return wait(failure.detail);
    }
    ++counters_.blocks_applied;
    counters_.transactions_applied += block->executed()->tx_hashes.size();
    const std::vector<Hash>& hashes = block->executed()->tx_hashes;
    parts_.pool.on_committed(hashes, block->diff(), pool_head());
    committed_.insert(committed_.end(), hashes.begin(), hashes.end());
    if (const auto change = chain::decode_rule_change(block->header().prev_randao)) {
        logger::info("ledger", "block {} {} the fork schedule; 'otento fork status' shows it",
                     block->number(),
                     change->action == chain::RuleChange::Action::cancel ? "cancels a fork in"
                                                                         : "adds a fork to");
    }
    if (options_.emit_checkpoints) {
        tell_checkpoints(*block->executed());
    }
    logger::debug("ledger", "applied block {} (hash {}) with {} transactions from log entry {}",
                  block->number(), to_hex0x(block->hash()), block->executed()->tx_hashes.size(),
                  index);
    return Applied::done;
}

/// Lines that GoQuorum's test harnesses wait for,
/// docs/reference/goquorum-network.md#log-checkpoints.
void Ledger::tell_checkpoints(const chain::ExecutedBlock& block) const {
    for (const Hash& hash : block.tx_hashes) {
        logger::info("checkpoint", "QUORUM-CHECKPOINT name=TX-ACCEPTED tx={}", to_hex0x(hash));
    }
    logger::info("checkpoint", "QUORUM-CHECKPOINT name=BLOCK-CREATED block={}", to_hex(block.hash));
}

/// Stops applying for good, but keeps serving what is proven. Only a person can tell what is wrong.
Ledger::Applied Ledger::halt(std::string reason) {
    logger::error("ledger", "this node has stopped applying blocks: {}", reason);
    drop_speculation();
    counters_.state = LedgerState::halted;
    counters_.reason = std::move(reason);
    return Applied::halted;
}

Ledger::Applied Ledger::wait(std::string reason) {
    counters_.state = LedgerState::waiting;
    counters_.reason = std::move(reason);
    return Applied::retry_later;
}

void Ledger::go_on() {
    counters_.state = LedgerState::running;
    counters_.reason.clear();
}

// --- Minting
// -----------------------------------------------------------------------------------------------

void Ledger::on_leadership(const ordering::Leadership& leadership) {
    const bool new_term = leadership.term != leadership_.term;
    if (options_.emit_checkpoints &&
        checkpoint_role(leadership.role) != checkpoint_role(leadership_.role)) {
        logger::info("checkpoint", "QUORUM-CHECKPOINT name=BECAME-{}",
                     checkpoint_role(leadership.role));
    }
    leadership_ = leadership;
    if (new_term) {
        term_started_ = false;
    }
    if (new_term || leadership.role != raft::Role::leader) {
        drop_speculation();
        rule_change_.reset();
    }
    mint_wanted_ = true;
}

void Ledger::on_proposal_refused(const ordering::Payload& block) {
    for (const chain::PendingPtr& lost : speculation_.cut_from(block)) {
        ++counters_.proposals_lost;
        parts_.pool.return_proposed(lost->executed()->tx_hashes);
    }
    mint_wanted_ = true;
}

void Ledger::drop_speculation() {
    for (const chain::PendingPtr& lost : speculation_.take_all()) {
        ++counters_.proposals_lost;
        parts_.pool.return_proposed(lost->executed()->tx_hashes);
    }
}

void Ledger::await_block(uint64_t number) {
    if (number > awaited_block_ && number <= parts_.chain.head_number() + AWAITED_AHEAD_MAX) {
        awaited_block_ = number;
        mint_wanted_ = true;
    }
}

void Ledger::request_rule_change(const Hash& request) {
    if (leadership_.role == raft::Role::leader) {
        rule_change_ = chain::decode_rule_change(request);
        mint_wanted_ = true;
    }
}

/// Returns the requested rule change if the block at `moment` can record it, or else zero.
Hash Ledger::take_rule_change(const types::ChainConfig& config, const chain::BlockMoment& moment) {
    if (!rule_change_) {
        return {};
    }
    const auto change = chain::with_activation(*std::exchange(rule_change_, std::nullopt), moment);
    return chain::rule_change_obstacle(config, moment, change).empty()
               ? chain::encode_rule_change(change)
               : Hash{};
}

bool Ledger::empty_block_wanted() const noexcept {
    return awaited_block_ > parts_.chain.head_number() && speculation_.size() == 0;
}

bool Ledger::may_mint() const noexcept {
    // Blocks of Ethereum's public clients are imported; their headers have no room for our seal.
    if (parts_.chain.config().rule_set == types::RuleSet::ethereum) {
        return false;
    }
    // Everything in the log before our term must be applied, or we would build on a stale head.
    return leadership_.role == raft::Role::leader && term_started_ && backlog_.empty() &&
           counters_.state == LedgerState::running && mint_wanted_ &&
           (parts_.pool.has_candidates() || empty_block_wanted() || rule_change_.has_value()) &&
           speculation_.size() < options_.speculative_blocks_max &&
           speculation_.bytes() < options_.speculative_bytes_max;
}

void Ledger::mint() {
    const chain::PendingPtr parent = speculation_.newest();
    const types::Header& parent_header =
        parent ? parent->header() : parts_.chain.head()->block->header;
    const types::ChainConfig& config = parts_.chain.config_after(parent);
    const uint64_t number = parent_header.number + 1;
    const bool classic = config.rule_set_at(number) == types::RuleSet::classic;
    const Seal seal{
        .raft_id = options_.raft_id,
        .term = leadership_.term,
        .timestamp_ns = std::max(parts_.clock.unix_ns(), sealed_at_ns(config, parent_header) + 1),
    };
    const uint64_t started_ns = parts_.clock.monotonic_ns();
    const auto source = parts_.pool.candidates();
    chain::BuildRequest request;
    request.header.timestamp = seal.timestamp_ns / (NS_PER_SECOND / config.time_units_at(number));
    const bool aims_at_ceiling = !classic && options_.gas_limit_ceiling != 0;
    request.header.gas_limit_aim =
        aims_at_ceiling ? options_.gas_limit_ceiling : options_.gas_limit_floor;
    request.header.gas_limit_ceiling = options_.gas_limit_ceiling;
    request.source = source.get();
    request.allow_empty = empty_block_wanted();
    request.header.rule_change =
        take_rule_change(config, {number, seal.timestamp_ns / NS_PER_SECOND});
    if (!request.header.rule_change.is_zero()) {
        request.allow_empty = true;
        request.limits.transactions = 0;
    }
    request.stop = [&] {
        return parts_.clock.monotonic_ns() - started_ns > options_.build_time_max_ms * NS_PER_MS;
    };
    request.seal = [&](types::Header& header) {
        if (classic) {
            // GoQuorum signs without the bloom since 2.5.
            const auto& upgrade = config.classic.upgrade_block;
            seal_classic_header(header, options_.raft_id, options_.node_secret_key,
                                upgrade && number >= *upgrade);
        } else {
            seal_header(header, seal, options_.node_secret_key);
        }
    };

    const auto built = parts_.chain.build(parent, request);
    mint_wanted_ = false;
    if (!built) {
        logger::error("ledger", "cannot build block {}: {} {}", parent_header.number + 1,
                      to_string(built.error().error), built.error().detail);
        if (built.error().error == chain::BlockError::state_unreadable) {
            wait(std::string(to_string(built.error().error)));
            retry_at_ns_ = started_ns + RETRY_NS;
            mint_wanted_ = true;
        }
        return;
    }
    const chain::PendingPtr& block = *built;
    if (!block) {
        return;
    }
    if (const auto hints = gather_hints(block->hash(), block->executed()->tx_hashes, parts_.pool);
        hints && parts_.spread_hints) {
        parts_.spread_hints(*hints);
    }
    const auto proposed = parts_.orderer.propose(block->encoded(), leadership_.term);
    if (!proposed) {
        logger::debug("ledger", "raft did not accept proposed block {}: {}", block->number(),
                      to_string(proposed.error()));
        mint_wanted_ = proposed.error() == ordering::ProposeError::busy;
        pace_.made(started_ns);
        return;
    }
    ++counters_.blocks_minted;
    pace_.made(started_ns);
    mint_wanted_ = true;
    parts_.pool.mark_proposed(block->executed()->tx_hashes);
    speculation_.push(block);
}

// --- Transactions
// ------------------------------------------------------------------------------------------

txpool::PoolHead Ledger::pool_head() const {
    return make_pool_head(parts_.chain, parts_.clock);
}

Result<void, txpool::Rejection> Ledger::submit(txpool::RecoveredPtr tx) {
    auto taken = parts_.pool.add(tx, txpool::Origin::client, now_ms());
    if (!taken) {
        parts_.pool.adopt(tx->hash);
        return taken;
    }
    if (options_.emit_checkpoints) {
        logger::info("checkpoint", "QUORUM-CHECKPOINT name=TX-CREATED tx={} to={}",
                     to_hex0x(tx->hash),
                     to_hex0x(tx->tx.to ? *tx->tx.to
                                        : execution::creation_address(tx->sender, tx->tx.nonce)));
    }
    mint_wanted_ = true;
    return {};
}

Result<void, txpool::TxPool::Unflushed> Ledger::flush_accepted() {
    return parts_.pool.flush_journal();
}

void Ledger::on_offered(std::span<const txpool::EncodedTransaction> offered) {
    if (txpool::room_in(parts_.pool.counts(), parts_.pool.limits()) == 0) {
        return;  // Not worth the signatures: whoever holds them offers them again.
    }
    const uint64_t now = parts_.clock.monotonic_ns();
    offers_.add(offered, now);
    if (now >= offers_.due_ns()) {
        take_offers();
    }
}

void Ledger::take_offers() {
    const execution::Rules rules =
        parts_.chain.next_rules(nullptr, next_block_time(parts_.chain, parts_.clock));
    const uint64_t now = now_ms();
    for (txpool::RecoveredPtr& tx : offers_.take(parts_.pool, rules, parts_.executor)) {
        (void)parts_.pool.add(std::move(tx), txpool::Origin::member, now).has_value();
    }
    mint_wanted_ = true;
}

// --- Time
// --------------------------------------------------------------------------------------------------

void Ledger::run() {
    uint64_t now = parts_.clock.monotonic_ns();
    if (retry_at_ns_ == 0 || now >= retry_at_ns_) {
        apply_backlog();
    }
    now = parts_.clock.monotonic_ns();
    if (now >= offers_.due_ns(pace_.next_ns())) {
        take_offers();
    }
    if (may_mint() && now >= pace_.next_ns()) {
        mint();
    }
    if (now >= next_expiry_ns_) {
        next_expiry_ns_ = now + EXPIRY_NS;
        parts_.pool.expire(now / NS_PER_MS);
    }
}

uint64_t Ledger::next_deadline_ns() const noexcept {
    uint64_t deadline = std::min(next_expiry_ns_, offers_.due_ns(pace_.next_ns()));
    if (retry_at_ns_ != 0) {
        deadline = std::min(deadline, retry_at_ns_);
    }
    if (may_mint()) {
        deadline = std::min(deadline, pace_.next_ns());
    }
    return deadline;
}

LedgerStatus Ledger::status() const {
    LedgerStatus out = counters_;
    out.head = parts_.chain.head_number();
    out.applied_index = parts_.chain.applied_index();
    out.speculative_blocks = speculation_.size();
    out.apply_backlog = backlog_.size();
    out.minting = leadership_.role == raft::Role::leader && term_started_ &&
                  counters_.state != LedgerState::halted;
    return out;
}

}  // namespace otento::consensus
