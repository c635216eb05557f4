#include <tools/archiver/archiver.hpp>

#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/archiver/genesis_document.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::archiver {
namespace {

using follow::SourceError;
using follow::SourceFailure;

/// New blocks are buffered for at most this long. A longer interval saves S3 requests but loses
/// more blocks if all nodes fail.
constexpr uint64_t FLUSH_EVERY_MS = 1'000;
/// Buffered blocks are written to the archive as soon as their total size reaches this many bytes.
constexpr size_t FLUSH_BYTES = size_t{16} << 20;
/// The archiver counts as caught up when it lags by fewer blocks than this.
constexpr uint64_t NEAR_BLOCKS = archive::WINDOW_BLOCKS;
constexpr size_t BATCH_BLOCKS_MAX = 64;
/// How long the archiver waits for a new block before it checks whether another source has one.
constexpr uint32_t WAIT_MS = 5'000;
constexpr uint64_t MEMBERS_EVERY_MS = 60'000;
/// How long a standby archiver waits for the active one to write a block before taking over.
constexpr uint32_t TAKEOVER_DELAY_MS = 5'000;

/// Returns how many archived blocks have a higher number than `head`.
uint64_t blocks_above(std::optional<uint64_t> archived, uint64_t head) noexcept {
    return archived > head ? *archived - head : 0;
}

}  // namespace

std::string_view to_string(State state) noexcept {
    switch (state) {
        case State::copying:
            return "copying";
        case State::following:
            return "following";
        case State::standby:
            return "standby";
        case State::unreachable:
            return "unreachable";
        case State::stuck:
            return "stuck";
        case State::done:
            return "done";
        case State::inconsistent:
            return "lie";
        case State::failed:
            return "failed";
    }
    return "unknown";
}

Archiver::Archiver(archive::ObjectStore& store,
                   std::vector<std::unique_ptr<follow::Source>> sources, const Clock& clock,
                   ArchiverOptions options)
    : store_(store),
      sources_(std::move(sources), clock, options.pause),
      clock_(clock),
      options_(std::move(options)),
      batch_blocks_max_(BATCH_BLOCKS_MAX) {}

const Status& Archiver::set_state(State state, std::optional<ErrorCode> code, std::string text) {
    // After a store error the state remains `stuck` until a write succeeds.
    const bool stuck = store_error_ && (state == State::copying || state == State::following);
    status_.state = stuck ? State::stuck : state;
    status_.text = stuck ? store_error_->text : std::move(text);
    status_.code = stuck ? store_error_->code : code;
    status_.source = sources_.current().endpoint();
    if (writer_) {
        status_.number = writer_->written();
        status_.bytes_written = writer_->bytes_written();
    }
    // The delay is measured for the blocks that were just archived, or else for the oldest pending
    // one.
    std::optional<uint64_t> oldest_ns;
    while (!pending_heads_.empty() && status_.number &&
           pending_heads_.front().head <= *status_.number) {
        oldest_ns = oldest_ns.value_or(pending_heads_.front().at_ns);
        pending_heads_.pop_front();
    }
    if (!oldest_ns && !pending_heads_.empty()) {
        oldest_ns = pending_heads_.front().at_ns;
    }
    if (oldest_ns) {
        status_.delay_ms = (clock_.monotonic_ns() - *oldest_ns) / NS_PER_MS;
    }
    return status_;
}

void Archiver::set_head(uint64_t head) {
    if (options_.once) {
        until_ = until_.value_or(head);
        head = std::min(head, *until_);
    }
    if (pending_heads_.empty() || pending_heads_.back().head < head) {
        pending_heads_.push_back({.head = head, .at_ns = clock_.monotonic_ns()});
    }
    status_.source_head = std::max(status_.source_head, head);
}

const Status& Archiver::fail(const ToolError& failure) {
    store_error_ = failure.temporary ? std::optional(failure) : std::nullopt;
    return set_state(failure.temporary ? State::stuck : State::failed, failure.code, failure.text);
}

const Status& Archiver::handle_source_failure(const SourceFailure& failure) {
    if (options_.stop && options_.stop()) {
        return set_state(status_.state);  // The request was aborted by our own shutdown.
    }
    if (failure.error == SourceError::too_much && batch_blocks_ > 1) {
        batch_blocks_max_ = batch_blocks_ = batch_blocks_ / 2;
        return set_state(State::copying);
    }
    // One invalid block may be a transmission error, so give up only after every source has been
    // tried.
    const bool wrong = failure.error == SourceError::wrong_block;
    if (wrong && ++invalid_blocks_ > sources_.size()) {
        return set_state(State::inconsistent, follow::SOURCE_INCONSISTENT, failure.text);
    }
    source_verified_ = false;  // The endpoint may serve another chain when it returns.
    const std::string endpoint = sources_.current().endpoint();
    if (sources_.fail_over() || wrong) {
        logger::warn("archive", "request to {} failed: {}; switching to {}", endpoint, failure.text,
                     sources_.current().endpoint());
        return set_state(status_.state == State::unreachable ? State::copying : status_.state);
    }
    // Retrying does not help if the only source rejects the request.
    const bool permanent = sources_.size() == 1 && failure.error == SourceError::refused;
    return set_state(permanent ? State::failed : State::unreachable, error_code_of(failure.error),
                     failure.text);
}

const Status& Archiver::reject_source(const ErrorCode& code, const std::string& reason) {
    source_verified_ = false;
    // The rejected source's head is not a target for the next source.
    status_.source_head = std::min(status_.source_head, std::max<uint64_t>(next_number(), 1) - 1);
    pending_heads_.clear();
    until_.reset();
    if (sources_.fail_over()) {
        logger::warn("archive", "{}; switching to {}", reason, sources_.current().endpoint());
        return set_state(status_.state);
    }
    return set_state(options_.once ? State::failed : State::unreachable, code, reason);
}

const Status& Archiver::step() {
    if (!writer_) {
        return open();
    }
    if (options_.once && !until_) {
        until_doubt_ = sources_.select_newest();
        source_verified_ = false;
    }
    if ((!source_verified_ && !check_ledger()) ||
        ((generation_due_ || !source_verified_) && !check_generation())) {
        // Blocks that were fetched before the cluster failed may be the last copy.
        const bool last_copy =
            status_.state == State::unreachable && writer_->pending_blocks() != 0;
        return last_copy ? flush() : status_;
    }
    if (!source_verified_) {
        if (const auto problem = compare_with_source()) {
            return status_;
        }
        source_verified_ = true;
        if (members_refreshed_ns_ == 0) {
            refresh_members();
        }
    }
    if (standing_by_) {
        return stand_by();
    }
    if (std::exchange(rules_due_, false) && !update_rules()) {
        const bool last_copy =
            status_.state == State::unreachable && writer_->pending_blocks() != 0;
        rules_due_ = true;
        return last_copy ? flush() : status_;
    }
    const uint64_t next = next_number();
    const bool more = next <= status_.source_head;
    if (writer_->pending_blocks() != 0 && flush_in_ms() == 0) {
        return flush();
    }
    if (more) {
        return copy(next);
    }
    const auto compacted = writer_->compact();
    if (!compacted) {
        return fail(compacted.error());
    }
    if (writer_->pending_blocks() == 0) {
        store_error_.reset();
    }
    if (*compacted) {
        return await_block(next, 0);  // Merging must not keep new blocks waiting.
    }
    if (until_) {
        return finish();
    }
    // Do not wait beyond the time at which the pending blocks must be written.
    return await_block(next, options_.once                    ? 0
                             : writer_->pending_blocks() != 0 ? std::min(flush_in_ms(), WAIT_MS)
                                                              : WAIT_MS);
}

const Status& Archiver::finish() {
    if (!writer_ || standing_by_) {
        return status_;  // In standby, the active archiver writes the manifest.
    }
    if (writer_->pending_blocks() != 0) {
        flush();
        if (writer_->pending_blocks() != 0 || !status_.text.empty()) {
            return status_;
        }
    }
    if (const auto written = writer_->write_manifest(); !written) {
        return fail(written.error());
    }
    return complete();
}

const Status& Archiver::complete() {
    if (until_doubt_.empty()) {
        return set_state(State::done);
    }
    return set_state(State::failed, ARCHIVE_SOURCE_NOT_CURRENT,
                     fmt::format("the archive has the blocks of its source, but the ledger may "
                                 "have later ones: {}",
                                 until_doubt_));
}

const Status& Archiver::open() {
    const auto ledger = sources_.current().ledger();
    if (!ledger) {
        return handle_source_failure(ledger.error());
    }
    genesis_ = *ledger->genesis;
    auto identity = archive::read_identity(store_);
    if (!identity) {
        return fail(identity.error());
    }
    std::optional<std::string> document;
    archive::ChainIdentity wanted{.chain_id = ledger->chain_id, .genesis = genesis_};
    if (!*identity) {
        auto found = find_genesis(*ledger, wanted);
        if (!found) {
            return set_state(State::failed, archive::ARCHIVE_GENESIS_REQUIRED, found.error());
        }
        document = *std::move(found);
    }
    auto writer = archive::Writer::open(store_, wanted, document);
    if (!writer) {
        return fail(writer.error());
    }
    writer_ = *std::move(writer);
    return set_state(State::copying);
}

Result<std::string, std::string> Archiver::find_genesis(const sources::LedgerIdentity& wanted,
                                                        archive::ChainIdentity& identity) {
    follow::Source& source = sources_.current();
    std::string text = options_.genesis;
    std::string name = "the --genesis file";
    if (text.empty()) {
        auto served = source.genesis_document();
        if (!served || !*served) {
            return Err(
                fmt::format("cannot create the archive because {} does not serve its genesis "
                            "document, which a restore needs; add otento to its --http.api, or "
                            "pass the file with --genesis{}",
                            source.endpoint(), served ? "" : " (" + served.error().text + ")"));
        }
        text = **std::move(served);
        name = "the genesis document of " + source.endpoint();
    }
    TRY(auto document, read_genesis_document(text, name));
    const auto check = sources::check_source({name, document.identity.ledger()}, wanted);
    if (check.is_foreign()) {
        return Err(fmt::format("{}; pass the genesis file of {} with --genesis", check.problem,
                               source.endpoint()));
    }
    identity = document.identity;
    return std::move(document.text);
}

bool Archiver::check_ledger() {
    follow::Source& source = sources_.current();
    const auto ledger = source.ledger();
    if (!ledger) {
        handle_source_failure(ledger.error());
        return false;
    }
    const auto check =
        sources::check_source({source.endpoint(), *ledger}, writer_->catalog().identity.ledger());
    if (check.is_foreign()) {
        set_state(State::failed, archive::ARCHIVE_WRONG_CHAIN,
                  check.problem + "; check --from and --to");
    }
    return !check.is_foreign();
}

std::optional<std::string> Archiver::compare_with_source() {
    follow::Source& source = sources_.current();
    if (auto problem = compare_across_gap()) {
        return problem;
    }
    status_.ahead = 0;
    if (!writer_->tip()) {
        return std::nullopt;
    }
    const archive::Tip tip = *writer_->tip();
    const auto named = source.header(tip.number);
    if (!named) {
        return handle_source_failure(named.error()).text;
    }
    if (*named && (*named)->hash != tip.hash) {
        return set_state(
                   State::inconsistent, ARCHIVE_DIVERGED,
                   fmt::format(
                       "block {} has the hash {} in the archive {}, but {} reports {}: the chains "
                       "have diverged; if the source is correct, archive it to a new location",
                       tip.number, to_hex0x(tip.hash), store_.name(), source.endpoint(),
                       to_hex0x((*named)->hash)))
            .text;
    }
    return *named ? std::nullopt : compare_with_shorter_source();
}

std::optional<std::string> Archiver::compare_across_gap() {
    const archive::Catalog& catalog = writer_->catalog();
    if (catalog.missing_blocks().empty()) {
        return std::nullopt;
    }
    follow::Source& source = sources_.current();
    const archive::Segment newest = *catalog.newest_file();
    const auto named = source.header(newest.last);
    if (!named) {
        return handle_source_failure(named.error()).text;
    }
    if (*named && newest.ends_with((*named)->hash)) {
        return std::nullopt;
    }
    return reject_source(
               ARCHIVE_DIVERGED,
               fmt::format(
                   "{} cannot supply the archive's missing blocks because it {} block {}. If the "
                   "chain was restored to an earlier block, archive it to a new location. {}",
                   source.endpoint(), *named ? "has a different" : "does not have", newest.last,
                   archive::check_file_list(store_, catalog).error().text))
        .text;
}

// A shorter source either lags, which await_block() detects, or was restored to an earlier block
// and has diverged since.
std::optional<std::string> Archiver::compare_with_shorter_source() {
    follow::Source& source = sources_.current();
    const auto head = source.head_number();
    const auto named =
        head ? source.header(*head)
             : Result<std::optional<follow::SourceHead>, SourceFailure>(Err(head.error()));
    if (!named) {
        return handle_source_failure(named.error()).text;
    }
    const auto ours = writer_->hash_of(*head);
    if (!ours) {
        return fail(ours.error()).text;
    }
    if (*named && *ours && (*named)->hash != **ours) {
        return set_state(State::inconsistent, ARCHIVE_DIVERGED,
                         fmt::format("block {} has the hash {} in the archive {}, but {} at the "
                                     "node {}, whose chain ends at that block; a chain that was "
                                     "restored to an earlier block needs a new archive location",
                                     *head, to_hex0x(**ours), store_.name(),
                                     to_hex0x((*named)->hash), source.endpoint()))
            .text;
    }
    status_.ahead = blocks_above(writer_->written(), *head);
    return std::nullopt;
}

const Status& Archiver::await_block(uint64_t next, uint32_t wait_ms) {
    const auto head = sources_.await_head(next, wait_ms);
    if (!head) {
        return handle_source_failure(head.error());
    }
    set_head(*head);
    if (*head < next && !options_.once && !source_excluded_.empty() &&
        writer_->pending_blocks() == 0) {
        return reject_source(ARCHIVE_SOURCE_NOT_CURRENT, source_excluded_);
    }
    // A source without otento_awaitBlock seems to be at `next - 1` whenever it lacks `next`.
    const bool shorter = *head + 1 < next || (*head < next && status_.ahead != 0);
    if (*head + 1 != next) {
        status_.ahead = blocks_above(writer_->written(), *head);
    }
    if (*head < next && wait_ms == WAIT_MS) {
        source_verified_ = !sources_.find_block(next) && !shorter;
        generation_due_ = true;
    }
    return set_state(State::following);
}

const Status& Archiver::copy(uint64_t next) {
    const uint64_t left = status_.source_head + 1 - next;
    const size_t count = static_cast<size_t>(std::min<uint64_t>(left, batch_blocks_));
    const auto blocks = sources_.current().blocks(next, count);
    if (!blocks) {
        return handle_source_failure(blocks.error());
    }
    for (const follow::SourceBlock& block : *blocks) {
        const uint64_t number = next_number();
        if (const auto problem = add_block(block, number)) {
            return handle_source_failure({.error = SourceError::wrong_block,
                                          .text = fmt::format("block {} {}", number, *problem),
                                          .number = number});
        }
        pending_generation_ = source_generation_;
        ++status_.copied;
        invalid_blocks_ = 0;
    }
    batch_blocks_ = std::min(batch_blocks_ * 2, batch_blocks_max_);
    return set_state(left > NEAR_BLOCKS ? State::copying : State::following);
}

std::optional<std::string> Archiver::add_block(const follow::SourceBlock& block, uint64_t number) {
    const auto checked = archive::check_block(*block.encoded);
    if (!checked) {
        return checked.error();
    }
    if (checked->hash != block.hash) {
        return fmt::format("has the reported hash {}, but its content hashes to {}",
                           to_hex0x(block.hash), to_hex0x(checked->hash));
    }
    if (checked->header.number != number) {
        return fmt::format("has the wrong block number {} in its header", checked->header.number);
    }
    const Hash parent = writer_->tip() ? writer_->tip()->hash : Hash{};
    if (number == 0 ? checked->hash != genesis_ : checked->header.parent_hash != parent) {
        return number == 0
                   ? fmt::format("is not the genesis block of the archived chain, whose hash is {}",
                                 to_hex0x(genesis_))
                   : fmt::format("has the parent hash {}, but the hash of block {} is {}",
                                 to_hex0x(checked->header.parent_hash), number - 1,
                                 to_hex0x(parent));
    }
    writer_->add(*checked, *block.encoded);
    return std::nullopt;
}

uint32_t Archiver::flush_in_ms() const noexcept {
    const uint64_t since_ms = (clock_.monotonic_ns() - flushed_ns_) / NS_PER_MS;
    const bool near = status_.source_head + 1 < next_number() + NEAR_BLOCKS;
    if (writer_->pending_bytes() >= FLUSH_BYTES || (near && since_ms >= FLUSH_EVERY_MS)) {
        return 0;
    }
    return near ? static_cast<uint32_t>(FLUSH_EVERY_MS - since_ms) : UINT32_MAX;
}

const Status& Archiver::flush() {
    flushed_ns_ = clock_.monotonic_ns();
    generation_due_ = true;
    if (!check_generation_before_write()) {
        return status_;
    }
    const archive::Tip tip = *writer_->tip();
    if (const auto conflict = sources_.find_conflict(tip.number, tip.hash)) {
        return set_state(
            State::inconsistent, follow::SOURCE_INCONSISTENT,
            fmt::format(
                "block {} has the hash {} at {}, but {} at {}: the sources disagree, so the block "
                "is not archived; check that all nodes in --from belong to the same cluster",
                tip.number, to_hex0x(tip.hash), sources_.current().endpoint(),
                to_hex0x(conflict->hash), conflict->endpoint));
    }
    if (flushed_ns_ - members_refreshed_ns_ >= MEMBERS_EVERY_MS * NS_PER_MS) {
        refresh_members();
    }
    if (const auto flushed = writer_->flush(); !flushed) {
        return fail(flushed.error());
    }
    store_error_.reset();
    // A single duplicate may be this archiver's own write, retried after the response was lost.
    duplicate_writes_ = writer_->take_duplicate_write() ? duplicate_writes_ + 1 : 0;
    if (duplicate_writes_ > 1) {
        logger::info("archive", "another archiver is writing to {}; standing by", store_.name());
        standing_by_ = true;
    }
    const bool near = status_.source_head < tip.number + NEAR_BLOCKS;
    return set_state(near ? State::following : State::copying);
}

const Status& Archiver::stand_by() {
    generation_due_ = true;
    const uint64_t next = writer_->written() ? *writer_->written() + 1 : 0;
    const auto head = sources_.await_head(next, WAIT_MS);
    if (!head) {
        return handle_source_failure(head.error());
    }
    set_head(*head);
    if (*head < next) {
        return options_.once ? complete() : set_state(State::standby);
    }
    // The source has a new block. Give the active archiver time to write it.
    if (!options_.pause(TAKEOVER_DELAY_MS)) {
        return set_state(State::standby);
    }
    if (const auto reloaded = writer_->reset_from_store(); !reloaded) {
        return fail(reloaded.error());
    }
    const uint64_t now = writer_->written() ? *writer_->written() + 1 : 0;
    if (now <= next) {
        logger::info("archive", "the other archiver has not written a block for {} s; taking over",
                     TAKEOVER_DELAY_MS / 1000);
        standing_by_ = false;
        duplicate_writes_ = 0;
        return set_state(State::following);
    }
    return set_state(State::standby);
}

void Archiver::refresh_members() {
    if (source_generation_.value_or(writer_->generation()) != writer_->generation()) {
        return;  // The manifest lists the members of its own generation only.
    }
    members_refreshed_ns_ = clock_.monotonic_ns();
    auto members = sources_.current().members();
    if (members && *members && !(*members)->empty()) {
        writer_->set_members(**std::move(members));
    }
}

}  // namespace otento::archiver
