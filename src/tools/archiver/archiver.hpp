// Continuously copies committed blocks from running nodes into an archive.
#pragma once

#include <common/base/clock.hpp>
#include <tools/archive/writer.hpp>
#include <tools/archiver/sources.hpp>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace otento::archiver {

/// What the archiver is doing, or why it has stopped.
enum class State {
    copying,      ///< The archive is far behind the source, and blocks are copied in batches.
    following,    ///< Every block is archived, or will be within a second or two.
    standby,      ///< Another archiver writes to the same store. This one takes over if it stops.
    unreachable,  ///< No source responds, or every source has been rejected.
    stuck,        ///< The store is temporarily unavailable, and writes are being retried.
    /// The archiver has finished: finish() was called, or it was told to copy only the existing
    /// blocks (ArchiverOptions::once) and has done so.
    done,
    /// The nodes that supply blocks disagree with each other or with the archive, or keep sending
    /// invalid blocks.
    inconsistent,
    failed,  ///< The archiver has stopped because of a permanent error.
};
/// Returns the state's name in logs and JSON output. State::inconsistent is named "lie".
[[nodiscard]] std::string_view to_string(State state) noexcept;

/// The archiver's progress after a step.
struct Status {
    State state = State::copying;
    std::optional<uint64_t> number = {};  ///< Newest durably archived block; empty if none.
    uint64_t source_head = 0;             ///< Highest block number that a source has reported.
    uint64_t ahead = 0;          ///< Number of archived blocks that the current source lacks.
    uint64_t copied = 0;         ///< Number of blocks fetched since the archiver started.
    uint64_t bytes_written = 0;  ///< Bytes written to the store, including merges.
    /// Archiving delay in milliseconds: the time from when the archiver learned of a block until it
    /// wrote that block. If the latest step wrote nothing, this is how long the oldest unarchived
    /// block has been waiting.
    uint64_t delay_ms = 0;
    std::string source = {};  ///< Endpoint of the current source.
    /// Message of the archiver's current error; empty if there is none.
    std::string text = {};
    /// Stable code of the archiver's current error; empty if there is none.
    std::optional<ErrorCode> code = {};

    /// Returns the number of blocks that would be lost if all nodes failed now.
    [[nodiscard]] uint64_t lag() const noexcept {
        const uint64_t next = number ? *number + 1 : 0;
        return source_head + 1 > next ? source_head + 1 - next : 0;
    }
};

struct ArchiverOptions {
    /// Whether to stop after copying the blocks that the source node has now, instead of waiting
    /// for new ones.
    bool once = false;
    std::string genesis = {};  ///< Genesis document to use if the sources serve none.
    /// Sleeps for the given time. Returns false if the sleep was interrupted by a shutdown.
    std::function<bool(uint32_t ms)> pause = {};
    std::function<bool()> stop = {};  ///< Returns true when the archiver should stop.
};

/// Copies blocks from a set of sources into an archive, one step per call. Not thread-safe.
class Archiver {
  public:
    /// Creates an archiver. `store` and `clock` must outlive it.
    Archiver(archive::ObjectStore& store, std::vector<std::unique_ptr<follow::Source>> sources,
             const Clock& clock, ArchiverOptions options);

    /// Performs one unit of work: waits for a block, fetches a batch, writes or merges. The caller
    /// should pause after `unreachable` and `stuck`, and stop after `done`, `inconsistent` and
    /// `failed`.
    const Status& step();
    /// Writes the pending blocks and the manifest. Call it before a clean shutdown.
    const Status& finish();
    [[nodiscard]] const Status& status() const noexcept { return status_; }

  private:
    /// Updates and returns the status.
    const Status& set_state(State state, std::optional<ErrorCode> code = {}, std::string text = {});
    /// Handles a failed request by reducing the batch size, switching to another source, or
    /// reporting the failure.
    const Status& handle_source_failure(const follow::SourceFailure& failure);
    /// Records in the archiver's status that the archive cannot be read or written. The state
    /// becomes `stuck` if the error is temporary, otherwise `failed`.
    const Status& fail(const ToolError& failure);

    /// Switches to another source because the current one's blocks must not be archived. If no
    /// other source is available, reports `unreachable`, or `failed` with ArchiverOptions::once.
    const Status& reject_source(const ErrorCode& code, const std::string& reason);

    // The next four are in archiver_generation.cpp. Those that return false have set the status.

    /// Asks the source node for its cluster generation, a number that every restore or recovery
    /// increases. Rejects the node if its generation is lower than the archive's, and records the
    /// generation in the archive if it is higher.
    [[nodiscard]] bool check_generation();
    /// Writes the source node's cluster generation and members to the archive's manifest, provided
    /// that the node has the newest archived block.
    [[nodiscard]] bool record_generation();
    /// Discards the buffered blocks if they came from a cluster that a restore or recovery has
    /// since replaced, which a higher generation number in the manifest shows.
    [[nodiscard]] bool check_generation_before_write();
    const Status& reject_generation(uint64_t generation);

    // The next two are in archiver_rules.cpp. They set the status when they return false.

    /// Records the source's chain rules if they may have changed since the last call.
    [[nodiscard]] bool update_rules();
    /// Writes the rules of a genesis document to rules.json unless the file already has them.
    [[nodiscard]] bool record_rules(std::string_view text, const std::string& name);

    /// Opens the archive, or creates it for the chain of the current source.
    const Status& open();
    /// Returns the genesis document for a new archive, from --genesis or the source, and sets
    /// `identity`. Fails unless the document belongs to the ledger `wanted`.
    [[nodiscard]] Result<std::string, std::string> find_genesis(
        const sources::LedgerIdentity& wanted, archive::ChainIdentity& identity);
    /// Checks that the current source has the archived chain. On failure, sets the status and
    /// returns the error text.
    [[nodiscard]] std::optional<std::string> compare_with_source();
    /// Returns true if the current source belongs to the archive's ledger.
    [[nodiscard]] bool check_ledger();
    /// Checks that the head of a source with fewer blocks than the archive is an archived block. On
    /// failure, sets the status and returns the error text.
    [[nodiscard]] std::optional<std::string> compare_with_shorter_source();
    /// Returns why the source must not supply the archive's missing blocks, or nothing if it has
    /// the newest block that was ever archived.
    [[nodiscard]] std::optional<std::string> compare_across_gap();

    /// Waits up to `wait_ms` for the source to have block `next`. With 0, only polls the head.
    const Status& await_block(uint64_t next, uint32_t wait_ms);
    const Status& copy(uint64_t next);
    /// Checks a block that was fetched from a node, and buffers it for writing to the archive.
    /// Returns why the block is invalid, or nothing on success.
    [[nodiscard]] std::optional<std::string> add_block(const follow::SourceBlock& block,
                                                       uint64_t number);
    const Status& stand_by();
    /// Reports that the work is done, unless the source of a single run was not current.
    const Status& complete();

    [[nodiscard]] uint64_t next_number() const noexcept {
        return writer_->tip() ? writer_->tip()->number + 1 : 0;
    }
    /// Returns the time in milliseconds until the pending blocks must be written.
    [[nodiscard]] uint32_t flush_in_ms() const noexcept;
    /// Writes the buffered blocks to the archive, unless a second node reports a different hash for
    /// the newest of them.
    const Status& flush();
    void refresh_members();
    void set_head(uint64_t head);

    archive::ObjectStore& store_;
    Sources sources_;
    const Clock& clock_;
    const ArchiverOptions options_;
    std::unique_ptr<archive::Writer> writer_;
    Hash genesis_;
    Status status_;
    /// Whether the source's chain has been compared with the archive since the last failure or
    /// switch.
    bool source_verified_ = false;
    /// Whether the archiver's next step must ask the source node for its cluster generation, to
    /// detect a restore or recovery.
    bool generation_due_ = true;
    /// The cluster generation (a number that every restore or recovery increases) that the source
    /// node reports; empty if it reports none.
    std::optional<uint64_t> source_generation_;
    /// The cluster generation (a number that every restore or recovery increases) of the node that
    /// supplied the buffered blocks; empty if it reported none.
    std::optional<uint64_t> pending_generation_;
    /// Whether the next step checks if the source's chain rules have changed.
    bool rules_due_ = false;
    std::string source_rules_;  ///< Digest of the source's chain rules; empty if it reports none.
    /// The digest of the source node's chain rules at the time when the archive's rules.json was
    /// last compared with them; empty before the first comparison.
    std::optional<std::string> checked_rules_;
    uint64_t rules_checked_ns_ = 0;
    size_t batch_blocks_ = 1;
    size_t batch_blocks_max_;
    /// Number of invalid blocks that the archiver has received in a row.
    size_t invalid_blocks_ = 0;
    bool standing_by_ = false;
    /// How many times in a row this archiver tried to write a block file that another archiver had
    /// already written.
    size_t duplicate_writes_ = 0;
    /// The temporary store error that is being retried; empty if the store works.
    std::optional<ToolError> store_error_;
    uint64_t flushed_ns_ = 0;
    uint64_t members_refreshed_ns_ = 0;
    std::optional<uint64_t> until_;  ///< With ArchiverOptions::once, the last block to copy.
    /// With ArchiverOptions::once, why the ledger may have blocks after `until_`; empty if the
    /// source was ready.
    std::string until_doubt_;
    /// Why the source will not receive the cluster's new blocks; empty if it may.
    std::string source_excluded_;
    /// A block number that a source node reported as its head and that is not archived yet, with
    /// the monotonic time of the first report. Used to measure the archiving delay.
    struct PendingHead {
        uint64_t head = 0;
        uint64_t at_ns = 0;
    };
    std::deque<PendingHead> pending_heads_;
};

}  // namespace otento::archiver
