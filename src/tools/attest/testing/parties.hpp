// A chain, a log key and cosigners for the tests of this module.
#pragma once

#include <common/tlog/origin.hpp>
#include <tools/archive/testing/blocks.hpp>
#include <tools/attest/setup.hpp>

namespace otento::attest::testing {

inline constexpr uint64_t NOW_S = 1'800'000'000;

/// Returns the tree over the hashes of `blocks`.
inline tlog::MemoryTree tree_of(const std::vector<Bytes>& blocks) {
    tlog::MemoryTree out;
    for (const Bytes& block : blocks) {
        out.append(tlog::leaf_hash(archive::testing::hash_of(block)));
    }
    return out;
}

inline tlog::TreeHead head_of(const tlog::MemoryTree& tree, uint64_t size) {
    return {.size = size, .root = tlog::compute_root(size, tree.reader()).value_or(Hash{})};
}

inline tlog::SignerKey make_key(const std::string& name, tlog::KeyType type, uint8_t number) {
    tlog::Seed seed;
    seed[0] = number;
    return {name, type, seed};
}

/// A chain of 20 blocks, a copy that differs from block 5 on, and the keys of all parties.
struct Parties {
    std::vector<Bytes> blocks = archive::testing::make_blocks(20);
    std::vector<Bytes> forked = archive::testing::fork_blocks(blocks, 5);
    std::string origin = tlog::format_origin(
        {.domain = "ledger.example", .genesis = archive::testing::hash_of(blocks[0])});
    tlog::SignerKey log = make_key(origin, tlog::KeyType::log, 100);
    tlog::SignerKey witness = make_key("witness.example", tlog::KeyType::cosigner, 101);

    [[nodiscard]] tlog::SignerKey member(uint8_t id) const {
        return make_key(tlog::member_key_name(origin, id), tlog::KeyType::cosigner, id);
    }

    /// Returns a policy that requires the witness and a majority of the members 1 to `members`.
    [[nodiscard]] tlog::Policy policy(uint8_t members) const {
        PolicyPlan plan{
            .log = log.verifier(),
            .witnesses = {tlog::format_verifier_key(witness.verifier()) + " http://witness.test"}};
        for (uint8_t id = 1; id <= members; ++id) {
            plan.members.push_back(member(id).verifier());
        }
        return *tlog::parse_policy(*format_policy(plan));
    }

    /// Returns a checkpoint that the witness cosigned at `time_s`, and member 1 at NOW_S.
    [[nodiscard]] std::string note(const std::vector<Bytes>& chain, uint64_t size,
                                   uint64_t time_s = NOW_S) const {
        const tlog::Checkpoint checkpoint{.origin = origin, .tree = head_of(tree_of(chain), size)};
        return tlog::format_note({.text = tlog::format_checkpoint(checkpoint),
                                  .signatures = {tlog::sign_checkpoint(log, checkpoint),
                                                 cosign_checkpoint(member(1), checkpoint, NOW_S),
                                                 cosign_checkpoint(witness, checkpoint, time_s)}});
    }
};

}  // namespace otento::attest::testing
