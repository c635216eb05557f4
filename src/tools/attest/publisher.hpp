// Publishes checkpoints of an archive, cosigned by the cluster's members and by outside witnesses.
#pragma once

#include <common/base/clock.hpp>
#include <tools/attest/archive_tree.hpp>
#include <tools/attest/node_client.hpp>
#include <tools/attest/publisher_status.hpp>
#include <tools/attest/witness_client.hpp>
#include <tools/proof/attestation.hpp>

namespace otento::attest {

/// Calls `task` with each index below `count`, possibly at once, and returns when all have ended.
using ForEach = std::function<void(size_t count, const std::function<void(size_t)>& task)>;

struct PublisherOptions {
    tlog::Policy policy;
    tlog::SignerKey key;  ///< The log key. check_publisher_setup() must have accepted it.
    /// How often the checkpoint of an idle chain is cosigned again, so that its time stays recent.
    uint64_t refresh_ms = 60'000;
    bool deliver = true;  ///< Whether the nodes receive the attested checkpoints.
    WitnessPost post = {};
    ForEach for_each = {};
    std::function<bool()> stop = {};  ///< Returns true when the publisher should stop.
};

/// Several publishers may share an archive and a log key. Not thread-safe.
class Publisher {
  public:
    /// Creates a publisher. `store` and `clock` must outlive it.
    Publisher(archive::ObjectStore& store, std::vector<NodeClient> nodes, const Clock& clock,
              PublisherOptions options);

    /// Publishes a checkpoint if the archive has grown or the last one is due to be refreshed, and
    /// gives the newest attested checkpoint to every node. Blocks for as long as the requests take.
    const PublisherStatus& step();

  private:
    [[nodiscard]] uint64_t now_s() const noexcept { return clock_.unix_ns() / NS_PER_SECOND; }
    /// Reads the new blocks and the archive's checkpoint, and checks that they agree.
    [[nodiscard]] ToolResult<void> read_archive();
    [[nodiscard]] ToolResult<void> publish();
    /// Adds the members' cosignatures to `note`. Fails if too few members agree with it.
    [[nodiscard]] ToolResult<void> collect_members(const tlog::Checkpoint& checkpoint,
                                                   tlog::Note& note);
    /// Submits `submitted` to the witnesses, and adds their cosignatures to `note`.
    [[nodiscard]] ToolResult<void> collect_witnesses(uint64_t size, const tlog::Note& submitted,
                                                     tlog::Note& note);
    /// Handles witness `index`'s report that its latest checkpoint has `known` blocks. Returns
    /// whether the checkpoint of `size` blocks should be submitted to it again.
    [[nodiscard]] ToolResult<bool> correct_witness_size(size_t index, uint64_t known,
                                                        uint64_t size);
    [[nodiscard]] ToolResult<void> store(proof::Attestation attestation);
    void deliver(const std::string& note);

    archive::ObjectStore& store_;
    std::vector<NodeClient> nodes_;
    const Clock& clock_;
    const PublisherOptions options_;
    ArchiveTree tree_;
    std::vector<tlog::Witness> witnesses_;  ///< The policy's outside witnesses that have a URL.
    std::vector<uint64_t> witness_sizes_;   ///< The size that each of them is believed to know.
    std::optional<proof::Attestation> newest_;
    uint64_t published_size_ = 0;  ///< Size of the last checkpoint that this object published.
    uint64_t published_ns_ = 0;
    /// Whether another publisher has given a witness a larger checkpoint during this attempt.
    bool overtaken_ = false;
    PublisherStatus status_;
};

}  // namespace otento::attest
