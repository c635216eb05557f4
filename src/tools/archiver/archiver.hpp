// Copies committed blocks from running nodes into an archive, as they come.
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

enum class State {
    copying,       ///< Far behind: many blocks at a time.
    following,     ///< All is archived, or will be within a second or two.
    standby,       ///< Another archiver is at work on the same place; this one takes over from it.
    unreachable,   ///< No source answers, or none may be used.
    stuck,         ///< The place does not take anything at the moment.
    done,          ///< With ArchiverOptions::once.
    inconsistent,  ///< Sources disagree, or one says what does not add up, again and again.
    failed,        ///< For good.
};
[[nodiscard]] std::string_view to_string(State state) noexcept;

struct Status {
    State state = State::copying;
    std::optional<uint64_t> number = {};  ///< Newest block that is safe in the archive.
    uint64_t source_head = 0;             ///< As far as it is known.
    uint64_t ahead = 0;          ///< Archived blocks that the current source does not have.
    uint64_t copied = 0;         ///< Blocks since the start.
    uint64_t bytes_written = 0;  ///< Into the place, merged files included.
    /// From hearing of a block to having it archived: of the newest ones, or of one that waits.
    uint64_t delay_ms = 0;
    std::string source = {};  ///< Who is asked.
    std::string text = {};    ///< Why unreachable, stuck, lie or failed.

    /// Blocks that would be lost with all nodes now.
    [[nodiscard]] uint64_t lag() const noexcept {
        const uint64_t next = number ? *number + 1 : 0;
        return source_head + 1 > next ? source_head + 1 - next : 0;
    }
};

struct ArchiverOptions {
    bool once = false;         ///< To the head, and then end.
    std::string genesis = {};  ///< Text of the genesis document, if the sources serve none.
    /// Waits; false ends whatever waits.
    std::function<bool(uint32_t ms)> pause = {};
    std::function<bool()> stop = {};  ///< True: end soon.
};

/// One thread.
class Archiver {
  public:
    /// @param place, clock  Outlive this.
    Archiver(archive::ObjectStore& store, std::vector<std::unique_ptr<follow::Source>> sources,
             const Clock& clock, ArchiverOptions options);

    /// Does a little: waits for a block, copies some, writes, merges. `unreachable` and `stuck`
    /// ask for a pause; `done`, `lie` and `failed` are the end.
    const Status& step();
    /// Writes what waits, and the manifest. Before the end, if that is not a failure.
    const Status& finish();
    [[nodiscard]] const Status& status() const noexcept { return status_; }

  private:
    const Status& set_state(State state, std::string text = {});
    /// A source has failed: another one, or a pause.
    const Status& handle_source_failure(const follow::SourceFailure& failure);
    const Status& fail(const archive::PlaceFailure& failure);

    /// Switches to another source because the current one must not be archived. Without another
    /// one, the archiver waits, or fails with `once`.
    const Status& reject_source(const std::string& reason);

    // The next four are in archiver_generation.cpp. Those that return false have set the status.

    /// Requests the source's generation. Rejects a lower one than the archive's and records a
    /// higher one.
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

    const Status& open();
    /// The genesis document, for an archive that does not exist yet.
    [[nodiscard]] Result<std::string, std::string> find_genesis(const Hash& wanted,
                                                                archive::ChainIdentity& identity);
    /// Empty if the current source has the blocks that are archived; else why not.
    [[nodiscard]] std::optional<std::string> compare_with_source();
    /// The same where the source ends before the archive does.
    [[nodiscard]] std::optional<std::string> compare_with_shorter_source();
    /// Returns why the source must not supply the archive's missing blocks, or nothing if it has
    /// the newest block that was ever archived.
    [[nodiscard]] std::optional<std::string> compare_across_gap();

    /// @param wait_ms  0: only asks.
    const Status& await_block(uint64_t next, uint32_t wait_ms);
    const Status& copy(uint64_t next);
    /// Empty, or what is wrong with the block.
    [[nodiscard]] std::optional<std::string> add_block(const follow::SourceBlock& block,
                                                       uint64_t number);
    const Status& stand_by();

    [[nodiscard]] uint64_t next_number() const noexcept {
        return writer_->tip() ? writer_->tip()->number + 1 : 0;
    }
    /// In how many ms what waits is to be written.
    [[nodiscard]] uint32_t flush_in_ms() const noexcept;
    /// Writes what waits, unless another source contradicts it.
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
    bool source_verified_ = false;  ///< Compared since the source was last changed or away.
    bool generation_due_ = true;    ///< The next step requests the source's generation.
    std::optional<uint64_t> source_generation_;   ///< Empty if the source reports none.
    std::optional<uint64_t> pending_generation_;  ///< Of the source of the unwritten blocks.
    bool rules_due_ = false;    ///< The next step compares source_rules_ with checked_rules_.
    std::string source_rules_;  ///< Digest that the source reports; empty if it reports none.
    std::optional<std::string> checked_rules_;  ///< source_rules_ at the last update of rules.json.
    uint64_t rules_checked_ns_ = 0;
    size_t batch_blocks_ = 1;
    size_t batch_blocks_max_;
    size_t invalid_blocks_ = 0;  ///< Wrong blocks in a row.
    bool standing_by_ = false;
    size_t duplicate_writes_ = 0;  ///< In a row that another archiver has done before.
    std::string store_error_;      ///< Why the place takes nothing; empty: it does.
    uint64_t flushed_ns_ = 0;
    uint64_t members_refreshed_ns_ = 0;
    std::optional<uint64_t> until_;  ///< Last block, with `once`.
    /// Heads that were heard of and are not archived, and when that was.
    struct PendingHead {
        uint64_t head = 0;
        uint64_t at_ns = 0;
    };
    std::deque<PendingHead> pending_heads_;
};

}  // namespace otento::archiver
