// A running GoQuorum node as a source of blocks, over its JSON-RPC.
#pragma once

#include <common/base/bytes.hpp>
#include <common/client/call.hpp>
#include <common/sources/source_check.hpp>
#include <tools/follow/error_codes.hpp>

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace otento::follow {

enum class SourceError {
    unreachable,  ///< Down, restarting, overloaded: ask again later.
    too_much,     ///< The answer was too long, or took too long: ask for less.
    refused,      ///< It answers, but not to this: a method is off, or a proxy says no.
    wrong_block,  ///< What it says of one block does not add up.
};

/// Returns the stable error code for a failed request to a source.
[[nodiscard]] constexpr ErrorCode error_code_of(SourceError error) noexcept {
    return error == SourceError::refused       ? SOURCE_REJECTED_REQUEST
           : error == SourceError::wrong_block ? SOURCE_INCONSISTENT
                                               : SOURCE_UNAVAILABLE;
}

struct SourceFailure {
    SourceError error = SourceError::unreachable;
    std::string text = {};
    uint64_t number = 0;  ///< Of the block, for wrong_block.
};

/// The fields of otento_status that identify the ledger. Older releases and GoQuorum report none.
struct SourceIdentity {
    std::optional<uint64_t> generation = {};
    std::string rules = {};  ///< Digest of the chain rules; empty if the source reports none.
    sources::SourceCheck state = {};  ///< Whether the source follows its cluster.
};

/// One block, and what the source calls it.
struct SourceBlock {
    std::shared_ptr<const Bytes> encoded;
    Hash hash;  ///< As eth_getBlockByNumber names it; the bytes may say otherwise.
};

struct SourceHead {
    uint64_t number = 0;
    Hash hash;
    Hash state_root;
};

/// A result of otento_getSnapshotPage.
struct SnapshotPage {
    Bytes data;
    std::optional<Bytes> next;  ///< The cursor of the next page; empty after the last one.
    /// On the first page, the fork of a block under Otento's rules. Earlier releases send none.
    std::string fork = {};
    uint64_t rule_changes = 0;  ///< On the first page, how many the ledger has recorded.
};

/// One thread.
class Source {
  public:
    explicit Source(std::unique_ptr<client::Transport> transport)
        : transport_(std::move(transport)) {}

    [[nodiscard]] Result<uint64_t, SourceFailure> head_number();
    /// The same as soon as the head is `number` or above, else after `wait_ms`, 25 s at most. Empty
    /// if the source cannot wait (it lacks otento_awaitBlock).
    [[nodiscard]] Result<std::optional<uint64_t>, SourceFailure> await_head(uint64_t number,
                                                                            uint32_t wait_ms);
    /// Hash and state root of a block as the source names them; empty if it has none there.
    [[nodiscard]] Result<std::optional<SourceHead>, SourceFailure> header(uint64_t number);
    /// Blocks [first, first + count), fewer if a wrong one ends them. Asks for their bytes
    /// (debug_getBlockRlp, debug_getRawBlock), or rebuilds them where debug_* is off.
    [[nodiscard]] Result<std::vector<SourceBlock>, SourceFailure> blocks(uint64_t first,
                                                                         size_t count);
    /// Executable and queued transactions in the source's pool; empty if it does not tell.
    [[nodiscard]] Result<std::optional<uint64_t>, SourceFailure> waiting_transactions();
    /// Public keys of the members of the Raft cluster; empty if it does not tell.
    [[nodiscard]] Result<std::optional<std::vector<FixedBytes<64>>>, SourceFailure> members();
    /// Returns the ledger's generation and the digest of its rules.
    [[nodiscard]] Result<SourceIdentity, SourceFailure> identity();
    /// Returns the hash of block 0 and the chain ID, as far as the source reports them.
    [[nodiscard]] Result<sources::LedgerIdentity, SourceFailure> ledger();
    /// The genesis document; empty if it does not tell.
    [[nodiscard]] Result<std::optional<std::string>, SourceFailure> genesis_document();
    /// Returns a page of the state snapshot of block `number`; the first one without a cursor.
    [[nodiscard]] Result<SnapshotPage, SourceFailure> snapshot_page(
        uint64_t number, const std::optional<Bytes>& cursor);

    /// "debug_getBlockRlp" and the like; empty before blocks were asked for.
    [[nodiscard]] std::string_view way() const noexcept;
    [[nodiscard]] const std::string& endpoint() const noexcept { return transport_->endpoint(); }

  private:
    enum class Way { unknown, block_rlp, raw_block, rebuild };

    /// The result of a call that must succeed; empty where the method is off.
    [[nodiscard]] Result<std::optional<client::Response>, SourceFailure> ask(
        std::string_view method, std::string_view params = {});
    void choose_way(uint64_t number);
    [[nodiscard]] client::Batch batch(uint64_t first, size_t count) const;
    [[nodiscard]] Result<SourceBlock, SourceFailure> read_block(
        uint64_t number, const client::BatchResponse& answers, size_t at) const;

    std::unique_ptr<client::Transport> transport_;
    Way way_ = Way::unknown;
};

}  // namespace otento::follow
