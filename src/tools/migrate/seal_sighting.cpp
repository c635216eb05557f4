#include <tools/migrate/seal_sighting.hpp>

#include <cluster/consensus/classic_seal.hpp>
#include <cluster/consensus/seal.hpp>

#include <algorithm>

namespace otento::migrate {
namespace {

/// Signers always produce a low s (EIP-2). Anyone can turn it into a high s that recovers the same
/// key and gives the block another hash.
constexpr const char* HIGH_S =
    "the seal's signature has a high s value, so it was altered after signing";

/// Returns whether a well-formed seal has a high s. Both formats end with the signature.
bool has_high_s(BytesView extra_data) {
    const auto signature = crypto::decode_signature(
        crypto::EncodedSignature::from(extra_data.last(crypto::EncodedSignature::SIZE)));
    return signature && signature->s > crypto::SECP256K1_N_HALF;
}

SealSighting look_at_classic(const types::Header& header) {
    SealSighting out;
    const auto seal = consensus::parse_classic_seal(header.extra_data);
    if (!seal) {
        out.problem = to_string(seal.error());
        out.absent = seal.error() == consensus::ClassicSealError::absent;
        return out;
    }
    out.raft_id = seal->raft_id;
    if (has_high_s(header.extra_data)) {
        out.problem = HIGH_S;
        return out;
    }
    const auto signers = consensus::recover_classic_signers(header, *seal);
    for (const auto& key : {signers.full_bloom, signers.zero_bloom}) {
        if (key && std::ranges::find(out.keys, *key) == out.keys.end()) {
            out.keys.push_back(*key);
        }
    }
    if (out.keys.empty()) {
        out.problem =
            "the block's seal is invalid: no public key can be recovered from its signature";
    }
    return out;
}

}  // namespace

SealSighting look_at_seal(const types::ChainConfig& config, const types::Header& header) {
    if (config.rule_set_at(header.number) != types::RuleSet::otento) {
        return look_at_classic(header);
    }
    SealSighting out;
    if (const auto seal = consensus::read_seal(header); seal && has_high_s(header.extra_data)) {
        out.raft_id = seal->raft_id;
        out.problem = HIGH_S;
        return out;
    }
    const auto verified = consensus::verify_seal(header);
    if (verified) {
        out.raft_id = verified->seal.raft_id;
        out.keys = {verified->signer};
    } else {
        out.problem = to_string(verified.error());
    }
    return out;
}

bool has_private_transaction(const types::Block& block) noexcept {
    return std::ranges::any_of(block.transactions, &types::Transaction::quorum_private);
}

}  // namespace otento::migrate
