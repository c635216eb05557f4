// Fuzzes the parsers of the transparency-log formats and of the file that caches the block tree.
// Each accepted text must be the only encoding of its value.
#include <common/tlog/origin.hpp>
#include <common/tlog/proof.hpp>
#include <common/tlog/testing/signers.hpp>
#include <ledger/attestor/tree_file.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    using namespace otento::tlog;
    static const Policy POLICY = parse_policy(testing::Signers("log").policy()).value();
    const BytesView in(data, size);
    const std::string_view text = as_text(in);

    if (const auto origin = parse_origin(text)) {
        ASSERT(format_origin(*origin) == text);
    }
    if (const auto checkpoint = parse_checkpoint(text)) {
        ASSERT(format_checkpoint(*checkpoint) == text);
    }
    if (const auto key = parse_verifier_key(text)) {
        ASSERT(parse_verifier_key(format_verifier_key(*key)).value() == *key);
    }
    if (const auto key = parse_signer_key(text)) {
        ASSERT(parse_signer_key(format_signer_key(*key)).value().seed() == key->seed());
    }
    static_cast<void>(parse_signatures(text));
    if (const auto note = parse_note(text)) {
        ASSERT(format_note(*note) == text);
        static_cast<void>(find_cosigners(POLICY, *note));
    }
    if (const auto policy = parse_policy(text)) {
        ASSERT(quorum_met(*policy, {}) == (policy->quorum == "none"));
        static_cast<void>(requires_members(*policy));
    }
    if (const auto proof = parse_proof(text)) {
        ASSERT(format_proof(*proof) == text);
        ASSERT(!verify_proof(POLICY, *proof, Hash{}));
        const TreeHead tree{proof->index + proof->path.size(), testing::filled(1)};
        ASSERT(!verify_inclusion(Hash{}, proof->index, proof->path, tree));
        ASSERT(!verify_consistency({proof->index, Hash{}}, proof->path, tree));
    }
    const Bytes records = attestor::RecordCodec().encode(attestor::RecordCodec().decode(in));
    ASSERT(equal(records, in.first(records.size())));
    return 0;
}
