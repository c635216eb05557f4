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
    done,         ///< The archiver has finished, after finish() or with ArchiverOptions::once.
    /// Sources disagree with each other or the archive, or keep sending invalid blocks.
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
    /// Time from learning of a block until it was archived, for the latest write. If nothing was
    /// written in this step, the age of the oldest unarchived block.
    uint64_t delay_ms = 0;
    std::string source = {};             ///< Endpoint of the current source.
    std::string text = {};               ///< Describes the error; empty if there is none.
    std::optional<ErrorCode> code = {};  ///< Code of the error in `text`; empty without an error.

    /// Returns the number of blocks that would be lost if all nodes failed now.
    [[nodiscard]] uint64_t lag() const noexcept {
        const uint64_t next = number ? *number + 1 : 0;
        return source_head + 1 > next ? source_head + 1 - next : 0;
    }
};

struct ArchiverOptions {
    bool once = false;         ///< Copy up to the source's current head, then stop.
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
    /// Reports a store error: `stuck` if it is temporary, otherwise `failed`.
    const Status& fail(const ToolError& failure);

    /// Switches to another source because the current one's blocks must not be archived. If no
    /// other source is available, reports `unreachable`, or `failed` with ArchiverOptions::once.
    const Status& reject_source(const ErrorCode& code, const std::string& reason);

    // The next four are in archiver_generation.cpp. Those that return false have set the status.

    /// Requests the source's generation. Rejects the source if its generation is lower than the
    /// archive's, and records the generation if it is higher.
    [[nodiscard]] bool check_generation();
    /// Writes the source's generation and members to the manifest if its chain has the archive's
    /// head.
    [[nodiscard]] bool record_generation();
    /// Discards the unwritten blocks if the manifest has a higher generation than their source.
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
    /// `identity`. Fails unless the document produces the genesis hash `wanted`.
    [[nodiscard]] Result<std::string, std::string> find_genesis(const Hash& wanted,
                                                                archive::ChainIdentity& identity);
    /// Checks that the current source has the archived chain. On failure, sets the status and
    /// returns the error text.
    [[nodiscard]] std::optional<std::string> compare_with_source();
    /// Checks that the head of a source with fewer blocks than the archive is an archived block. On
    /// failure, sets the status and returns the error text.
    [[nodiscard]] std::optional<std::string> compare_with_shorter_source();
    /// Returns why the source must not supply the archive's missing blocks, or nothing if it has
    /// the newest block that was ever archived.
    [[nodiscard]] std::optional<std::string> compare_across_gap();

    /// Waits up to `wait_ms` for the source to have block `next`. With 0, only polls the head.
    const Status& await_block(uint64_t next, uint32_t wait_ms);
    const Status& copy(uint64_t next);
    /// Checks a fetched block and passes it to the writer. Returns why the block is invalid, or
    /// nothing on success.
    [[nodiscard]] std::optional<std::string> add_block(const follow::SourceBlock& block,
                                                       uint64_t number);
    const Status& stand_by();

    [[nodiscard]] uint64_t next_number() const noexcept {
        return writer_->tip() ? writer_->tip()->number + 1 : 0;
    }
    /// Returns the time in milliseconds until the pending blocks must be written.
    [[nodiscard]] uint32_t flush_in_ms() const noexcept;
    /// Writes the pending blocks, unless another source has a different hash for the newest one.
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
    bool generation_due_ = true;  ///< Whether the next step requests the source's generation.
    /// The source's generation; empty if it reports none.
    std::optional<uint64_t> source_generation_;
    /// Generation of the source that supplied the pending blocks; empty if it reported none.
    std::optional<uint64_t> pending_generation_;
    /// Whether the next step checks if the source's chain rules have changed.
    bool rules_due_ = false;
    std::string source_rules_;  ///< Digest of the source's chain rules; empty if it reports none.
    /// Value of `source_rules_` when rules.json was last checked; empty before the first check.
    std::optional<std::string> checked_rules_;
    uint64_t rules_checked_ns_ = 0;
    size_t batch_blocks_ = 1;
    size_t batch_blocks_max_;
    size_t invalid_blocks_ = 0;  ///< Number of consecutive invalid blocks.
    bool standing_by_ = false;
    /// Number of consecutive writes that another archiver had already made.
    size_t duplicate_writes_ = 0;
    /// The temporary store error that is being retried; empty if the store works.
    std::optional<ToolError> store_error_;
    uint64_t flushed_ns_ = 0;
    uint64_t members_refreshed_ns_ = 0;
    std::optional<uint64_t> until_;  ///< With ArchiverOptions::once, the last block to copy.
    /// A source head that is not archived yet, with the monotonic time when it was first seen.
    struct PendingHead {
        uint64_t head = 0;
        uint64_t at_ns = 0;
    };
    std::deque<PendingHead> pending_heads_;
};

}  // namespace otento::archiver
