// Keys, policies and signed checkpoints for tests.
#pragma once

#include <common/tlog/note.hpp>
#include <common/tlog/origin.hpp>

#include <string>
#include <vector>

namespace otento::tlog::testing {

/// Returns 32 bytes of `value`.
[[nodiscard]] inline Hash filled(uint8_t value) {
    Hash out;
    out.bytes.fill(value);
    return out;
}

/// A log with three members and an outside witness.
struct Signers {
    explicit Signers(std::string log_origin) : origin(std::move(log_origin)) {}

    [[nodiscard]] SignerKey log() const { return {origin, KeyType::log, filled(10)}; }
    /// Returns the key of the member whose node key is filled(raft_id).
    [[nodiscard]] SignerKey member(uint8_t raft_id) const {
        return {member_key_name(origin, raft_id), KeyType::cosigner,
                derive_member_seed(filled(raft_id))};
    }
    [[nodiscard]] static SignerKey auditor() {
        return {"auditor.example", KeyType::cosigner, filled(11)};
    }

    /// Returns a policy that defines m1 to m3 and auditor, and ends in `rules`.
    [[nodiscard]] std::string policy(const std::string& rules =
                                         "group members 2 m1 m2 m3\n"
                                         "group both all members auditor\n"
                                         "quorum both\n") const {
        std::string text = "log " + format_verifier_key(log().verifier()) + '\n';
        for (uint8_t id = 1; id <= 3; ++id) {
            text += "witness m" + std::to_string(id) + ' ' +
                    format_verifier_key(member(id).verifier()) + '\n';
        }
        return text + "witness auditor " + format_verifier_key(auditor().verifier()) +
               " https://witness.example\n" + rules;
    }

    /// Returns the checkpoint of `tree` with a signature or cosignature of each of `keys`.
    [[nodiscard]] std::string note(const TreeHead& tree, const std::vector<SignerKey>& keys,
                                   uint64_t time_s = 1000) const {
        const Checkpoint checkpoint{origin, tree};
        Note out{format_checkpoint(checkpoint), {}};
        for (const SignerKey& key : keys) {
            out.signatures.push_back(key.verifier().type == KeyType::log
                                         ? sign_checkpoint(key, checkpoint)
                                         : cosign_checkpoint(key, checkpoint, time_s));
        }
        return format_note(out);
    }

    std::string origin;
};

}  // namespace otento::tlog::testing
